import CProcess
import Glibc

/// A host and a port that DNS lists for a service (RFC 2782). Priorities and weights are ignored.
package struct ServiceRecord: Hashable, Sendable {
    package var host: String
    package var port: UInt16

    package init(host: String, port: UInt16) {
        self.host = host
        self.port = port
    }

    /// Why a look-up failed.
    package struct Failure: Error {
        package var reason: String

        package init(reason: String) {
            self.reason = reason
        }
    }

    /// Asks the system's name servers, and waits for the answer.
    package static func lookUp(_ name: String) throws(Failure) -> [ServiceRecord] {
        var message = [UInt8](repeating: 0, count: 32 << 10)
        let count = muster_res_search(name, 1, Int32(recordType), &message, Int32(message.count))
        guard count >= 0 else { throw Failure(reason: String(cString: hstrerror(__h_errno_location().pointee))) }
        guard let records = all(in: message[..<min(Int(count), message.count)]) else {
            throw Failure(reason: "cannot parse the DNS response")
        }
        return records
    }

    private static let recordType: UInt16 = 33

    /// Reads a name server's answer; nil if it is damaged.
    package static func all(in message: ArraySlice<UInt8>) -> [ServiceRecord]? {
        var reader = NameReader(message: Array(message), position: 4)
        guard let questions = reader.number(), let answers = reader.number() else { return nil }
        reader.position = 12
        for _ in 0..<questions {
            guard reader.name() != nil else { return nil }
            reader.position += 4
        }
        var records: [ServiceRecord] = []
        for _ in 0..<answers {
            guard reader.name() != nil, let type = reader.number() else { return nil }
            reader.position += 6
            guard let length = reader.number() else { return nil }
            let end = reader.position + Int(length)
            if type == recordType {
                reader.position += 4
                guard let port = reader.number(), let host = reader.name(), reader.position <= end else { return nil }
                records.append(ServiceRecord(host: host, port: port))
            }
            reader.position = end
        }
        return records
    }
}

/// Reads numbers and names in a DNS message (RFC 1035).
private struct NameReader {
    let message: [UInt8]
    var position: Int

    mutating func number() -> UInt16? {
        guard position + 2 <= message.count else { return nil }
        defer { position += 2 }
        return UInt16(message[position]) << 8 | UInt16(message[position + 1])
    }

    /// Reads a name. Its last part may be a pointer to an earlier place in the message.
    mutating func name() -> String? {
        guard position < message.count else { return nil }
        var name = [CChar](repeating: 0, count: 1025)
        let size = message.withUnsafeBufferPointer { bytes in
            let start = bytes.baseAddress!
            return muster_dn_expand(start, start + bytes.count, start + position, &name, 1025)
        }
        guard size >= 0 else { return nil }
        position += Int(size)
        return String(decoding: name.prefix { $0 != 0 }.map(UInt8.init(bitPattern:)), as: UTF8.self)
    }
}
