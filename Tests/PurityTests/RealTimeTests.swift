import Foundation
import TestSupport
import Testing

@Suite struct RealTimeTests {
    /// A suite without the trait would start beside the tests that compute, and starve.
    @Test(arguments: ["MusterTests", "MusterClientTests", "SidecarTests", "SystemTests"])
    func everySuiteThatMayWaitHasTheTrait(module: String) throws {
        let folder = Repository.path("Tests/\(module)")
        for file in try FileManager.default.subpathsOfDirectory(atPath: folder) where file.hasSuffix(".swift") {
            let lines = try String(contentsOfFile: "\(folder)/\(file)", encoding: .utf8).split(separator: "\n")
            let suites = lines.filter { $0.hasPrefix("@Suite") || $0.hasPrefix("@Test") }
            #expect(suites.allSatisfy { $0.contains(".realTime") }, "\(file)")
        }
    }
}
