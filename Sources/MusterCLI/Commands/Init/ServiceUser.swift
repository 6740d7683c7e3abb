import Foundation
import Glibc
import SidecarConfiguration
import SystemCalls

/// The user that the service of the package runs as.
struct ServiceUser {
    static let name = "muster"

    /// Nil if this host has no such user yet.
    private let ids: (user: uid_t, group: gid_t)?

    init(named name: String = Self.name) {
        ids = getpwnam(name).map { ($0.pointee.pw_uid, $0.pointee.pw_gid) }
    }

    var exists: Bool { ids != nil }

    /// Makes the user own a file, if this process may.
    func own(_ path: String) { if let ids { _ = chown(path, ids.user, ids.group) } }

    /// Whether the permissions of a file let the user read it. The user's supplementary groups are ignored.
    func canRead(_ path: String) -> Bool { permits(S_IROTH, path) }

    /// The folders above a path that the user may not enter, the outermost first.
    func closedFolders(above path: String) -> [String] {
        let folders = sequence(first: Files.parent(of: path)) { $0.count > 1 ? Files.parent(of: $0) : nil }
        return folders.filter { Files.exists($0) && !permits(S_IXOTH, $0) }.reversed()
    }

    /// - Parameter right: its bit for other users.
    private func permits(_ right: mode_t, _ path: String) -> Bool {
        let target = HostView.resolved(path) ?? path
        guard let attributes = try? FileManager.default.attributesOfItem(atPath: target) else { return false }
        func number(_ key: FileAttributeKey) -> UInt32? { (attributes[key] as? NSNumber)?.uint32Value }
        let shift = number(.ownerAccountID) == ids?.user ? 6 : number(.groupOwnerAccountID) == ids?.group ? 3 : 0
        return (number(.posixPermissions) ?? 0) >> shift & right != 0
    }
}
