import Foundation
import Glibc
import LocalCluster
import Sidecar
import SystemCalls

/// A copy of this program and of the adapters that needs no library of the system that it runs on.
///
/// `bin` has the programs, their libraries and the loader. `lib/muster` has the adapters, where the agent looks for them.
struct PortableCopy {
    private let bin: String
    private let adapters: String

    init(directory: String) {
        let root = URL(filePath: directory).standardizedFileURL.path
        (bin, adapters) = (root + "/bin", root + "/lib/muster")
    }

    /// Copies everything. The programs of an earlier copy keep running.
    func make() throws {
        for folder in [bin, adapters] {
            try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        }
        var files: Set<String> = []
        // The program comes first, because the broker's stop hook needs it.
        guard let path = ChildProcess.ownExecutable, let program = try ProgramFile(path: path) else {
            throw CommandFailure("cannot read the muster executable")
        }
        try copy(program, as: "muster", besides: &files)
        let source = InstalledAdapters(environment: ProcessInfo.processInfo.environment).folder
        for name in try Files.names(in: source) {
            guard !Files.isDirectory("\(source)/\(name)"), let program = try ProgramFile(path: "\(source)/\(name)")
            else {
                try copy("\(source)/\(name)", to: "\(adapters)/\(name)")
                continue
            }
            try copy(program, as: "muster-\(name)", besides: &files)
            try Files.remove("\(adapters)/\(name)")
            try FileManager.default.createSymbolicLink(
                atPath: "\(adapters)/\(name)", withDestinationPath: "../../bin/muster-\(name)")
        }
    }

    /// Copies a program and its libraries.
    ///
    /// - Parameter copied: the names of the libraries that are there already.
    private func copy(_ program: ProgramFile, as name: String, besides copied: inout Set<String>) throws {
        let loader = URL(filePath: program.loader).lastPathComponent
        for (name, path) in try Self.libraries(of: program) + [(loader, program.loader)]
        where copied.insert(name).inserted {
            try copy(path, to: "\(bin)/\(name)")
        }
        try copy(program.path, to: "\(bin)/\(name)") { try program.redirect(copy: $0, toLoader: "\(bin)/\(loader)") }
    }

    /// Replaces a file in one step, and a directory in two.
    private func copy(_ source: String, to target: String, adjust: (String) throws -> Void = { _ in }) throws {
        let temporary = target + ".new"
        try Files.removeDirectory(temporary)
        defer { try? Files.removeDirectory(temporary) }
        try Self.copyTree(source, to: temporary)
        try adjust(temporary)
        if Files.isDirectory(target) { try Files.removeDirectory(target) }
        try Files.rename(temporary, to: target, isDurable: false)
    }

    /// Copies a file or a directory. `copyItem` would give subdirectories their former owner, which only root may do.
    static func copyTree(_ source: String, to target: String) throws {
        let path: String = URL(filePath: source).resolvingSymlinksInPath().path
        guard Files.isDirectory(path) else { return try FileManager.default.copyItem(atPath: path, toPath: target) }
        try FileManager.default.createDirectory(atPath: target, withIntermediateDirectories: false)
        for name in try Files.names(in: path) { try copyTree("\(path)/\(name)", to: "\(target)/\(name)") }
    }

    /// The libraries that the loader finds for a program.
    private static func libraries(of program: ProgramFile) throws -> [(name: String, path: String)] {
        let list = try BoundedCommand(
            path: program.loader, arguments: ["--list", program.path], environment: ProcessInfo.processInfo.environment,
            timeout: .seconds(60), outputLimit: 1 << 20
        ).run().output.get()
        return String(decoding: list, as: UTF8.self).split(separator: "\n").compactMap { line in
            line.wholeMatch(of: /\s*([^\s\/]+) => (\/.*) \(0x\w+\)/).map { (String($0.1), String($0.2)) }
        }
    }
}
