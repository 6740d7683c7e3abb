import ArgumentParser
import MusterAPI
import Testing

@testable import MusterCLI

@Suite struct StandaloneOptionsTests {
    @Test(arguments: [
        ("drain 3 --max-rate 50MB/s", "--max-rate needs --bootstrap-server"),
        ("rebalance --balance counts", "--balance needs --bootstrap-server"),
        ("drain 3 --bootstrap-server k1:9092 --within 1h", "--within cannot be combined"),
        ("remove --rack a --bootstrap-server k1:9092", "--rack cannot be combined"),
        ("replace 3 4 --bootstrap-server k1:9092 --socket /run/m.sock", "--socket cannot be combined"),
        ("topics set orders --replicas 3 --partitions 9 --bootstrap-server k1:9092", "--partitions cannot be combined"),
        ("rebalance --bootstrap-server k1:9092 --max-rate 5KB/s", "at least 100KB/s"),
    ])
    func anOptionWithoutEffectIsRejected(line: String, message: String) throws {
        let error = try #require(throws: (any Error).self) {
            try MusterCommand.parseAsRoot(line.split(separator: " ").map(String.init))
        }
        #expect(MusterCommand.message(for: error).contains(message))
    }

    @Test(arguments: [("3 cannot be drained", "broker 3 cannot be drained"), ("3 partitions", "3 partitions")])
    func onlyABrokerIDIsCalledABroker(text: String, shown: String) {
        let finding = PreflightRecord.Finding(rule: "nowhere-to-go", text: text, refuses: true)
        #expect(StandaloneCommand.naming(brokers: ["3"], in: finding).text == shown)
    }

    @Test func limitsTakeUnits() throws {
        let options = try StandaloneOptions.parse(["--max-bytes", "2GB", "--max-rate", "50MB/s"])
        #expect(options.maxBytes == 2_000_000_000 && options.maxRate == 50_000_000)
    }
}
