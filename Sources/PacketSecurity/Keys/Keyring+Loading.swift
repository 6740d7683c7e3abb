import Glibc
import SystemCalls

extension Keyring {
    /// The largest keyring file, in bytes. Four keys take less than 400.
    package static let maximumFileSize = 4096

    /// Reads a keyring file.
    ///
    /// ```json
    /// {"v":1,"keys":[{"key":"<32 bytes in Base64>","state":"primary"},{"key":"…","state":"accept"}]}
    /// ```
    ///
    /// The checks apply to the opened file and not to its name, so that replacing the file in between has no effect. A
    /// symbolic link is followed, because Kubernetes mounts secrets that way. These are refused:
    ///
    /// - any permission for users other than the owner and the group, and any group permission except reading
    /// - a group that can read it and that this process does not belong to
    /// - anything but a regular file
    /// - more than ``maximumFileSize`` bytes
    ///
    /// It does not wait for the writer of a FIFO. A pipe that was open when the program began, such as `<(…)` in a
    /// shell, is read to its end: other processes cannot open it by name.
    ///
    /// The text is read and parsed in memory that is wiped afterwards.
    ///
    /// - Throws: ``KeyringError``. If you reload a keyring, keep the old one in that case.
    package init(contentsOf path: String) throws(KeyringError) {
        try self.init(contentsOf: path, listedAs: "keys")
    }

    /// Reads a file in the format of a keyring whose list of keys has another name.
    init(contentsOf path: String, listedAs field: StaticString) throws(KeyringError) {
        // One byte more than allowed shows whether the file is too large.
        let buffer = SecretBuffer(capacity: Keyring.maximumFileSize + 1)
        let count: Int
        do {
            if let pipe = Keyring.openPipe(path) {
                count = try Keyring.read(FileDescriptor(rawValue: pipe), into: buffer.bytes)
            } else {
                let file = try Keyring.open(path)
                try Keyring.checkPermissions(of: file)
                count = try Keyring.read(file, into: buffer.bytes)
            }
        } catch {
            throw KeyringError(path: path, problem: error)
        }
        try self.init(
            parsing: UnsafeRawBufferPointer(rebasing: buffer.bytes.prefix(count)), path: path, listedAs: field)
    }

    /// Reads the text of a keyring file.
    ///
    /// - Parameters:
    ///   - text: the contents of the file.
    ///   - path: the name of the file in errors.
    ///   - field: the name of the list of keys.
    package init(
        parsing text: UnsafeRawBufferPointer, path: String, listedAs field: StaticString = "keys"
    ) throws(KeyringError) {
        let encoding = KeyringEncoding(text)
        let buffer = SecretBuffer(capacity: max(1, text.count))
        let plain = encoding.decode(text, into: buffer.bytes)
        guard plain.contains(where: { !$0.isWhitespace }) else {
            let isKeyring = field.description == "keys"
            throw KeyringError(
                path: path, position: .init(line: 1, byte: 0),
                problem: .expected(
                    isKeyring
                        ? "a keyring, but the file is empty; 'muster keys generate' makes one"
                        : "a key, but the file is empty"))
        }
        var parser = KeyringParser(plain, listedAs: field)
        do {
            self = try parser.parse()
        } catch {
            let position = KeyringError.Position(
                line: parser.line, byte: min(text.count, encoding.offset(of: parser.offset)))
            throw KeyringError(path: path, position: position, problem: error)
        }
    }

    /// Whether a path names a pipe that was open when the program began. Its contents can be read only once.
    package static func isPipe(_ path: String) -> Bool {
        guard let pipe = openPipe(path) else { return false }
        close(pipe)
        return true
    }

    private static func open(_ path: String) throws(KeyringError.Problem) -> FileDescriptor {
        guard !path.utf8.contains(0) else { throw .cannotOpen(errno: ENOENT) }
        let flags = O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOCTTY
        let (descriptor, code) = SystemError.retrying { Glibc.open(path, flags) }
        guard descriptor >= 0 else { throw .cannotOpen(errno: code) }
        return FileDescriptor(rawValue: descriptor)
    }

    /// Another descriptor of the pipe that a path such as `/dev/fd/63` names; nil if it names none.
    ///
    /// The pipe is not opened by its path, because an undumpable process cannot do that.
    private static func openPipe(_ path: String) -> Int32? {
        let name = path == "/dev/stdin" ? "0" : path.hasPrefix("/dev/fd/") ? path.dropFirst(8) : ""
        var status = stat()
        guard let number = Int32(name), fstat(number, &status) == 0, status.st_mode & S_IFMT == S_IFIFO else {
            return nil
        }
        let copy = fcntl(number, F_DUPFD_CLOEXEC, 0)
        return copy >= 0 ? copy : nil
    }

    private static func checkPermissions(of file: borrowing FileDescriptor) throws(KeyringError.Problem) {
        var status = stat()
        guard fstat(file.rawValue, &status) == 0 else { throw .cannotRead(errno: errno) }
        guard status.st_mode & S_IFMT == S_IFREG else { throw .notRegularFile }
        let mode = UInt32(status.st_mode) & 0o777
        // The group may read the file if this process belongs to the group.
        guard mode & 0o037 == 0 else { throw .permissions(mode: mode) }
        guard mode & 0o040 == 0 || isMember(of: status.st_gid) else { throw .foreignGroup(group: status.st_gid) }
    }

    private static func isMember(of group: gid_t) -> Bool {
        guard group != getegid() else { return true }
        let count = getgroups(0, nil)
        guard count > 0 else { return false }
        return withUnsafeTemporaryAllocation(of: gid_t.self, capacity: Int(count)) { groups in
            let found = getgroups(count, groups.baseAddress)
            return found > 0 && groups.prefix(Int(found)).contains(group)
        }
    }

    private static func read(
        _ file: borrowing FileDescriptor, into buffer: UnsafeMutableRawBufferPointer
    ) throws(KeyringError.Problem) -> Int {
        let descriptor = file.rawValue
        var count = 0
        while count < buffer.count {
            let rest = UnsafeMutableRawBufferPointer(rebasing: buffer[count...])
            let (received, code) = SystemError.retrying { Glibc.read(descriptor, rest.baseAddress, rest.count) }
            guard received >= 0 else { throw .cannotRead(errno: code) }
            guard received > 0 else { return count }
            count += received
        }
        throw .tooLarge
    }
}
