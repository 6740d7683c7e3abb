import Cluster
import InputDiagnostics
import LocalCluster
import SystemCalls

/// Finds the scenario files that the words of a command line stand for: paths, folders and names.
struct ScenarioSearch {
    /// The folder with the scenarios that come with Muster.
    static let libraryName = "Simulations"

    /// The help for an argument that is one scenario.
    static let help = "A scenario file, or a name that 'muster sim list' shows."
    /// The help for an argument that is several scenarios.
    static let helpForMany = "Scenario files, folders with such files, or names that 'muster sim list' shows."

    /// How many levels of subfolders are searched for a name. A mistyped path must not start a search of the whole disk.
    private static let nameDepth = 2
    private static let suffix = ".yaml"

    /// The folder in which a word without a folder is looked up.
    var library = ScenarioSearch.library(of: ChildProcess.ownExecutable ?? "/usr/bin/muster")

    /// The scenarios in the working directory, or else those that were installed with a program.
    static func library(of program: String) -> String {
        if isFolder(libraryName) { return libraryName }
        if FileStatus(of: ".")?.stamp == FileStatus(of: "../\(libraryName)")?.stamp { return "." }
        let installed = Files.parent(of: Files.parent(of: program)) + "/share/muster/\(libraryName)"
        return isFolder(installed) ? installed : libraryName
    }

    /// The path that a word stands for. `membership` and `Simulations/membership` are in the library, wherever that is.
    func path(_ word: String) -> String {
        guard !word.isEmpty, !word.hasPrefix("/"), !Files.exists(word) else { return word }
        let parts = word.split(separator: "/")
        let path = ([library[...]] + parts.dropFirst(parts.first == Self.libraryName[...] ? 1 : 0)).joined(
            separator: "/")
        return Files.exists(path) ? path : word
    }

    /// The files for several words, in the order of the words. A folder stands for all scenarios in it and below it.
    func files(_ words: [String]) throws(CommandFailure) -> [String] {
        var found: [String] = []
        for word in words.map(path) {
            guard ScenarioSearch.isFolder(word) else {
                found.append(try file(word))
                continue
            }
            let contents = try ScenarioSearch.files(in: word)
            guard !contents.isEmpty else {
                throw CommandFailure("the folder \(word) has no scenario files (*.yaml)", status: Exit.usage)
            }
            found += contents
        }
        return found
    }

    /// The file for one word. A file that exists is never overridden by a name.
    ///
    /// `zone-loss` and `zone-loss.yaml` are looked up in the library, `some/folder/zone-loss.yaml` in that folder's subfolders.
    func file(_ word: String) throws(CommandFailure) -> String {
        let word = path(word)
        guard !ScenarioSearch.isFolder(word) else {
            throw CommandFailure(
                "\(word) is a folder; specify one of its scenarios, which 'muster sim list \(ShellWord.quoted(word))' shows",
                status: Exit.usage)
        }
        if word == "-" || word.isEmpty || Files.exists(word) { return word }
        let name = ScenarioSearch.name(of: word)
        let hasFolder = word.contains("/")
        let folder = hasFolder ? path(Files.parent(of: word)) : library
        let candidates = (try? ScenarioSearch.files(in: folder, depth: ScenarioSearch.nameDepth)) ?? []
        let matches = candidates.filter { ScenarioSearch.name(of: $0) == name }
        if matches.count == 1 { return matches[0] }
        guard matches.isEmpty else {
            throw CommandFailure(
                "\(word): \(matches.count) scenarios have this name; use one of these paths: "
                    + matches.joined(separator: ", "), status: Exit.usage)
        }
        guard !candidates.isEmpty else { throw CommandFailure("\(word): cannot be read", status: Exit.usage) }
        let advice =
            EditDistance.nearest(to: name, among: candidates.map(ScenarioSearch.name)).map { "did you mean \($0)?" }
            ?? "'muster sim list \(ShellWord.quoted(folder))' shows the names"
        throw CommandFailure(
            "\(word): cannot be read, and no scenario in \(folder) has this name; \(advice)", status: Exit.usage)
    }

    /// The scenario files of a folder by name, then those of its subfolders by name. Skips hidden entries and links to folders.
    ///
    /// - Parameter depth: how many levels of subfolders to read; nil: all, and a subfolder that cannot be read is an error.
    static func files(in folder: String, depth: Int? = nil) throws(CommandFailure) -> [String] {
        let names: [String]
        do {
            names = try Files.names(in: folder)
        } catch {
            guard depth == nil else { return [] }
            throw CommandFailure("\(error)", status: Exit.usage)
        }
        let prefix = folder.hasSuffix("/") ? folder : folder + "/"
        let paths = names.filter { !$0.hasPrefix(".") }.map { prefix + $0 }
        var found = paths.filter { $0.hasSuffix(suffix) && !isFolder($0) }
        guard depth != 0 else { return found }
        for path in paths where Files.isDirectory(path) { found += try files(in: path, depth: depth.map { $0 - 1 }) }
        return found
    }

    /// Whether a path is a folder, or a link to one.
    static func isFolder(_ path: String) -> Bool { FileStatus(of: path)?.kind == .directory }

    private static func name(of path: String) -> String {
        let last = path.split(separator: "/").last ?? ""
        return String(last.hasSuffix(suffix) ? last.dropLast(suffix.count) : last)
    }
}
