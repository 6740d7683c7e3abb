import SidecarConfiguration
import SystemCalls

extension HostView {
    /// This host, as /proc and its files show it.
    static func current() -> HostView {
        let identifiers = ((try? Files.names(in: "/proc")) ?? []).filter { Int($0) != nil }
        return HostView(programs: identifiers.compactMap(program)) { path in
            (try? Files.read(path, limit: 1 << 20)).map { String(decoding: $0, as: UTF8.self) }
        }
    }

    private static func program(_ identifier: String) -> Program? {
        func texts(_ file: String) -> [String] {
            let bytes = (try? Files.read("/proc/\(identifier)/\(file)", limit: 4 << 20)) ?? []
            return bytes.split(separator: 0, omittingEmptySubsequences: false).map {
                String(decoding: $0, as: UTF8.self)
            }
        }
        let arguments = texts("cmdline")
        // Kernel threads have no arguments.
        guard arguments.count > 1 else { return nil }
        var environment: [String: String] = [:]
        for text in texts("environ") {
            guard let equals = text.firstIndex(of: "=") else { continue }
            environment[String(text[..<equals])] = String(text[text.index(after: equals)...])
        }
        return Program(
            arguments: arguments.dropLast(), environment: environment, directory: "/proc/\(identifier)/cwd/")
    }
}
