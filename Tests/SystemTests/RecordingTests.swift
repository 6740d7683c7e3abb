import Foundation
import LocalCluster
import MusterAPI
import MusterClient
import TestSupport
import Testing

extension SystemTests {
    /// An operator examines a failure: a host dies, the other agents write bundles, and their recorded input is
    /// replayed.
    @Test(.long)
    func whatAgentsRecordedIsPlayedAgain() async throws {
        struct Bundle: Codable {
            var node: String
            var recording: Data
        }
        let names = ["n1", "n2", "n3", "n4"]
        try await LocalCluster.with { cluster in
            try cluster.start(names.map { ($0, "rack-\($0)") }, cluster: "night") { agent in
                agent.voters = Array(names.prefix(3))
                agent.timings = .short(recoverAfter: "1s", stabilize: "500ms")
                agent.more = """
                    topics: [{name: t, partitions: 4, replication_factor: 3}]
                    driver: {directory: {root: replicas, segment_bytes: 8KiB, partition_bytes: 20KiB}}

                    """
            }
            try await cluster.wait(for: "all partitions to be placed", within: .seconds(30)) {
                await cluster.isPlaced(on: names, partitions: 4, at: names)
            }
            cluster.agent("n4").process.killAndReap()
            let others = Array(names.prefix(3))
            try await cluster.wait(for: "its replicas to move", within: .seconds(30)) {
                await cluster.isPlaced(on: others, partitions: 4, at: others)
            }
            let files = others.map { cluster.path("\($0).json") }
            for (name, file) in zip(others, files) {
                let written = try await Program.run(["debug", "bundle", file, "--socket", cluster.path("\(name).sock")])
                #expect(written.status == 0 && written.output.contains(file), "\(written)")
            }

            let page = cluster.path("night.html")
            let recordings = files.flatMap { ["--recording", $0] }
            let drawn = try await Program.run(["sim", "replay"] + recordings + ["--html", page])
            #expect(
                drawn.status == 0 && drawn.output.components(separatedBy: "every effect is the same").count == 4,
                "\(drawn)")
            #expect(try String(contentsOfFile: page, encoding: .utf8).contains("What n1, n2 and n3 recorded"))
            let told = try await Program.run(["sim", "replay", "--recording", files[0], "--node", "n4"])
            #expect(told.status == 0 && told.output.contains("x died"), "\(told)")

            // A later release cannot replay the recordings. It shows the same events, and draws the same page.
            let later = try files.flatMap { ["--recording", try Self.copy(ofBundle: $0, asOfRelease: "0.0.1")] }
            let replayed = try await Program.run(["sim", "replay"] + recordings)
            let stored = try await Program.run(["sim", "replay"] + later)
            #expect(stored.status == 0 && stored.output.contains("when it wrote the bundle"), "\(stored)")
            #expect(
                stored.output.split(separator: "\n").dropLast(3) == replayed.output.split(separator: "\n").dropLast(3))
            let laterPage = cluster.path("later.html")
            #expect(try await Program.run(["sim", "replay"] + later + ["--html", laterPage]).status == 0)
            #expect(
                try String(contentsOfFile: laterPage, encoding: .utf8) == String(contentsOfFile: page, encoding: .utf8))

            // The bundle contains the key neither as text nor as bytes.
            let data = try Data(contentsOf: URL(fileURLWithPath: files[0]))
            var bundle = try JSONDecoder().decode(Bundle.self, from: data)
            let keyring = try String(contentsOfFile: cluster.path(LocalCluster.keyring), encoding: .utf8)
            let words = keyring.split(separator: "\"").filter { $0.utf8.count >= 40 }
            #expect(!words.isEmpty)
            for word in words {
                #expect(data.range(of: Data(word.utf8)) == nil)
                #expect(bundle.recording.range(of: Data(word.utf8)) == nil)
                let secret = Data(base64Encoded: String(word)) ?? Data()
                #expect(secret.isEmpty || bundle.recording.range(of: secret) == nil)
            }

            // The last byte belongs to the hash of the last effects.
            bundle.recording[bundle.recording.count - 1] ^= 1
            try JSONEncoder().encode(bundle).write(to: URL(fileURLWithPath: files[0]))
            let changed = try await Program.run(["sim", "replay", "--recording", files[0]])
            #expect(changed.status == 1 && changed.output.contains("the first difference is after input"), "\(changed)")
        }
    }

    /// Copies a bundle, and leaves only the first line of its recording, which names another release.
    private static func copy(ofBundle path: String, asOfRelease release: String) throws -> String {
        let text = try String(contentsOfFile: path, encoding: .utf8)
        let start = try #require(text.range(of: "\n  \"recording\" : \"")).upperBound
        let end = try #require(text[start...].firstIndex(of: "\""))
        let recording = Data("muster-recording 1 \(release)\n".utf8).base64EncodedString()
        try (String(text[..<start]) + recording + String(text[end...])).write(
            toFile: path + ".old", atomically: false, encoding: .utf8)
        return path + ".old"
    }

    @Test func simReplayRecognizesWhatWasMeant() async throws {
        let directory = try LocalDirectory(prefix: "muster-hints")
        let scenario =
            "format: 1\nname: x\nrun: {until: 1s}\nnodes: {count: 3}\ntopics: [{name: t, replication_factor: 3}]"
        for (text, hint) in [
            (#"{"node": "n1", "recording": "AAAA"}"#, "replay --recording"), (scenario, "mean 'replicas'"),
        ] {
            try text.write(toFile: directory.path + "/input", atomically: false, encoding: .utf8)
            let replay = try await Program.run("sim", "replay", directory.path + "/input")
            #expect(replay.status == 2 && replay.errors.contains(hint), "\(replay)")
        }
    }
}
