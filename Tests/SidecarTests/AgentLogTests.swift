import Foundation
import Logging
import TestSupport
import Testing

@testable import Sidecar

@Suite(.realTime) struct AgentLogTests {
    private func object(_ event: LogEvent, _ metadata: Logger.Metadata = [:]) throws -> [String: Any] {
        let bytes = LogLine(event, metadata: metadata, at: Date(timeIntervalSince1970: 1.25)).bytes
        #expect(bytes.last == UInt8(ascii: "\n") && !bytes.dropLast().contains(UInt8(ascii: "\n")))
        return try #require(try JSONSerialization.jsonObject(with: bytes) as? [String: Any])
    }

    private func event(_ message: Logger.Message, _ metadata: Logger.Metadata = [:]) -> LogEvent {
        LogEvent(
            level: .notice, message: message, metadata: metadata, source: "s", file: "f", function: "g", line: 1)
    }

    @Test func aLineIsAnObject() throws {
        let line = try object(
            event("a \"b\"\nc", ["event": "x", "list": ["1", "2"], "node": "n2"]), ["node": "n1", "more": "m"])
        #expect(line["message"] as? String == "a \"b\"\nc" && line["level"] as? String == "notice")
        #expect(line["time"] as? String == "1970-01-01T00:00:01.250Z")
        #expect(line["event"] as? String == "x" && line["list"] as? [String] == ["1", "2"])
        #expect(line["node"] as? String == "n2" && line["more"] as? String == "m")
    }

    /// Programs that read the log rely on the standard fields of every line.
    @Test func nothingTakesThePlaceOfWhatEveryLineHas() throws {
        let line = try object(event("m", ["message": "x", "time": "x", "level": "x"]))
        #expect(line["message"] as? String == "m" && line["level"] as? String == "notice")
        #expect(line["time"] as? String == "1970-01-01T00:00:01.250Z")
    }

    @Test func levelsChangeWhileLoggersLive() throws {
        let log = AgentLog(level: .info, isJSON: false)
        var (agents, librarys) = (log.makeHandler(label: "a"), log.makeHandler(label: "b"))
        librarys.logLevel = .warning
        let configuration = try AgentConfiguration(
            parsing: """
                cluster: {name: c}
                node: {name: n1, bind: "127.0.0.1:7946", state_directory: s}
                security: {keyring: k.json}
                log: {level: debug}
                """, file: "m.yaml")
        #expect(agents.logLevel == .info && librarys.logLevel == .warning)
        log.adopt(configuration)
        #expect(agents.logLevel == .debug && librarys.logLevel == .warning)
        agents.logLevel = .error
        #expect(agents.logLevel == .error)
    }
}
