import Foundation
import PlacementFiles
import Simulator

/// The files of `muster sim explore`: failures, and the courses that a later exploration continues from.
struct ExplorationStore {
    /// The largest file of courses that is read, in bytes.
    private static let sizeLimit = 16 << 20

    /// The directory of `--corpus`. Nil: no courses are kept, and failures are written into the working directory.
    private let directory: String?
    private let scenario: String

    init(directory: String?, scenario: String) throws {
        (self.directory, self.scenario) = (directory, scenario)
        guard let directory else { return }
        do {
            try FileManager.default.createDirectory(atPath: directory, withIntermediateDirectories: true)
        } catch {
            throw CommandFailure("cannot create the directory \(directory)", status: Exit.usage)
        }
    }

    /// Reads the courses of an earlier exploration.
    func read() throws -> [Course] {
        guard let path = corpusPath, FileManager.default.fileExists(atPath: path) else { return [] }
        let text: String
        do {
            text = try InputFile(path, limit: ExplorationStore.sizeLimit).text()
        } catch {
            throw CommandFailure("\(error)", status: Exit.usage)
        }
        var courses: [Course] = []
        for (index, line) in text.split(separator: "\n", omittingEmptySubsequences: false).enumerated()
        where !line.isEmpty && !line.hasPrefix("#") {
            guard let course = Course(line) else {
                throw CommandFailure(
                    "\(path):\(index + 1): expected a seed, then times with other seeds, for example '417 95s:88'",
                    status: Exit.usage)
            }
            courses.append(course)
        }
        return courses
    }

    /// Writes courses for a later exploration.
    func write(_ courses: [Course]) throws {
        guard let path = corpusPath else { return }
        let title =
            "# 'muster sim explore' continues from these seeds of \(scenario), and from the times at which other seeds take over.\n"
        try NewFile.write(title + courses.map { "\($0)\n" }.joined(), to: path)
    }

    /// Writes a failure as a scenario file. Returns its path.
    func write(_ failure: Exploration.Failure) throws -> String { try write(failure.text, as: "\(failure.seed)") }

    /// Writes a scenario file whose name ends with `suffix`. Returns its path.
    func write(_ text: String, as suffix: String) throws -> String {
        let name = (directory.map { "\($0)/" } ?? "") + "\(scenario)-\(suffix)"
        var (path, number) = ("\(name).yaml", 2)
        // The user has not chosen this name, so no existing file is replaced.
        while let found = FileManager.default.contents(atPath: path), found != Data(text.utf8) {
            (path, number) = ("\(name)-\(number).yaml", number + 1)
        }
        try NewFile.write(text, to: path)
        return path
    }

    private var corpusPath: String? { directory.map { "\($0)/\(scenario).corpus" } }
}
