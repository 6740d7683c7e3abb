import MusterAPI
import MusterText

/// Writes the list of partitions, which is the longest response of the API. The result is the same as that of
/// `JSONEncoder`, byte for byte. `JSONEncoder` is so slow that a client may give up before ten thousand partitions are
/// written.
struct PartitionList {
    /// The response so far.
    private(set) var bytes: [UInt8] = []

    init(_ records: [PartitionRecord]) {
        bytes.reserveCapacity(records.count * 512 + 2)
        list(records) { list, record in list.write(record) }
    }

    private mutating func write(_ record: PartitionRecord) {
        write("{")
        if let away = record.away {
            write("\"away\":")
            list(away) { list, member in list.quote(member) }
            write(",")
        }
        write("\"condition\":\"\(record.condition.rawValue)\",\"configIndex\":\(record.configIndex)")
        write(",\"epoch\":\(record.epoch),\"inSync\":\(record.inSync),\"index\":\(record.index)")
        if let leader = record.leader {
            write(",\"leader\":")
            quote(leader)
        }
        write(",\"leftovers\":")
        list(record.leftovers) { list, leftover in
            list.write("{\"bytes\":\(leftover.bytes),\"member\":")
            list.quote(leftover.member)
            list.write("}")
        }
        if let needed = record.neededForWrites { write(",\"neededForWrites\":\(needed)") }
        write(",\"replicas\":")
        list(record.replicas) { list, replica in
            list.write("{\"bytes\":\(replica.bytes),\"member\":")
            list.quote(replica.member)
            list.write(",\"role\":\"\(replica.role.rawValue)\",\"state\":\"\(replica.state.rawValue)\"")
            list.write(",\"totalBytes\":\(replica.totalBytes)}")
        }
        write(",\"replicationFactor\":\(record.replicationFactor)")
        if let takesWrites = record.takesWrites { write(",\"takesWrites\":\(takesWrites)") }
        write(",\"topic\":")
        quote(record.topic)
        if let traffic = record.traffic { write(",\"traffic\":\(traffic)") }
        write(",\"underReplicated\":\(record.underReplicated)}")
    }

    private mutating func list<Element>(_ elements: [Element], _ write: (inout PartitionList, Element) -> Void) {
        bytes.append(UInt8(ascii: "["))
        for (index, element) in elements.enumerated() {
            if index > 0 { bytes.append(UInt8(ascii: ",")) }
            write(&self, element)
        }
        bytes.append(UInt8(ascii: "]"))
    }

    private mutating func write(_ text: String) { bytes.append(contentsOf: text.utf8) }

    private mutating func quote(_ text: String) {
        bytes.append(UInt8(ascii: "\""))
        for byte in text.utf8 {
            switch byte {
            case UInt8(ascii: "\""): write("\\\"")
            case UInt8(ascii: "\\"): write("\\\\")
            case 0x08: write("\\b")
            case 0x09: write("\\t")
            case 0x0A: write("\\n")
            case 0x0C: write("\\f")
            case 0x0D: write("\\r")
            case 0..<0x20: write("\\u" + Hexadecimal.text(UInt64(byte), digits: 4))
            default: bytes.append(byte)
            }
        }
        bytes.append(UInt8(ascii: "\""))
    }
}
