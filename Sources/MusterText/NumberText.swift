/// Formats numbers, the same way on every platform and in every locale.
package enum NumberText {
    /// A size as settings and scenarios have it, in the largest unit that leaves a whole number: `512KiB`, `20MB`.
    package static func exact(bytes count: UInt64) -> String {
        let units: [(String, UInt64)] = [
            ("TiB", 1 << 40), ("TB", 1_000_000_000_000), ("GiB", 1 << 30), ("GB", 1_000_000_000), ("MiB", 1 << 20),
            ("MB", 1_000_000), ("KiB", 1 << 10), ("kB", 1_000),
        ]
        let (name, size) = units.first { count > 0 && count.isMultiple(of: $0.1) } ?? ("B", 1)
        return "\(count / size)\(name)"
    }
}
