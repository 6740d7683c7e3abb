import Glibc
import SystemCalls

/// The host that the adapter runs on.
package final class SystemHost: Host {
    private let start = ContinuousClock.now

    package init() {}

    package var now: Duration { ContinuousClock.now - start }

    package func sleep(for duration: Duration) { poll(nil, 0, duration.pollTimeout) }

    package func uniqueWord() -> String { String(UInt64.random(in: 0...UInt64.max), radix: 16) }

    package func read(_ path: String) throws(Failure) -> [UInt8] {
        do {
            return try Files.read(path)
        } catch {
            throw Failure(error.description)
        }
    }

    package func disk(of directory: String) -> Room? {
        guard directory.hasPrefix("/") else { return nil }
        var (path, status) = (directory, statvfs())
        // The server's directories are usually closed to the agent's user. Then a parent is asked.
        while statvfs(path, &status) != 0 {
            guard errno == EACCES, path != "/", !isMountPoint(path) else { return nil }
            path = Files.parent(of: path)
        }
        // systemd hides directories behind an empty file system that is read-only.
        guard status.f_blocks > 0, path == directory || status.f_flag & UInt(ST_RDONLY) == 0 else { return nil }
        let block = UInt64(status.f_frsize)
        return Room(capacity: UInt64(status.f_blocks) &* block, free: UInt64(status.f_bavail) &* block)
    }

    private func isMountPoint(_ path: String) -> Bool {
        let table = String(decoding: (try? Files.read("/proc/self/mounts")) ?? [], as: UTF8.self)
        return table.split(separator: "\n").contains { $0.split(separator: " ").dropFirst().first == path[...] }
    }

    package func addresses(of name: String) -> [String] {
        ((try? SocketAddress.all(of: name, port: 0)) ?? []).map(\.host)
    }

    package func connect(to name: String, port: UInt16, until deadline: Duration) throws(Failure) -> any Transport {
        var failure = Failure("the server's name has no address")
        let addresses = try SocketAddress.all(of: name, port: port)
        for (index, address) in addresses.enumerated() {
            do {
                // An address that does not answer leaves time for the others.
                return try Socket(to: address, host: self, until: now + (deadline - now) / (addresses.count - index))
            } catch {
                failure = error
            }
        }
        throw failure
    }
}

extension Duration {
    /// The duration for `poll(2)`: milliseconds, rounded up, and not negative.
    var pollTimeout: Int32 { Int32(clamping: Int64((Swift.max(self, .zero) / .milliseconds(1)).rounded(.up))) }
}
