import Foundation
import MusterAPI
import Testing

@testable import MusterCLI

/// What the drain of disks advises in the end.
@Suite struct DiskRemovalTests {
    private func result(_ kinds: String?...) -> (steps: String, failure: String?) {
        let disks = kinds.enumerated().map { place, kind in
            var disk = DisksRecord.Disk(
                path: "/d\(place + 1)", capacity: 1, used: 0, state: "draining", empty: kind == nil || kind == "copy")
            disk.metadata = kind
            return disk
        }
        return DiskOption.result(of: disks, broker: "3")
    }

    @Test(arguments: [nil, "copy"]) func aDiskWithoutAVoteIsEmpty(kind: String?) {
        #expect(result(kind).failure == nil && !result(kind).steps.contains("cp -av"))
    }

    @Test func theLastStepRefillsTheDisk() {
        let disk = DisksRecord.Disk(path: "/d 1", capacity: 1, used: 0, state: "draining", empty: true)
        let steps = DiskOption.result(of: [disk], broker: "3", node: "n3").steps
        #expect(steps.contains("muster uncordon n3 --disk '/d 1'\n8. Wait") && steps.hasSuffix("'muster plan wait'."))
        #expect(result(nil).steps.hasSuffix("'muster rebalance', both with --bootstrap-server."))
    }

    @Test func theDiskOfAVoterIsCopiedFirst() {
        let (steps, failure) = result("unknown", "voter")
        #expect(failure?.hasPrefix("/d2 is not empty: it holds the metadata log") == true)
        #expect(steps.contains(#"cp -av /d2/. "$NEW_DIR""#))
    }

    @Test(arguments: [("new", true), ("kept", false), ("kept/metadata", false)])
    func theLogIsCopiedIntoNoLogDirectory(target: String, isCopied: Bool) throws {
        let root = FileManager.default.temporaryDirectory.appending(path: "muster-removal-\(UUID())").path
        defer { try? FileManager.default.removeItem(atPath: root) }
        let steps = DiskRemoval.steps(for: ["old"], broker: "3", node: nil, metadata: (["old"], "voter"))
        let copy = try #require(steps.split(separator: "\n").first { $0.contains("cp -av") })
        let script = """
            mkdir -p \(root)/old/__cluster_metadata-0 \(root)/kept && cd \(root) && touch kept/meta.properties
            NEW_DIR=\(target); { \(copy); } >/dev/null
            """
        try Process.run(URL(filePath: "/bin/sh"), arguments: ["-c", script]).waitUntilExit()
        #expect(FileManager.default.fileExists(atPath: "\(root)/\(target)/__cluster_metadata-0") == isCopied)
    }

    @Test func everyDiskThatMayHoldTheLogIsNamed() {
        let (steps, failure) = result("unknown", "unknown")
        #expect(failure?.hasPrefix("/d1 or /d2 is not empty") == true)
        #expect(steps.contains("is on /d1 or /d2, copy") && steps.contains(#"cp -av "$OLD_DIR/." "$NEW_DIR""#))
    }
}
