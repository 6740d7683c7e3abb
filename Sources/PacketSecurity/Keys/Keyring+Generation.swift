import CSodium
import Glibc
import MusterText
import SystemCalls

extension Keyring {
    /// Makes a new key, and a keyring file with it as the primary. Only its owner can read the file.
    ///
    /// The file is written under a temporary name in the same directory, made durable and then renamed. So a reader
    /// sees the complete file or none, even after a power failure. Two processes that generate a key at the same time
    /// cannot overwrite each other's file.
    ///
    /// - Parameters:
    ///   - path: the file to make. Its directory must exist.
    ///   - replacing: whether to replace an existing file. Its keys are lost then.
    /// - Returns: the keyring in the file.
    /// - Throws: ``KeyringError`` with `exists` or `cannotWrite`.
    @discardableResult
    package static func generate(at path: String, replacing: Bool = false) throws(KeyringError) -> Keyring {
        let ring = Keyring(primary: .random())
        do {
            try ring.write(to: path, replacing: replacing)
        } catch {
            throw KeyringError(path: path, problem: error)
        }
        return ring
    }

    /// Writes the ring as described at ``generate(at:replacing:)``.
    package func write(
        to path: String, replacing: Bool, listedAs field: StaticString = "keys"
    ) throws(KeyringError.Problem) {
        guard !path.utf8.contains(0) else { throw .cannotWrite(errno: ENOENT) }
        // This check avoids useless work. The check that counts comes when the file gets its name.
        if !replacing, access(path, F_OK) == 0 { throw .exists }
        let temporary = path + ".new-" + Hexadecimal.text(UInt64(randombytes_random()), digits: 8)
        let flags = O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC | O_NOFOLLOW
        let (descriptor, code) = SystemError.retrying { open(temporary, flags, 0o600) }
        guard descriptor >= 0 else { throw .cannotWrite(errno: code) }
        do {
            try fill(FileDescriptor(rawValue: descriptor), listedAs: field)
            try Keyring.publish(temporary, as: path, replacing: replacing)
        } catch {
            unlink(temporary)
            throw error
        }
        try Keyring.synchronizeDirectory(of: path)
    }

    /// Writes the keyring to an open file.
    func fill(
        _ file: consuming FileDescriptor, listedAs field: StaticString = "keys"
    ) throws(KeyringError.Problem) {
        let text = SecretBuffer(capacity: Keyring.maximumFileSize)
        var count = 0
        append("{\"v\":1,\"", to: text, at: &count)
        append(field, to: text, at: &count)
        append("\":[", to: text, at: &count)
        for (index, key) in keys.enumerated() {
            append(index == 0 ? "{\"key\":\"" : ",{\"key\":\"", to: text, at: &count)
            key.withUnsafeBytes { bytes in
                let rest = UnsafeMutableRawBufferPointer(rebasing: text.bytes[count...])
                _ = sodium_bin2base64(
                    rest.baseAddress!.assumingMemoryBound(to: CChar.self), rest.count, bytes.octets, bytes.count,
                    sodium_base64_VARIANT_ORIGINAL)
            }
            count += 44
            append("\",\"state\":\"", to: text, at: &count)
            append(index == primaryIndex ? "primary\"}" : "accept\"}", to: text, at: &count)
        }
        append("]}\n", to: text, at: &count)

        // Corrects the effects of the umask and of default access lists.
        guard fchmod(file.rawValue, 0o600) == 0 else { throw .cannotWrite(errno: errno) }
        let descriptor = file.rawValue
        var written = 0
        while written < count {
            let rest = UnsafeRawBufferPointer(rebasing: text.bytes[written..<count])
            let (sent, code) = SystemError.retrying { Glibc.write(descriptor, rest.baseAddress, rest.count) }
            guard sent > 0 else { throw .cannotWrite(errno: code) }
            written += sent
        }
        guard ftruncate(descriptor, off_t(count)) == 0 else { throw .cannotWrite(errno: errno) }
        let (synced, code) = SystemError.retrying { fsync(descriptor) }
        guard synced == 0 else { throw .cannotWrite(errno: code) }
    }

    private func append(_ literal: StaticString, to text: borrowing SecretBuffer, at count: inout Int) {
        literal.withUTF8Buffer { source in
            UnsafeMutableRawBufferPointer(rebasing: text.bytes[count...]).copyMemory(
                from: UnsafeRawBufferPointer(source))
        }
        count += literal.utf8CodeUnitCount
    }

    /// Gives the finished file its name. Unlike a rename, a hard link fails if the name exists.
    private static func publish(
        _ temporary: String, as path: String, replacing: Bool
    ) throws(KeyringError.Problem) {
        if !replacing {
            if link(temporary, path) == 0 {
                unlink(temporary)
                return
            }
            let code = errno
            if code == EEXIST { throw .exists }
            // Some file systems have no hard links. There the check and the rename are two steps.
            guard code == EPERM || code == ENOTSUP || code == EOPNOTSUPP || code == ENOSYS else {
                throw .cannotWrite(errno: code)
            }
            if access(path, F_OK) == 0 { throw .exists }
        }
        guard rename(temporary, path) == 0 else { throw .cannotWrite(errno: errno) }
    }

    private static func synchronizeDirectory(of path: String) throws(KeyringError.Problem) {
        let directory: String
        if let slash = path.utf8.lastIndex(of: UInt8(ascii: "/")) {
            directory = String(path[...slash])
        } else {
            directory = "."
        }
        let (descriptor, code) = SystemError.retrying { open(directory, O_RDONLY | O_CLOEXEC | O_DIRECTORY) }
        guard descriptor >= 0 else { throw .cannotWrite(errno: code) }
        let file = FileDescriptor(rawValue: descriptor)
        let number = file.rawValue
        let (synced, failure) = SystemError.retrying { fsync(number) }
        // Some file systems cannot synchronise directories. The file's own contents are on disk by now.
        guard synced == 0 || failure == EINVAL else { throw .cannotWrite(errno: failure) }
    }
}
