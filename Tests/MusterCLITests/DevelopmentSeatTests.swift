import ArgumentParser
import Foundation
import MusterClient
import Sidecar
import Testing

@testable import MusterCLI

@Suite struct DevelopmentSeatTests {
    @Test func laterAgentsJoinThePlaygroundAndStayOnLoopback() throws {
        let parent = FileManager.default.temporaryDirectory.appending(path: "seat-\(UInt32.random(in: 0 ... .max))")
        try FileManager.default.createDirectory(at: parent, withIntermediateDirectories: false)
        defer { try? FileManager.default.removeItem(at: parent) }
        let folder = DevelopmentFolder(environment: ["TMPDIR": parent.path])
        let first = try DevelopmentSeat(in: folder, wantsPlayground: true)
        defer { first.leave() }
        let second = try DevelopmentSeat(in: folder, wantsPlayground: false)
        defer { second.leave() }
        #expect(try second.configuration(settings: []).driver != nil)
        #expect(throws: ValidationError.self) { try second.configuration(settings: ["--api-listen", "0.0.0.0:7947"]) }
    }
}
