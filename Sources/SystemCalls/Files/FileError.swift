import Glibc

/// A failed system call on a file.
package struct FileError: Error, Hashable, Sendable, CustomStringConvertible {
    /// The operation, for example `open`.
    package var operation: String
    /// The file's path.
    package var path: String
    /// The system's error number.
    package var code: Int32

    package init(_ operation: String, _ path: String, code: Int32 = errno) {
        self.operation = operation
        self.path = path
        self.code = code
    }

    /// The system's message for the error.
    package var reason: String { SystemError.message(for: code) }

    package var description: String { "cannot \(operation) \(path): \(reason)" }
}
