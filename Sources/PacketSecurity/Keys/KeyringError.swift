import SystemCalls

/// Why a keyring file could not be used or made. It says what was expected and where, and never contains a part of the
/// file.
package struct KeyringError: Error, Hashable, Sendable {
    /// A place in a file.
    package struct Position: Hashable, Sendable {
        /// Counted from 1.
        package let line: Int
        /// Counted from 0, from the beginning of the file.
        package let byte: Int
    }

    /// What is wrong.
    package enum Problem: Error, Hashable, Sendable {
        /// The system refused to open it.
        case cannotOpen(errno: Int32)
        /// The system refused to read it.
        case cannotRead(errno: Int32)
        /// The system refused to write it.
        case cannotWrite(errno: Int32)
        /// The file exists, and replacing it was not requested.
        case exists
        /// A directory, a FIFO, a device or a socket.
        case notRegularFile
        /// Users other than the owner can read or write it.
        case permissions(mode: UInt32)
        /// Readable by a group that this process does not belong to.
        case foreignGroup(group: UInt32)
        /// More than ``Keyring/maximumFileSize`` bytes.
        case tooLarge
        /// Not the JSON of a keyring. Contains what was expected at this place.
        case expected(String)
        /// A format version other than 1.
        case unsupportedVersion
        /// An unknown or repeated field.
        case unexpectedField
        /// 44 characters that are not valid Base64.
        case badBase64
        /// Not the Base64 of 32 bytes.
        case badKeyLength
        /// No key at all.
        case noKeys
        /// More than ``Keyring/maximumKeyCount`` keys.
        case tooManyKeys
        /// No key is primary.
        case noPrimary
        /// More than one key is primary.
        case severalPrimaries
        /// The same key twice.
        case duplicateKey(KeyFingerprint)
        /// Two keys that packets cannot tell apart.
        case sameKeyID(KeyFingerprint)
    }

    /// The file.
    package let path: String
    /// The place in the file, if its text is wrong.
    package let position: Position?
    /// What is wrong.
    package let problem: Problem

    init(path: String, position: Position? = nil, problem: Problem) {
        self.path = path
        self.position = position
        self.problem = problem
    }
}

extension KeyringError: CustomStringConvertible {
    /// One sentence for people: the file, the place, and what is wrong.
    package var description: String {
        let place = position.map { " line \($0.line) (byte \($0.byte)):" } ?? ""
        return "keyring \(path):\(place) \(problem)"
    }
}

extension KeyringError.Problem: CustomStringConvertible {
    /// What is wrong, in words.
    package var description: String {
        switch self {
        case .cannotOpen(let code): "cannot be opened: \(SystemError.message(for: code))"
        case .cannotRead(let code): "cannot be read: \(SystemError.message(for: code))"
        case .cannotWrite(let code): "cannot be written: \(SystemError.message(for: code))"
        case .exists: "already exists, and replacing it would lose its keys"
        case .notRegularFile: "is not a regular file"
        case .permissions(let mode):
            "is accessible to other users (mode 0\(String(mode, radix: 8))); expected 0600, or 0640 for a group of this process"
        case .foreignGroup(let group): "is readable by group \(group), which this process does not belong to"
        case .tooLarge: "is larger than \(Keyring.maximumFileSize) bytes"
        case .expected(let what): "expected \(what)"
        case .unsupportedVersion: "expected version 1"
        case .unexpectedField: "unknown or repeated field"
        case .badBase64: "a key is not valid Base64"
        case .badKeyLength: "a key is not 32 bytes in Base64 (44 characters)"
        case .noKeys: "contains no key"
        case .tooManyKeys: "contains more than \(Keyring.maximumKeyCount) keys"
        case .noPrimary: "no key has the state \"primary\""
        case .severalPrimaries: "more than one key has the state \"primary\""
        case .duplicateKey(let fingerprint): "contains the key \(fingerprint) twice"
        case .sameKeyID(let fingerprint):
            "contains two keys that packets cannot tell apart; replace \(fingerprint) with a new key"
        }
    }
}
