import Foundation
import LocalCluster

/// The same figures for hashicorp/memberlist, measured by the Go program in `memberlist`.
struct MemberlistBenchmark: Decodable {
    /// Datagrams, their bytes and milliseconds of processor time, each per member and second.
    var packets: Double
    var bytes: Double
    var processor: Double
    /// The seconds from each crash until all members knew about it.
    var detections: [Double]

    /// Builds the program and runs it. Returns nil if Go or the library is not installed.
    static func run(members: Int, crashes: Int, window: Duration) throws -> MemberlistBenchmark? {
        let source = OtherProgram.tests.appendingPathComponent("Benchmarks/memberlist/main.go").path
        let directory = try LocalDirectory(prefix: "muster-memberlist")
        let program = "\(directory.path)/memberlist"
        let paths = ["GO111MODULE": "off", "GOPATH": "/usr/share/gocode", "GOCACHE": "\(directory.path)/cache"]
        let build = try OtherProgram(["go", "build", "-o", program, source], in: directory, environment: paths)
        guard build.status == 0 else { return nil }
        AgentBenchmark.say("the same with \(members) members of memberlist")
        let arguments = ["-members", "\(members)", "-crashes", "\(crashes)", "-window", "\(window / .seconds(1))s"]
        let run = try OtherProgram([program] + arguments, in: directory)
        guard run.status == 0 else { throw LocalClusterError("the program with memberlist has failed") }
        return try JSONDecoder().decode(MemberlistBenchmark.self, from: run.output)
    }
}
