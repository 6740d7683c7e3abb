package import Glibc

/// Operations on whole files that either succeed completely or change nothing.
package enum Files {
    /// Reads a file, or a pipe until its end. Throws `EFBIG` if there are more than `limit` bytes.
    package static func read(_ path: String, limit: UInt64 = 16 << 20) throws(FileError) -> [UInt8] {
        try read(OpenFile(path, flags: O_RDONLY), limit: limit)
    }

    /// The same for an open file, from its present position.
    package static func read(_ file: borrowing OpenFile, limit: UInt64) throws(FileError) -> [UInt8] {
        // A pipe has no size. Nothing is read from a file that is too large.
        guard try file.size() <= limit, let bytes = try file.readToEnd(limit: Int(clamping: limit)) else {
            throw FileError("read", file.path, code: EFBIG)
        }
        return bytes
    }

    /// Replaces a file. After a crash at any point it has either the old content or the new, complete. A temporary file
    /// is written, made durable and renamed; then the directory is made durable. If that fails, the old file is intact.
    ///
    /// - Parameter isDurable: false if the content may be lost in a power failure; then nothing waits for the disk.
    package static func replace(
        _ path: String, with bytes: [UInt8], mode: mode_t = 0o640, isDurable: Bool = true
    ) throws(FileError) {
        let temporary = path + ".new"
        do throws(FileError) {
            let file = try OpenFile(temporary, flags: O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW, mode: mode)
            try file.write(bytes, at: 0)
            if isDurable { try file.synchronize() }
        } catch {
            // On a full disk it would take the last free space.
            unlink(temporary)
            throw error
        }
        try rename(temporary, to: path, isDurable: isDurable)
    }

    /// Renames a file and makes the change durable.
    package static func rename(_ path: String, to target: String, isDurable: Bool = true) throws(FileError) {
        guard Glibc.rename(path, target) == 0 else { throw FileError("rename", path) }
        if isDurable { try synchronize(parent(of: target)) }
    }

    /// Makes a directory's list of files durable.
    package static func synchronize(_ directory: String) throws(FileError) {
        try OpenFile(directory, flags: O_RDONLY | O_DIRECTORY).synchronize()
    }

    /// Creates a directory, with missing parent directories, and makes them durable: if a directory is lost in a crash,
    /// its files are lost, too.
    ///
    /// - Parameters:
    ///   - isForGroup: whether the group may enter the new directories, whatever the process's umask is.
    ///   - synchronize: called with the parent of each new directory.
    package static func createDirectory(
        _ path: String, isForGroup: Bool = false,
        synchronize: (String) throws(FileError) -> Void = Files.synchronize
    ) throws(FileError) {
        let parent = parent(of: path)
        var result = mkdir(path, 0o750)
        if result != 0, errno == ENOENT, parent != path {
            try createDirectory(parent, isForGroup: isForGroup, synchronize: synchronize)
            result = mkdir(path, 0o750)
        }
        guard result == 0 else {
            if errno != EEXIST { throw FileError("create directory", path) }
            guard isDirectory(path) else { throw FileError("create directory", path, code: ENOTDIR) }
            return
        }
        if isForGroup, chmod(path, 0o750) != 0 { throw FileError("restrict", path) }
        do throws(FileError) {
            try synchronize(parent)
        } catch  where error.code == EACCES {
            // A user who may create a directory there is not always allowed to open the parent.
        }
    }

    /// Removes a file or an empty directory. Succeeds if there is none.
    package static func remove(_ path: String) throws(FileError) {
        guard Glibc.remove(path) != 0, errno != ENOENT else { return }
        throw FileError("remove", path)
    }

    /// Removes a directory with all files and directories in it.
    package static func removeDirectory(_ path: String) throws(FileError) {
        guard isDirectory(path) else { return try remove(path) }
        for name in try names(in: path) {
            let child = path + "/" + name
            if isDirectory(child) { try removeDirectory(child) } else { try remove(child) }
        }
        try remove(path)
    }

    /// The names in a directory, sorted, without `.` and `..`. Empty if it does not exist.
    package static func names(in path: String) throws(FileError) -> [String] {
        guard let directory = opendir(path) else {
            if errno == ENOENT || errno == ENOTDIR { return [] }
            throw FileError("list", path)
        }
        defer { closedir(directory) }
        var names: [String] = []
        while let entry = readdir(directory) {
            let name = withUnsafePointer(to: &entry.pointee.d_name) { pointer in
                pointer.withMemoryRebound(to: CChar.self, capacity: 256) { String(cString: $0) }
            }
            if name != ".", name != ".." { names.append(name) }
        }
        return names.sorted()
    }

    /// Whether a path is a directory itself, not a link to one.
    package static func isDirectory(_ path: String) -> Bool {
        FileStatus(of: path, followingLinks: false)?.kind == .directory
    }

    /// Whether there is a file or directory at a path.
    package static func exists(_ path: String) -> Bool { access(path, F_OK) == 0 }

    /// The size of a file; nil if it does not exist.
    package static func size(_ path: String) -> UInt64? {
        guard let status = FileStatus(of: path), status.kind == .file else { return nil }
        return status.size
    }

    /// The directory that a path is in.
    package static func parent(of path: String) -> String {
        guard let slash = path.lastIndex(of: "/") else { return "." }
        return slash == path.startIndex ? "/" : String(path[..<slash])
    }
}
