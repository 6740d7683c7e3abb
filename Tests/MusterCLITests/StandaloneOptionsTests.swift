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
        ("drain 3 --save plan.json", "--save needs --bootstrap-server"),
        ("apply plan.json", "specify the cluster with --bootstrap-server"),
        ("ok-to-stop 3 --hand-over --bootstrap-server k1:9092", "--hand-over cannot be combined"),
        ("uncordon --self --bootstrap-server k1:9092", "--self cannot be combined"),
    ])
    func anOptionWithoutEffectIsRejected(line: String, message: String) throws {
        let error = try #require(throws: (any Error).self) {
            try MusterCommand.parseAsRoot(line.split(separator: " ").map(String.init))
        }
        #expect(MusterCommand.message(for: error).contains(message))
    }

    @Test func aCommandWithoutAnAgentNamesWhatWorks() {
        #expect(BootstrapAdvice.withoutAgent(["drain", "3"]).contains("add --bootstrap-server"))
        #expect(BootstrapAdvice.withoutAgent(["topics", "set", "orders"]).contains("add --bootstrap-server"))
        #expect(BootstrapAdvice.withoutAgent(["status"]).contains("'muster inspect'"))
        let advice: String? = BootstrapAdvice.aboutMisplacedOption([
            "status", "--bootstrap-server", "k1:9092", "--json",
        ])
        #expect(advice?.hasSuffix("run: muster inspect --bootstrap-server k1:9092") == true)
        for command in ["drain", "inspect"] {
            #expect(BootstrapAdvice.aboutMisplacedOption([command, "--bootstrap-server", "k1:9092"]) == nil)
        }
    }

    @Test func limitsTakeUnits() throws {
        let options = try StandaloneOptions.parse(["--max-bytes", "2GB", "--max-rate", "50MB/s"])
        #expect(options.run.maxBytes == 2_000_000_000 && options.run.maxRate == 50_000_000)
    }
}
