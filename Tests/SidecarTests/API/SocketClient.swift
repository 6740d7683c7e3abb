import Foundation
import Glibc

/// A minimal HTTP client for Unix sockets: one request per connection, with the response as text.
enum SocketClient {
    struct Failure: Error {}

    static func get(
        _ target: String, at path: String, headers: String = ""
    ) async throws -> (status: Int, head: String, body: String) {
        try await send("GET", target, body: "", headers: headers, at: path)
    }

    static func send(
        _ method: String, _ target: String, body: String, type: String? = nil, headers: String = "", at path: String
    ) async throws -> (status: Int, head: String, body: String) {
        let request =
            "\(method) \(target) HTTP/1.1\r\nhost: localhost\r\nconnection: close\r\n\(headers)"
            + (type.map { "content-type: \($0)\r\n" } ?? "") + "content-length: \(body.utf8.count)\r\n\r\n\(body)"
        return try await exchange(request) { connected(to: path) }
    }

    /// The same over TCP on loopback.
    static func get(
        _ target: String, port: Int, host: String = "localhost", headers: String = ""
    ) async throws -> (status: Int, head: String, body: String) {
        let request = "GET \(target) HTTP/1.1\r\nhost: \(host)\r\nconnection: close\r\n\(headers)\r\n"
        return try await exchange(request) { connected(to: port) }
    }

    /// The status of a request over TCP, even if its response never ends.
    static func status(_ method: String, _ target: String, port: Int, token: String?) async throws -> Int {
        let header = token.map { "authorization: Bearer \($0)\r\n" } ?? ""
        let request = "\(method) \(target) HTTP/1.1\r\nhost: localhost\r\n\(header)\r\n"
        return try await exchange(request, readsBody: false) { connected(to: port) }.status
    }

    /// Connects over TCP, sends nothing, and throws once the connection is closed.
    static func staySilent(port: Int) async throws { _ = try await exchange("") { connected(to: port) } }

    private static func exchange(
        _ request: String, readsBody: Bool = true, over connection: @escaping @Sendable () -> Int32?
    ) async throws -> (status: Int, head: String, body: String) {
        // This blocks, so it runs on a thread of its own.
        try await withCheckedThrowingContinuation { continuation in
            Thread.detachNewThread {
                continuation.resume(with: Result { try exchangeNow(request, readsBody: readsBody, over: connection()) })
            }
        }
    }

    private static func exchangeNow(
        _ request: String, readsBody: Bool, over connection: Int32?
    ) throws -> (status: Int, head: String, body: String) {
        guard let descriptor = connection else { throw Failure() }
        defer { close(descriptor) }
        var rest = Array(request.utf8)[...]
        while !rest.isEmpty {
            let count = rest.withUnsafeBytes { Glibc.send(descriptor, $0.baseAddress, $0.count, Int32(MSG_NOSIGNAL)) }
            // A response may come before a large body was read completely.
            guard count > 0 else { break }
            rest.removeFirst(count)
        }
        var bytes: [UInt8] = []
        var buffer = [UInt8](repeating: 0, count: 4096)
        while readsBody || !bytes.contains(Array("\r\n\r\n".utf8)) {
            let count = read(descriptor, &buffer, buffer.count)
            guard count > 0 else { break }
            bytes += buffer[..<count]
        }
        let text = String(decoding: bytes, as: UTF8.self)
        guard let split = text.range(of: "\r\n\r\n"), let status = Int(text.dropFirst(9).prefix(3)) else {
            throw Failure()
        }
        return (status, text[..<split.lowerBound].lowercased(), String(text[split.upperBound...]))
    }

    /// Binds a socket and closes it, as if a process was killed.
    static func leaveStaleSocket(at path: String) {
        let descriptor = socket(AF_UNIX, Int32(SOCK_STREAM.rawValue), 0)
        withAddress(path) { _ = bind(descriptor, $0, $1) }
        close(descriptor)
    }

    private static func connected(to path: String) -> Int32? {
        let descriptor = socket(AF_UNIX, Int32(SOCK_STREAM.rawValue), 0)
        var result: Int32 = -1
        withAddress(path) { result = connect(descriptor, $0, $1) }
        guard result == 0 else {
            close(descriptor)
            return nil
        }
        return descriptor
    }

    private static func connected(to port: Int) -> Int32? {
        let descriptor = socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0)
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = in_port_t(port).bigEndian
        address.sin_addr.s_addr = in_addr_t(0x7F00_0001).bigEndian
        let result = withUnsafePointer(to: &address) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                connect(descriptor, $0, socklen_t(MemoryLayout<sockaddr_in>.size))
            }
        }
        guard result == 0 else {
            close(descriptor)
            return nil
        }
        return descriptor
    }

    private static func withAddress(_ path: String, _ body: (UnsafePointer<sockaddr>, socklen_t) -> Void) {
        var address = sockaddr_un()
        address.sun_family = sa_family_t(AF_UNIX)
        withUnsafeMutableBytes(of: &address.sun_path) { $0.copyBytes(from: path.utf8) }
        withUnsafePointer(to: &address) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                body($0, socklen_t(MemoryLayout<sockaddr_un>.size))
            }
        }
    }
}
