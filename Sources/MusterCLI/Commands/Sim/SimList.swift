import ArgumentParser
import Foundation
import InputDiagnostics
import Simulator

/// `muster sim list`.
struct SimList: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List scenario files, and what each one shows.",
        discussion: """
            EXAMPLES
              muster sim list
              muster sim list membership
              muster sim list some/folder
            """)

    @Argument(
        help: "The folder with the files. Its subfolders are listed, too. (default: Muster's own scenarios)",
        completion: .directory)
    var folder: String?

    @Flag(help: "Print one JSON object per file, each on a line.")
    var json = false

    /// A line of the list.
    private struct Row: Encodable {
        var file: String
        var name: String
        var about: String
        var seeds: Int
    }

    func run() throws {
        let search = ScenarioSearch()
        let folder = folder.map(search.path) ?? search.library
        guard ScenarioSearch.isFolder(folder) else {
            let place = FileManager.default.currentDirectoryPath
            throw CommandFailure(
                folder.hasPrefix("/")
                    ? "cannot read the folder \(folder)"
                    : "there is no folder \(folder) in \(place); name another one, install Muster's package, or run this in its source folder",
                status: Exit.usage)
        }
        let rows = try ScenarioSearch.files(in: folder).map { file in
            let scenario = try ScenarioFile.read(file)
            return Row(file: file, name: scenario.name, about: scenario.about, seeds: scenario.seeds.count)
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
            ["SCENARIO", Table.Column("SEEDS", isNumber: true)] + (hasSubfolders ? ["FOLDER", "ABOUT"] : ["ABOUT"]))
        for (row, subfolder) in zip(rows, subfolders) {
            let place = hasSubfolders ? [subfolder.isEmpty ? "." : subfolder] : []
            table.add(([row.name, "\(row.seeds)"] + place + [row.about]).map { Table.Cell($0.printable) })
        }
        Terminal.print(table.render(isColoured: Terminal.hasColour(1)))
    }
}
