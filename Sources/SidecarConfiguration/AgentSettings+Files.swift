import Foundation
import Glibc
import InputDiagnostics
import SystemCalls

extension AgentSettings {
    /// The most bytes that a file may have: enough for a hundred thousand topics with their constraints.
    private static let fileLimit: UInt64 = 16 << 20

    /// Reads a configuration file, and the file with topics if it names one.
    ///
    /// - Parameters:
    ///   - origin: what names the file, for errors.
    ///   - environment: all environment variables.
    ///   - arguments: options of the form `--node-name n1`; see ``ConfigurationKey/option``.
    package init(
        contentsOf path: String, namedBy origin: ConfigurationOrigin, environment: [String: String] = [:],
        arguments: [String] = []
    ) throws(ConfigurationError) {
        try self.init(
            parsing: AgentSettings.read(path, for: origin), file: path, environment: environment, arguments: arguments,
            reading: AgentSettings.read)
    }

    /// Reads a file that `origin` names.
    package static func read(_ path: String, for origin: ConfigurationOrigin) throws(ConfigurationError) -> String {
        let saved: [UInt8]
        do throws(FileError) {
            saved = try Files.read(path, limit: fileLimit)
        } catch {
            let reason = error.code == EFBIG ? "it is larger than \(fileLimit >> 20) MiB" : error.reason
            throw ConfigurationError(origin, "cannot \(error.operation) \(path): \(reason)")
        }
        guard let bytes = MarkedText.utf8(Data(saved)) else {
            throw ConfigurationError(
                .file(path, line: 1, column: 1), "this \(MarkedText.unmarkedUTF16)",
                expected: "a file that is saved as UTF-8")
        }
        guard let text = String(data: bytes, encoding: .utf8) else {
            let place = TextPosition(invalidUTF8In: bytes)
            throw ConfigurationError(
                .file(path, line: place?.line ?? 1, column: place?.column ?? 1),
                "this is not UTF-8 text", expected: "a file that is saved as UTF-8")
        }
        return text
    }
}
