import Foundation
import Glibc
import SidecarConfiguration
import SystemCalls

extension HostView {
    /// This host, as /proc and its files show it.
    static func current() -> HostView {
        let identifiers = ((try? Files.names(in: "/proc")) ?? []).filter { Int($0) != nil }
        var host = HostView(programs: identifiers.compactMap(program)) { path in
            (try? Files.read(path, limit: 1 << 20)).map { String(decoding: $0, as: UTF8.self) }
        }
        (host.resolve, host.names) = (resolved, { (try? Files.names(in: $0)) ?? [] })
        host.name = host.read("/proc/sys/kernel/hostname")?.filter { !$0.isNewline } ?? host.name
        host.fullName = host.name.contains(".") ? host.name : canonicalName(of: host.name) ?? host.name
        host.environment = ProcessInfo.processInfo.environment
        return host
    }

    /// The absolute path of a file or a folder, without links; nil if there is none.
    @Sendable static func resolved(_ path: String) -> String? {
        guard let resolved = realpath(path, nil) else { return nil }
        defer { free(resolved) }
        return String(cString: resolved)
    }

    private static func canonicalName(of name: String) -> String? {
        var hints = addrinfo()
        hints.ai_flags = AI_CANONNAME
        var answer: UnsafeMutablePointer<addrinfo>?
        guard getaddrinfo(name, nil, &hints, &answer) == 0 else { return nil }
        defer { freeaddrinfo(answer) }
        return answer?.pointee.ai_canonname.map { String(cString: $0) }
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
        var program = Program(
            arguments: arguments.dropLast(), environment: environment, directory: "/proc/\(identifier)/cwd/")
        program.executable = resolved("/proc/\(identifier)/exe")
        return program
    }
}
