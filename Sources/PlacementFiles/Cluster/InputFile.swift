package import Foundation
import InputDiagnostics
import SystemCalls

/// The content of a file, or of standard input.
package struct InputFile: Sendable {
    /// The name in errors.
    package let name: String
    /// The content, in UTF-8 and without a byte-order mark if it had one.
    package let data: Data

    /// Reads a file.
    ///
    /// - Parameters:
    ///   - path: the file; `-` for standard input.
    ///   - limit: the most bytes it may have. Nothing is read of a regular file that is too large.
    /// - Throws: `ClusterFileError` if the file is too large or cannot be read.
    package init(_ path: String, limit: Int = ClusterFile.sizeLimit) throws(ClusterFileError) {
        let name = path == "-" ? "standard input" : path
        if path.isEmpty { throw ClusterFileError(file: "''", message: "is not the name of a file") }
        let bytes: [UInt8]
        do throws(FileError) {
            let file =
                try path == "-" ? OpenFile(duplicating: STDIN_FILENO, name: name) : OpenFile(path, flags: O_RDONLY)
            bytes = try Files.read(file, limit: UInt64(limit))
        } catch {
            switch error.code {
            case EFBIG: throw ClusterFileError(file: name, message: "is larger than \(limit >> 20) MiB")
            case EISDIR: throw ClusterFileError(file: name, message: "is a directory")
            default: throw ClusterFileError(file: name, message: "cannot be read: \(error.reason)")
            }
        }
        guard let data = MarkedText.utf8(Data(bytes)) else {
            throw ClusterFileError(file: name, message: "\(MarkedText.unmarkedUTF16); save it as UTF-8")
        }
        (self.name, self.data) = (name, data)
    }

    /// The content as text.
    package func text() throws(ClusterFileError) -> String { try Self.text(data, file: name) }

    static func text(_ data: Data, file: String) throws(ClusterFileError) -> String {
        if let text = String(data: data, encoding: .utf8) { return text }
        throw ClusterFileError(
            file: file, place: TextPosition(invalidUTF8In: data).map { "\($0)" } ?? "",
            message: "is not UTF-8 text; save it as UTF-8, in a spreadsheet as 'CSV UTF-8'")
    }
}
