import ArgumentParser
import Cluster
import Foundation
import InputDiagnostics
import MusterText
import Simulator

/// `muster sim list`.
struct SimList: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List scenario files, and what each one shows.",
        discussion: """
            EXAMPLES
              muster sim list                     a dozen to start with
              muster sim list --all
              muster sim list kafka               those with this word in their name, broker or description
              muster sim list membership
              muster sim list some/folder

            EXIT STATUS
              0 done
              2 the folder or a file cannot be read, or no scenario has the word
            """)

    @Argument(
        help:
            "A folder, whose subfolders are listed, too; or a word to search for in Muster's own scenarios. (default: those)",
        completion: .directory)
    var folder: String?

    @Flag(help: "Print one JSON object per file, each on a line.")
    var json = false

    @Flag(help: "List all of Muster's scenarios. A folder and --json always list all their files.")
    var all = false

    /// The scenarios to begin with, the simplest first.
    private static let featured = [
        "single-crash", "broker-death-replacement", "partition-heals", "loss-20-percent", "coordinator-death",
        "zone-loss",
        "failed-disk", "roll-of-all-brokers", "rack-is-drained", "joiner-gets-its-share", "load-is-balanced",
        "fault-swarm",
    ]

    /// A line of the list.
    private struct Row: Encodable {
        var file: String
        var name: String
        var about: String
        var seeds: Int
        /// `kafka`, `rabbitmq`, `nats`, or `native` for one that was written for Muster. Nil without topics.
        var broker: String?

        func mentions(_ word: String) -> Bool {
            [name, about, broker ?? ""].contains { $0.lowercased().contains(word.lowercased()) }
        }
    }

    func run() throws {
        let search = ScenarioSearch()
        let word = folder.flatMap { $0.contains("/") || ScenarioSearch.isFolder(search.path($0)) ? nil : $0 }
        let folder = word == nil ? folder.map(search.path) ?? search.library : search.library
        guard ScenarioSearch.isFolder(folder) else {
            let place = FileManager.default.currentDirectoryPath
            throw CommandFailure(
                folder.hasPrefix("/")
                    ? "cannot read the folder \(folder)"
                    : "there is no folder \(folder) in \(place); specify another one, install Muster's package, or run this in its source folder",
                status: Exit.usage)
        }
        let files = try ScenarioSearch.files(in: folder)
        let shown = selection(from: files)
        var rows = try shown.map { file in
            let scenario = try ScenarioFile.read(file)
            return Row(
                file: file, name: scenario.name, about: scenario.about, seeds: scenario.seeds.count,
                broker: scenario.configuration.topics.isEmpty ? nil : scenario.brokers.foreignName ?? "native")
        }
        if let word {
            rows.removeAll { !$0.mentions(word) }
            guard !rows.isEmpty else {
                throw CommandFailure(
                    "there is no folder \(word.printable), and no scenario has this word", status: Exit.usage)
            }
        }
        if json {
            for row in rows { Terminal.print(try OutputFormat.json(row, isPretty: false)) }
            return
        }
        let subfolders = rows.map {
            $0.file.dropFirst(folder.count).split(separator: "/").dropLast().joined(separator: "/")
        }
        let hasSubfolders = subfolders.contains { !$0.isEmpty }
        var table = Table(
            ["SCENARIO", Table.Column("SEEDS", isNumber: true), "BROKER"]
                + (hasSubfolders ? ["FOLDER", "ABOUT"] : ["ABOUT"]))
        for (row, subfolder) in zip(rows, subfolders) {
            let place = hasSubfolders ? [subfolder.isEmpty ? "." : subfolder] : []
            table.add(
                ([row.name, "\(row.seeds)", row.broker ?? "-"] + place + [row.about]).map { Table.Cell($0.printable) })
        }
        Terminal.print(table.render(isColoured: Terminal.hasColour(1)))
        if shown.count < files.count {
            Terminal.print(
                "\n'muster sim run NAME' runs one; 'muster sim list --all' shows \(files.count - shown.count) more")
        }
    }

    /// The files to list, in their order.
    func selection(from files: [String]) -> [String] {
        guard folder == nil, !json else { return files }
        let first = Self.featured.compactMap { name in files.first { $0.hasSuffix("/\(name).yaml") } }
        // The user's own folder may be called Simulations, too.
        guard first.count == Self.featured.count else { return files }
        return all ? first + files.filter { !first.contains($0) } : first
    }
}
