import Foundation
import LocalCluster

/// The Go program in `memberlist`, built with Debian's package of hashicorp/memberlist.
struct MemberlistProgram {
    static let package = "golang-github-hashicorp-memberlist-dev"
    private static let firstPort = 7946

    let version: String
    private let directory: LocalDirectory

    private var path: String { "\(directory.path)/memberlist" }

    /// Builds the program. Returns nil if Go or the library is not installed.
    init?() throws {
        let query = ["dpkg-query", "--show", "--showformat", "${source:Upstream-Version}", Self.package]
        guard let version = try? OtherProgram.output(of: query), !version.isEmpty,
            (try? OtherProgram.output(of: ["go", "version"])) != nil
        else { return nil }
        self.version = version
        directory = try LocalDirectory(prefix: "muster-memberlist")
        let source = OtherProgram.tests.appendingPathComponent("Benchmarks/memberlist/main.go").path
        try OtherProgram.output(
            of: ["go", "build", "-o", path, source], environment: ["GO111MODULE": "off", "GOPATH": "/usr/share/gocode"])
    }

    /// Runs a trial with one process for each member.
    ///
    /// - Parameter multiplier: the suspicion multiplier; nil for memberlist's default.
    func run(_ trial: DetectionTrial, multiplier: UInt64?) async throws -> DetectionTrial.Result {
        let logs = try LocalDirectory(prefix: "muster-memberlist")
        defer { logs.remove() }
        let log = "\(logs.path)/events"
        let options =
            ["-seed", "\(Self.firstPort)", "-members", "\(trial.names.count)"]
            + (multiplier.map { ["-suspicion", "\($0)"] } ?? [])
        let processes = try trial.names.enumerated().map { index, name in
            let command = [path, "-name", name, "-port", "\(Self.firstPort + index)"] + options
            return try ChildProcess("/usr/bin/env", arguments: trial.network.inside(command), output: log)
        }
        defer { for process in processes { process.killAndReap() } }
        return try await trial.run(processes) { try await Self.follow(log, into: $0) }
    }

    private static func follow(_ log: String, into views: MemberViews) async throws {
        let file = try FileHandle(forReadingFrom: URL(fileURLWithPath: log))
        var unread: Substring = ""
        while true {
            unread += String(decoding: try file.read(upToCount: 1 << 16) ?? Data(), as: UTF8.self)
            var lines = unread.split(separator: "\n", omittingEmptySubsequences: false)
            unread = lines.removeLast()
            for line in lines {
                let words = line.split(separator: " ").map(String.init)
                guard words.count == 3, ["alive", "dead"].contains(words[1]) else {
                    throw LocalClusterError("memberlist has failed: \(line)")
                }
                views.record(words[2], isAlive: words[1] == "alive", seenBy: words[0])
            }
            try await Task.sleep(for: .milliseconds(10))
        }
    }
}
