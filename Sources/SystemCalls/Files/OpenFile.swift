package import Glibc

/// An open file descriptor, which is closed with this value.
package struct OpenFile: ~Copyable {
    package let descriptor: Int32
    package let path: String

    /// Opens a file; new ones get mode 0640.
    package init(_ path: String, flags: Int32, mode: mode_t = 0o640) throws(FileError) {
        let (opened, code) = SystemError.retrying { open(path, flags | O_CLOEXEC, mode) }
        guard opened >= 0 else { throw FileError("open", path, code: code) }
        descriptor = opened
        self.path = path
    }

    /// A second descriptor for an open one, such as standard input.
    package init(duplicating original: Int32, name: String) throws(FileError) {
        let opened = fcntl(original, F_DUPFD_CLOEXEC, 0)
        guard opened >= 0 else { throw FileError("open", name) }
        descriptor = opened
        path = name
    }

    deinit { close(descriptor) }

    /// The file's size in bytes.
    package borrowing func size() throws(FileError) -> UInt64 {
        guard let status = FileStatus(of: descriptor) else { throw FileError("examine", path) }
        return status.size
    }

    /// Reads up to `count` bytes from an offset; fewer only at the end of the file.
    package borrowing func read(_ count: Int, at offset: UInt64) throws(FileError) -> [UInt8] {
        var done = 0
        var code: Int32 = 0
        let bytes = [UInt8](unsafeUninitializedCapacity: count) { buffer, initialized in
            while done < count {
                let size: Int
                (size, code) = SystemError.retrying {
                    pread(descriptor, buffer.baseAddress! + done, count - done, off_t(offset) + off_t(done))
                }
                if size <= 0 { break }
                done += size
            }
            initialized = done
        }
        guard code == 0 else { throw FileError("read", path, code: code) }
        return bytes
    }

    /// Reads from the present position to the end of the file; nil if that is more than `limit` bytes.
    package borrowing func readToEnd(limit: Int) throws(FileError) -> [UInt8]? {
        var bytes: [UInt8] = []
        var buffer = [UInt8](repeating: 0, count: 16 << 10)
        while bytes.count <= limit {
            let (count, code) = SystemError.retrying { Glibc.read(descriptor, &buffer, buffer.count) }
            guard count >= 0 else { throw FileError("read", path, code: code) }
            if count == 0 { return bytes }
            bytes += buffer[..<count]
        }
        return nil
    }

    /// Writes bytes at an offset.
    package borrowing func write(_ bytes: [UInt8], at offset: UInt64) throws(FileError) {
        var done = 0
        while done < bytes.count {
            let (size, code) = bytes.withUnsafeBytes { buffer in
                SystemError.retrying {
                    pwrite(descriptor, buffer.baseAddress! + done, buffer.count - done, off_t(offset) + off_t(done))
                }
            }
            guard size > 0 else { throw FileError("write", path, code: size == 0 ? EIO : code) }
            done += size
        }
    }

    /// Makes the written bytes durable.
    package borrowing func synchronize() throws(FileError) {
        // Some file systems cannot synchronize directories.
        let (result, code) = SystemError.retrying { fsync(descriptor) }
        guard result == 0 || code == EINVAL else { throw FileError("synchronize", path, code: code) }
    }
}
