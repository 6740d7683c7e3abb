import Foundation
import Placement
import Testing

@testable import PlacementFiles

/// The output of `kafka-topics --describe` as users have it: copied from a terminal, together with the output of other
/// programs.
@Suite struct CopiedTextTests {
    private static let text = """
        Topic: orders\tTopicId: EZT-F9sRSz\tPartitionCount: 2\tReplicationFactor: 3\tConfigs: segment.bytes=1
        \tTopic: orders\tPartition: 0\tLeader: 1\tReplicas: 1,12,3\tIsr: 1,12,3\tElr: N/A\tLastKnownElr: N/A
        \tTopic: orders\tPartition: 1\tLeader: 12\tReplicas: 12,3,1\tIsr: 12,3\tAdding Replicas: \tElr: \tLastKnownElr: 

        """

    private static let clean = try? KafkaDescription(parsing: text, file: "d")

    /// A line as a terminal shows it: with spaces up to the next tab stop, and without those at the end.
    private static func shown(_ line: Substring) -> String {
        var shown = ""
        for character in line {
            shown.append(character)
            if character == "\t" {
                shown.removeLast()
                repeat { shown.append(" ") } while shown.count % 8 > 0
            }
        }
        while shown.last == " " { shown.removeLast() }
        return shown
    }

    @Test func blanksMayStandForTabs() throws {
        let wide = Self.text.split(separator: "\n").map(Self.shown).joined(separator: "\n")
        let narrow = Self.text.replacingOccurrences(of: "\t", with: " ")
        // The other texts have something in front of each line, or no line breaks.
        let quoted = wide.split(separator: "\n").map { "> " + $0 }.joined(separator: "\n")
        let whole = narrow.replacingOccurrences(of: "\n", with: " ")
        for text in [wide, narrow, quoted, whole, wide.replacingOccurrences(of: " ", with: "\u{A0}")] {
            #expect(try KafkaDescription(parsing: text, file: "d") == Self.clean)
        }
    }

    /// Lines may be wrapped at any place, with or without the spaces there.
    @Test(arguments: 30...130) func brokenLinesArePutTogether(width: Int) throws {
        for keepsBlanks in [true, false] {
            let lines = Self.text.split(separator: "\n").map(Self.shown).flatMap { line in
                stride(from: 0, to: line.count, by: width).map { start -> String in
                    var part = String(line.dropFirst(start).prefix(width))
                    while !keepsBlanks, part.last == " " { part.removeLast() }
                    return part
                }
            }
            let text = lines.joined(separator: "\n")
            #expect(try KafkaDescription(parsing: text, file: "d") == Self.clean, "\(text)")
        }
    }

    @Test(arguments: [
        "[0.003s][warning][gc] -Xloggc is deprecated.", "[2026-11-21 10:00:00,000] WARN x (y)",
        "OpenJDK 64-Bit Server VM warning: Option UseConcMarkSweepGC was deprecated", "Picked up _JAVA_OPTIONS: -Xmx1g",
        "$ kafka-topics.sh --describe --topic orders", "me@host:~$ kafka-topics.sh --describe", "0",
        "# taken on Monday",
        "Defaulted container \"kafka\" out of: kafka, init (init)",
    ])
    func whatOthersPrintIsPassedOver(line: String) throws {
        let lines = Self.text.split(separator: "\n")
        for position in 0...lines.count {
            let text = (lines[..<position] + [line[...]] + lines[position...]).joined(separator: "\r\n")
            #expect(try KafkaDescription(parsing: text, file: "d") == Self.clean, "\(position)")
            #expect(throws: Never.self) { try ClusterFile(anyForm: Data(text.utf8), file: "d", brokers: nil) }
        }
    }

    /// A text as it is after a copy from a web page or a terminal.
    private static func copies(of text: String) -> [String] {
        let lines = text.split(separator: "\n")
        return [
            text.replacing(" ", with: "\u{A0}"),
            lines.map { "\u{1B}[1;32m\($0)\u{1B}[0m\u{1B}[K" }.joined(separator: "\n"),
            "me@k1:~$ kafka-tool.sh --describe\n\(text)\nme@k1:~$ \n", "[root@k1 bin]# ./tool\n\(text)\n[root@k1 bin]#",
        ]
    }

    private static let sizes =
        #"{"brokers": [{"broker": 1, "logDirs": [{"partitions": [{"partition": "orders-0", "size": 12345}]}]}]}"#

    @Test func everyTextOfKafkaMayBeACopy() throws {
        for text in Self.copies(of: Self.text) {
            #expect(
                try ClusterFile(anyForm: Data(text.utf8), file: "d", brokers: nil).partitions == Self.clean?.partitions)
        }
        for text in Self.copies(of: "k1:9092 (id: 1 rack: r1 isFenced: true) -> (\n)") {
            #expect(try KafkaBrokers(parsing: text, file: "b").nodes == [Node(id: "1", domain: ["r1"], state: .dead)])
        }
        let start =
            "Querying brokers for log directories information\nReceived log directory information from brokers 1\n"
        let wrapped = stride(from: 0, to: Self.sizes.count, by: 19).map { Self.sizes.dropFirst($0).prefix(19) }
        for text in Self.copies(of: start + Self.sizes) + [start + wrapped.joined(separator: "\r\n")] {
            #expect(
                try KafkaLogDirs(parsing: Data(text.utf8), file: "s").sizes == [
                    .init(topic: "orders", index: 0): 12_345
                ])
        }
        #expect(throws: ClusterFileError.self) {
            try KafkaLogDirs(parsing: Data((Self.sizes.dropLast(2) + "\nme@k1:~$").utf8), file: "s")
        }
    }

    @Test func aNameInJSONKeepsItsNoBreakSpace() throws {
        let text = "{\"nodes\":\u{A0}[{\"id\":\"\\\" b\"},{\"id\":\"\\\"\u{A0}b\"}],\"partitions\":[]}"
        #expect(
            try ClusterFile(anyForm: Data(text.utf8), file: "c", brokers: nil).nodes.map(\.id) == ["\" b", "\"\u{A0}b"])
    }

    @Test(arguments: [
        "Metadata for all topics (from broker 1: k1:9092/1):\n 1 brokers:\n  broker 1 at k1:9092\n",
        #"{"originating_broker":{"id":1,"name":"k1:9092/1"},"brokers":[],"topics":[]}"#,
    ])
    func theOutputOfKcatIsRefusedWithTheRightCommand(text: String) {
        let topics = #expect(throws: ClusterFileError.self) {
            try ClusterFile(anyForm: Data(text.utf8), file: "d", brokers: nil)
        }
        #expect(
            topics?.message.hasPrefix("is from kcat") == true
                && topics?.message.hasSuffix("'kafka-topics --describe'") == true)
        let brokers = #expect(throws: ClusterFileError.self) { try KafkaBrokers(parsing: text, file: "b") }
        #expect(brokers?.message.hasSuffix("'kafka-broker-api-versions'") == true)
    }

    @Test func linesBeforeJSONArePassedOver() throws {
        let reassignment = #"{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1,2]}]}"#
        let own = #"{"nodes":[{"id":"a"}],"partitions":[]}"#
        for json in [reassignment, own] {
            let text = "[0.003s][warning][gc] {x}\nOpenJDK 64-Bit Server VM warning: y\n\n" + json
            #expect(
                try ClusterFile(anyForm: Data(text.utf8), file: "d", brokers: nil)
                    == ClusterFile(anyForm: Data(json.utf8), file: "d", brokers: nil))
        }
        let error = #expect(throws: ClusterFileError.self) {
            try ClusterFile(
                anyForm: Data("Picked up x\n{\"nodes\":[],\"partitions\":[],}".utf8), file: "d", brokers: nil)
        }
        #expect(error?.place.hasPrefix("line 2, column 2") == true)
    }
}
