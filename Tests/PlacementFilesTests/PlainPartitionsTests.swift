import Foundation
import Placement
import SWIM
import TestSupport
import Testing

@testable import PlacementFiles

/// Partitions with plain fields are read without a decoder. The result must be the same as a decoder's.
@Suite struct PlainPartitionsTests {
    /// Fields that a decoder may read differently, or reject.
    private static let oddFields = [
        #""topic":"Größe""#, #""topic":"a\nb""#, #""topic":"""#, #""topic":"x,y""#, #""topic":7"#, #""topic":"u"#,
        #""partition" : 12"#, #""partition":01"#, #""partition":-1"#, #""partition":1.5"#, #""partition":1e2"#,
        #""partition":999999999999999999"#, #""partition":99999999999999999999"#, #""p\u0061rtition":3"#,
        #""replicationFactor":0"#, #""replicationFactor":32767"#, #""replicationFactor":32768"#,
        #""replicas":[]"#, #""replicas":[ 1 , 2 ]"#, #""replicas":["a",]"#, #""replicas":["a" "b"]"#,
        #""replicas":[""]"#, #""replicas":[null]"#, #""replicas":{}"#, #""replicas":[01]"#, #""replicas":[1.0]"#,
        #""bytes":5368709120"#, #""bytes":null"#, #""bytes":"7""#, #""load":0"#, #""load":2.5"#, #""load":true"#,
        #""constraints":{"pin":["a"]}"#, #""constraints":{"exclude":["}]\""]}"#, #""constraints":null"#,
        #""constraints":nul"#, #""topic":null"#, #""load":null"#, #""wieght":1"#,
        "", "{", "[]", "\"\n\":1",
    ]

    private static func partition(_ random: inout RandomGenerator, odd: Bool) -> String {
        var fields = [
            #""topic":"t""#, #""partition":\#(random.below(100))"#, #""replicationFactor":2"#, #""replicas":["a",2]"#,
        ]
        if random.below(4) == 0 { fields.append(#""bytes":10"#) }
        if random.below(4) == 0 { fields.append(#""load":10"#) }
        if random.below(8) == 0 { fields.append(#""constraints":{"pin":["a"]}"#) }
        if odd {
            let field = oddFields[random.index(below: oddFields.count)]
            // In place of the field with the same name, or beside it.
            let isBeside = random.below(4) == 0
            fields.removeAll { !isBeside && $0.split(separator: ":")[0] == field.split(separator: ":").first }
            fields.append(field)
        }
        random.shuffle(&fields)
        return "{\(fields.joined(separator: random.below(4) == 0 ? " ,\n " : ","))}"
    }

    private static func text(_ random: inout RandomGenerator) -> Data {
        let count = random.index(below: 6)
        let oddOne = random.index(below: 12)
        let partitions = (0..<count).map { partition(&random, odd: $0 == oddOne) }.joined(separator: ",")
        var lists = [#""nodes":[{"id":"a","domain":["partitions"]},{"id":2}]"#, #""partitions":[\#(partitions)]"#]
        if random.below(8) == 0 { lists.append(#""constraints":\#(random.below(2) == 0 ? "[]" : "null")"#) }
        if random.below(16) == 0 { lists.append(#""partitions":[]"#) }
        random.shuffle(&lists)
        var text = Data("{\(lists.joined(separator: ","))}".utf8)
        if random.below(4) == 0 {
            let damage = Array("{}[],:\"\\ 0\n\u{0}".utf8) + [0xFF]
            text[random.index(below: text.count)] = damage[random.index(below: damage.count)]
        }
        // Some data does not begin at index 0.
        return random.below(2) == 0 ? text : (Data("..".utf8) + text).dropFirst(2)
    }

    private enum Outcome: Equatable {
        case read([Partition], [PlacementRule])
        case refused(String)

        init(_ read: () throws(ClusterFileError) -> ClusterDocument) {
            do throws(ClusterFileError) {
                let document = try read()
                self = .read(document.partitions.map(\.partition), document.partitions.flatMap(\.rules))
            } catch { self = .refused(error.description) }
        }
    }

    @Test(.long) func theyAreReadAsADecoderReadsThem() {
        var random = RandomGenerator(seed: 11)
        var (read, refused, plain) = (0, 0, 0)
        for _ in 0..<5_000 {
            let data = Self.text(&random)
            let expected = Outcome { () throws(ClusterFileError) in try JSONText.decode(data, file: "c.json") }
            let outcome = Outcome { () throws(ClusterFileError) in try ClusterDocument(parsing: data, file: "c.json") }
            #expect(outcome == expected, "\(String(decoding: data, as: UTF8.self))")
            if case .read = outcome { read += 1 } else { refused += 1 }
            plain += PlainPartitions(data)?.partitions.count { $0 != nil } ?? 0
        }
        #expect(read > 2_500 && refused > 700 && plain > 5_000, "read \(read), refused \(refused), plain \(plain)")
    }

    /// The first of two equal fields must not be ignored, even if it has no value.
    @Test(arguments: [
        #""topic":"t","replicas":,"replicas":["a"]"#, #""topic":"t","replicas":["","replicas":["a"]"#,
        #""topic":"\\x","topic":"t","replicas":["a"]"#, #""topic":"t","topic":"t","replicas":["a"]"#,
        #""topic":"t","replicas":["a"],"bytes":,"bytes":1"#,
    ])
    func fieldsThatAreThereTwiceAreLeftToTheDecoder(fields: String) {
        let text = #"{"nodes":[{"id":"a"}],"partitions":[{"partition":0,"replicationFactor":1,\#(fields)}]}"#
        #expect(PlainPartitions(Data(text.utf8))?.partitions.compactMap(\.self).isEmpty ?? true)
        // The same with a byte that is not UTF-8.
        let bytes = Data(text.utf8.map { $0 == UInt8(ascii: "\\") ? 0xFF : $0 })
        #expect(PlainPartitions(bytes)?.partitions.compactMap(\.self).isEmpty ?? true)
    }
}
