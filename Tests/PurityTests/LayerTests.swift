import Foundation
import TestSupport
import Testing

/// A layer of `Cluster` refers only to itself and to the layers below it.
@Suite struct LayerTests {
    /// The lowest first.
    private static let layers = ["State", "Control", "Node"]
    private let root = Repository.path("Sources/Cluster")

    /// SwiftPM makes an identifier of the name of the package's folder.
    private var packageName: String {
        let folder = URL(filePath: Repository.root).lastPathComponent.lowercased()
        return String(folder.enumerated().map { $1.isLetter || $1.isNumber && $0 > 0 ? $1 : "_" })
    }

    private func sources() throws -> [String] {
        try FileManager.default.subpathsOfDirectory(atPath: root).filter { $0.hasSuffix(".swift") }
    }

    @Test func everyFileIsInALayer() throws {
        #expect(Set(try sources().map { String($0.prefix { $0 != "/" }) }) == Set(Self.layers))
    }

    /// A search for names would miss the members that an upper layer adds to a lower one's types.
    @Test(.long, arguments: 1..<layers.count) func lowerLayersCompileAlone(count: Int) throws {
        let files = try sources().filter { file in Self.layers.prefix(count).contains { file.hasPrefix("\($0)/") } }
        let build = URL(filePath: CommandLine.arguments[0]).deletingLastPathComponent().path
        let (compiler, errors) = (Process(), Pipe())
        compiler.executableURL = URL(filePath: "/usr/bin/env")
        compiler.arguments =
            [
                "swiftc", "-typecheck", "-whole-module-optimization", "-module-name", "Cluster",
                "-package-name", packageName,
                "-swift-version", "6", "-enable-upcoming-feature", "InternalImportsByDefault",
                "-enable-experimental-feature", "Lifetimes",
                "-I", "\(build)/Modules", "-I", Repository.path("Sources/CPrefetch"),
            ] + files.map { "\(root)/\($0)" }
        compiler.standardError = errors
        try compiler.run()
        let output = String(decoding: errors.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
        compiler.waitUntilExit()
        #expect(compiler.terminationStatus == 0, "\(output)")
    }
}
