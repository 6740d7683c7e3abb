import Glibc
import SystemCalls

/// One small file that is read as a whole and replaced as a whole.
///
/// ```text
/// 0  4  "MSTR"
/// 4  1  what it holds, see Kind
/// 5  1  format version, 1
/// 6  4  number of payload bytes, big-endian
/// 10 n  payload
///    4  CRC-32C of everything before, big-endian
/// ```
struct StateFile: Sendable {
    /// What a file holds.
    enum Kind: UInt8, CaseIterable, Sendable {
        case identity = 1
        case promises = 2
        case peers = 3
        case directives = 4
        case memory = 5
        case tokens = 6
        case origin = 7
        case tags = 8
        case members = 9

        var name: String {
            switch self {
            case .identity: "identity"
            case .promises: "promises"
            case .peers: "peers"
            case .directives: "directives"
            case .memory: "memory"
            case .tokens: "tokens"
            case .origin: "cluster"
            case .tags: "tags"
            case .members: "members"
            }
        }

        /// The most bytes of such a file, far more than any payload has. Larger files are not read.
        var largestSize: Int {
            switch self {
            case .identity, .promises, .peers: 4_096
            case .directives, .origin, .tags, .members: 512 * 1_024
            case .memory, .tokens: 4 * 1_024 * 1_024
            }
        }
    }

    /// The result of reading the file.
    enum Contents: Equatable {
        case missing
        case payload([UInt8])
        case unusable(StateFileProblem)
    }

    static let version: UInt8 = 1
    private static let magic = Array("MSTR".utf8)
    private static let headerSize = 10

    let kind: Kind
    let directory: String

    var path: String { "\(directory)/\(kind.name)" }

    // MARK: - Format

    static func encode(_ payload: [UInt8], kind: Kind) -> [UInt8] {
        var bytes = magic
        bytes.append(kind.rawValue)
        bytes.append(version)
        bytes.append(bigEndian: UInt32(payload.count))
        bytes += payload
        bytes.append(bigEndian: Checksum.crc32c(bytes))
        return bytes
    }

    static func decode(_ bytes: [UInt8], kind: Kind) -> Contents {
        // After a power failure, some file systems leave a file that is empty or filled with zeros.
        guard bytes.count >= headerSize, bytes.contains(where: { $0 != 0 }) else { return .unusable(.torn) }
        guard bytes[0..<4].elementsEqual(magic), bytes[4] == kind.rawValue else { return .unusable(.foreign) }
        guard bytes[5] <= version else { return .unusable(.newerVersion(bytes[5])) }
        let count = bytes[6..<10].reduce(0) { $0 << 8 | Int($1) }
        guard bytes.count == headerSize + count + 4 else { return .unusable(.torn) }
        let checksum = bytes.suffix(4).reduce(UInt32(0)) { $0 << 8 | UInt32($1) }
        guard checksum == Checksum.crc32c(bytes.dropLast(4)), bytes[5] == version else { return .unusable(.corrupt) }
        return .payload(Array(bytes[headerSize..<headerSize + count]))
    }

    // MARK: - Reading and replacing

    func read() throws(StateDirectoryError) -> Contents {
        do throws(FileError) {
            let file = try OpenFile(path, flags: O_RDONLY | O_NOFOLLOW)
            guard let bytes = try file.readToEnd(limit: kind.largestSize) else { return .unusable(.foreign) }
            return StateFile.decode(bytes, kind: kind)
        } catch {
            if error.code == ENOENT { return .missing }
            throw StateDirectoryError(error)
        }
    }

    /// Replaces the payload. After a crash at any point, the file has either the old or the new one, complete. If it
    /// fails, the old file is intact. Only the holder of the directory's lock may call it.
    ///
    /// - Parameter isDurable: false if a power failure may undo the change. Then the call does not wait for the disk.
    func replace(with payload: [UInt8], isDurable: Bool = true) throws(StateDirectoryError) {
        do throws(FileError) {
            try Files.replace(path, with: StateFile.encode(payload, kind: kind), mode: 0o600, isDurable: isDurable)
        } catch {
            throw StateDirectoryError(error)
        }
    }

    /// Renames a file that cannot be used, so that it can be examined.
    ///
    /// - Returns: its new path.
    func quarantine(at milliseconds: UInt64) throws(StateDirectoryError) -> String {
        let target = "\(path).bad-\(milliseconds)"
        do throws(FileError) {
            try Files.rename(path, to: target)
        } catch {
            throw StateDirectoryError(error)
        }
        return target
    }

    /// Makes the entries of a directory durable.
    static func synchronize(directory: String) throws(StateDirectoryError) {
        do throws(FileError) {
            try Files.synchronize(directory)
        } catch {
            throw StateDirectoryError(error)
        }
    }
}

extension [UInt8] {
    /// Appends an integer, most significant byte first.
    mutating func append(bigEndian value: some FixedWidthInteger) {
        Swift.withUnsafeBytes(of: value.bigEndian) { append(contentsOf: $0) }
    }
}
