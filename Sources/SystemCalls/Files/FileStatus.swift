// `stat` belongs to the C module that includes its header first, which is that of Dispatch.
import CDispatch
import Glibc

/// The type, size and permissions of a file.
package struct FileStatus: Hashable, Sendable {
    /// What kind of file it is.
    package enum Kind: Hashable, Sendable {
        case file
        case directory
        case socket
        case other
    }

    /// Values that change when the file is replaced or written.
    package struct Stamp: Hashable, Sendable {
        var inode: UInt64
        var size: UInt64
        var seconds: Int
        var nanoseconds: Int
    }

    package var kind: Kind
    /// Whether the group may execute the file or, if it is a directory, enter it.
    package var isForGroup: Bool
    /// Whether all users may read the file.
    package var isForEverybody: Bool
    package var size: UInt64
    package var stamp: Stamp
    private let owner: UInt32
    private let group: UInt32
    private let permissions: UInt32

    /// The status of the file at a path, or of the file that a link there points to; nil if there is none.
    package init?(of path: String, followingLinks: Bool = true) {
        var status = stat()
        guard (followingLinks ? stat(path, &status) : lstat(path, &status)) == 0 else { return nil }
        self.init(status)
    }

    /// The status of an open file.
    package init?(of descriptor: Int32) {
        var status = stat()
        guard fstat(descriptor, &status) == 0 else { return nil }
        self.init(status)
    }

    /// Whether the file belongs to this process's user, and no other user has any access.
    package var isPrivate: Bool { owner == geteuid() && permissions & 0o077 == 0 }

    private init(_ status: stat) {
        kind =
            switch status.st_mode & S_IFMT {
            case S_IFREG: .file
            case S_IFDIR: .directory
            case S_IFSOCK: .socket
            default: .other
            }
        isForGroup = status.st_mode & S_IXGRP != 0
        isForEverybody = status.st_mode & S_IROTH != 0
        (owner, group, permissions) = (status.st_uid, status.st_gid, status.st_mode & 0o777)
        size = UInt64(max(0, status.st_size))
        // The field is read as two words, because its members belong to different modules in optimised and in debug
        // builds.
        let (seconds, nanoseconds) = withUnsafeBytes(of: status.st_mtim) {
            ($0.load(as: Int.self), $0.load(fromByteOffset: MemoryLayout<Int>.stride, as: Int.self))
        }
        stamp = Stamp(inode: UInt64(status.st_ino), size: size, seconds: seconds, nanoseconds: nanoseconds)
    }
}
