import Glibc

/// Ends a child with all its descendants, if they have no process group of their own.
package enum ProcessTree {
    /// Sends SIGTERM, and after a second SIGKILL to those that are left. Reaps the child.
    package static func end(_ child: Int32) {
        var tree = suspend([child])
        for signal in [SIGTERM, SIGCONT] {
            for process in tree { kill(process, signal) }
        }
        for _ in 0..<20 where !tree.isEmpty {
            usleep(50_000)
            tree.removeAll { parent(of: $0) == nil }
        }
        for process in suspend(tree) { kill(process, SIGKILL) }
        _ = Children.reap(child)
    }

    /// Returns processes and their descendants. Each is suspended first, so that it starts no further one.
    private static func suspend(_ roots: [Int32]) -> [Int32] {
        var tree: [Int32] = []
        var generation = roots
        while !generation.isEmpty {
            for process in generation { kill(process, SIGSTOP) }
            tree += generation
            generation = Children.running().filter { process in
                guard !tree.contains(process), let parent = parent(of: process) else { return false }
                return tree.contains(parent)
            }
        }
        return tree
    }

    /// Nil if the process has ended.
    private static func parent(of process: Int32) -> Int32? {
        let file = open("/proc/\(process)/stat", O_RDONLY | O_CLOEXEC)
        guard file >= 0 else { return nil }
        defer { close(file) }
        var bytes = [UInt8](repeating: 0, count: 256)
        // The line is "number (name) state parent …", and the name may contain anything.
        guard read(file, &bytes, 256) > 0, let end = bytes.lastIndex(of: UInt8(ascii: ")")) else { return nil }
        let fields = String(decoding: bytes[end...], as: UTF8.self).split(separator: " ")
        guard fields.count > 2, fields[1] != "Z" else { return nil }
        return Int32(fields[2])
    }
}
