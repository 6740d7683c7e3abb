import Foundation
import MusterAPI
import Testing

/// The debug bundles of all releases open whole.
@Suite struct ReleaseBundleTests {
    private func replay(_ path: String, _ options: String...) throws -> (status: Int32, output: String, errors: String)
    {
        let (process, output, errors) = (Process(), Pipe(), Pipe())
        process.executableURL = URL(filePath: ProgramTests.program)
        process.arguments = ["sim", "replay", "--recording", path] + options
        (process.standardOutput, process.standardError) = (output, errors)
        try process.run()
        let texts = [output, errors].map {
            String(decoding: $0.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
        }
        process.waitUntilExit()
        return (process.terminationStatus, texts[0], texts[1])
    }

    /// Every key, and every word of every text.
    private func words(in value: Any) -> Set<Substring> {
        switch value {
        case let text as String: Set(text.split { !$0.isLetter && !$0.isNumber })
        case let list as [Any]: list.reduce(into: []) { $0.formUnion(words(in: $1)) }
        case let keys as [String: Any]: words(in: Array(keys.keys)).union(words(in: Array(keys.values)))
        default: []
        }
    }

    @Test(arguments: Release.all)
    func aBundleIsShownOrReplayed(release: Release) throws {
        let path = Recorded.path(release.file("bundle.json"))
        let shown = try replay(path)
        #expect(shown.status == 0, "\(shown.errors)")
        guard release.version != MusterVersion.current else {
            #expect(
                shown.output.contains("every effect is the same"),
                "a program that decides differently than \(release.commit) needs another MusterVersion")
            return
        }
        #expect((shown.output + shown.errors).contains("release \(release.version)"))
        var bundle = try #require(
            JSONSerialization.jsonObject(with: Data(contentsOf: URL(filePath: path))) as? [String: Any])
        guard bundle["timeline"] == nil else { return #expect(shown.output.contains("x died")) }
        bundle["recording"] = nil
        #expect(words(in: bundle).subtracting(words(in: shown.output)) == [])
        let printed = try JSONSerialization.jsonObject(with: Data(try replay(path, "--json").output.utf8))
        #expect(NSDictionary(dictionary: bundle) == NSDictionary(dictionary: try #require(printed as? [String: Any])))
        let drawn = try replay(path, "--html", "/nonexistent/page.html")
        #expect(drawn.status == 2 && drawn.errors.contains("replay it with release \(release.version)"))
    }

    /// `timeline/events.txt` is what the program that wrote the bundle printed for its recording.
    @Test func theFirstFormatOfTimelinesShowsItsEvents() throws {
        let shown = try replay(Recorded.path("timeline/bundle.json"), "--json")
        let expected = try Recorded.lines("timeline/events.txt")
        #expect(shown.status == 0 && shown.output.split(separator: "\n").dropLast().map(String.init) == expected)
        let page = try RecordedCopy("timeline/events.txt")
        defer { page.remove() }
        #expect(try replay(Recorded.path("timeline/bundle.json"), "--html", page.path + ".html").status == 0)
        let drawn = try String(contentsOfFile: page.path + ".html", encoding: .utf8)
        for kind in ["copy", "plan", "hold", "died"] { #expect(drawn.contains(#""kind":"\#(kind)""#)) }
    }

    /// Replays the recorded timeline with one text replaced, after the unchanged one if `twice` is set.
    private func replay(replacing text: String, with other: String, twice: Bool = false) throws -> (
        status: Int32, output: String, errors: String
    ) {
        let copy = try RecordedCopy("timeline/bundle.json")
        defer { copy.remove() }
        let bundle = try Recorded.text("timeline/bundle.json")
        try #require(bundle.contains(text))
        try bundle.replacing(text, with: other).write(toFile: copy.path, atomically: false, encoding: .utf8)
        return try twice ? replay(Recorded.path("timeline/bundle.json"), "--recording", copy.path) : replay(copy.path)
    }

    @Test func aTimelineNeedsNoRecording() throws {
        let shown = try replay(replacing: #""recording":"#, with: #""release":"#)
        #expect(shown.status == 0 && shown.output.contains("x died"), "\(shown.errors)")
    }

    @Test func overlappingBundlesShowAnEventOnce() throws {
        let shown = try replay(replacing: #""inputs":"#, with: #""inputs":1"#, twice: true)
        #expect(shown.output.components(separatedBy: "x died").count == 2)
    }

    @Test(arguments: [
        (#""subject":1"#, #""subject":99"#), (#""member":1"#, #""member":-1"#), (#""kind":"died""#, #""kind":"x""#),
        (#""format":1"#, #""format":2"#), (#""name":"n2""#, #""name":"\u001b""#),
    ])
    func aDamagedTimelineIsNamed(text: String, damaged: String) throws {
        let shown = try replay(replacing: text, with: damaged)
        #expect(
            shown.errors.contains("its timeline is damaged") && shown.output.hasPrefix("node: n1"), "\(shown.errors)")
    }
}
