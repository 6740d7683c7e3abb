import Foundation
import Simulator
import Testing

@testable import MusterCLI

/// The files that the arguments of `muster sim` stand for.
@Suite final class ScenarioSearchTests {
    private let root = NSTemporaryDirectory() + "muster-search-\(UUID().uuidString)"
    private var search: ScenarioSearch { ScenarioSearch(library: root) }

    init() throws {
        for file in [
            "z.yaml", "README.md", "b/twin.yaml", "b/z.yaml", "a/zone-loss.yaml", "a/twin.yaml", "a/1/2/deep.yaml",
            ".hidden/h.yaml", "empty/notes.txt",
        ] {
            let url = URL(filePath: "\(root)/\(file)")
            try FileManager.default.createDirectory(
                at: url.deletingLastPathComponent(), withIntermediateDirectories: true)
            try Data().write(to: url)
        }
        try FileManager.default.createSymbolicLink(atPath: "\(root)/a/loop", withDestinationPath: root)
    }

    deinit { try? FileManager.default.removeItem(atPath: root) }

    private func refusal(_ work: () throws -> Any) -> String? {
        let failure = #expect(throws: CommandFailure.self) { _ = try work() }
        #expect(failure?.status == Exit.usage)
        return failure?.message.replacing(root, with: "R")
    }

    @Test func aFolderStandsForAllScenariosBelowIt() throws {
        let all = ["z", "a/twin", "a/zone-loss", "a/1/2/deep", "b/twin", "b/z"].map { "\(root)/\($0).yaml" }
        #expect(try search.files([root]) == all)
        #expect(try search.files([root + "/b/", "zone-loss", root + "/a/loop"]).prefix(3) == [all[4], all[5], all[2]])
        #expect(refusal { try search.files([root + "/empty"]) } == "the folder R/empty has no scenario files (*.yaml)")
    }

    @Test func aScenarioIsFoundByItsNameAndByItsFormerPath() throws {
        for word in ["zone-loss", "zone-loss.yaml", "\(root)/zone-loss.yaml", "\(root)/a/zone-loss"] {
            #expect(try search.file(word) == "\(root)/a/zone-loss.yaml")
        }
    }

    @Test(arguments: ["b", "Simulations/b"]) func aFolderOfTheLibraryIsFoundFromAnywhere(word: String) throws {
        #expect(
            try search.files([word]).map { $0.split(separator: "/").suffix(2).joined(separator: "/") } == [
                "b/twin.yaml", "b/z.yaml",
            ])
    }

    @Test(arguments: ["a/deep.yaml", "Simulations/a/deep.yaml"])
    func aFormerPathInTheLibraryIsFoundFromAnywhere(word: String) throws {
        #expect(try search.file(word) == "\(root)/a/1/2/deep.yaml")
    }

    @Test func aFileThatExistsComesFirst() throws {
        for word in ["\(root)/z.yaml", "\(root)/README.md", "-"] { #expect(try search.file(word) == word) }
    }

    @Test func anUnclearWordIsRefused() {
        #expect(
            refusal { try search.file("twin") }
                == "twin: 2 scenarios have this name; use one of these paths: R/a/twin.yaml, R/b/twin.yaml")
        #expect(
            refusal { try search.file("zone-los") }
                == "zone-los: cannot be read, and no scenario in R has this name; did you mean zone-loss?")
        // Only the named folder is searched, and not to any depth.
        for word in ["\(root)/b/zone-loss.yaml", "deep"] {
            #expect(refusal { try search.file(word) }?.hasSuffix("shows the names") == true)
        }
        #expect(refusal { try search.file("\(root)/none/z.yaml") } == "R/none/z.yaml: cannot be read")
        #expect(refusal { try search.file(root) }?.hasPrefix("R is a folder; specify one") == true)
    }
}
