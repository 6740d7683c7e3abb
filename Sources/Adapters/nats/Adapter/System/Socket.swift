import Glibc
import SystemCalls

/// A TCP connection, which can be encrypted later. No call waits beyond its deadline.
final class Socket: Transport {
    /// The result of one attempt to read, write or shake hands.
    enum Progress {
        /// This many bytes were transferred.
        case done(Int)
        /// Try again after this event of `poll(2)`.
        case wait(Int32)
    }

    let descriptor: Int32
    private let address: SocketAddress
    private let host: any Host
    private var session: TLSSession?
    private(set) var isLocal = false

    init(to address: SocketAddress, host: any Host, until deadline: Duration) throws(Failure) {
        let descriptor = socket(
            address.family, Int32(SOCK_STREAM.rawValue | SOCK_NONBLOCK.rawValue | SOCK_CLOEXEC.rawValue), 0)
        guard descriptor >= 0 else { throw Self.connectFailure(errno) }
        self.descriptor = descriptor
        self.address = address
        self.host = host
        var code = address.withPointer { connect(descriptor, $0, $1) == 0 ? 0 : errno }
        if code == EINPROGRESS {
            var length = socklen_t(MemoryLayout<Int32>.size)
            code = ETIMEDOUT
            if wait(for: POLLOUT, until: deadline) { getsockopt(descriptor, SOL_SOCKET, SO_ERROR, &code, &length) }
        }
        guard code == 0 else { throw Self.connectFailure(code) }
        var isOn: Int32 = 1
        setsockopt(descriptor, Int32(IPPROTO_TCP), TCP_NODELAY, &isOn, socklen_t(MemoryLayout<Int32>.size))
        let own = SocketAddress { getsockname(descriptor, $0, &$1) }
        isLocal = address.host == own.host || address.host.isLoopbackAddress
    }

    deinit { close(descriptor) }

    private static func connectFailure(_ code: Int32) -> Failure {
        Failure("cannot connect: \(SystemError.message(for: code))")
    }

    /// Whether nothing listens at its address any more. A process that is killed may close its listener after its connections.
    var isServerGone: Bool {
        for _ in 0..<3 {
            do throws(Failure) {
                _ = try Socket(to: address, host: host, until: host.now + .milliseconds(100))
            } catch {
                if error == Self.connectFailure(ECONNREFUSED) { return true }
            }
            host.sleep(for: .milliseconds(10))
        }
        return false
    }

    func encrypt(_ settings: TLSSettings, until deadline: Duration) throws(Failure) {
        let session = try TLSSession(settings, on: descriptor)
        while case .wait(let event) = try session.shakeHands() {
            guard wait(for: event, until: deadline) else { throw Failure("the TLS handshake timed out") }
        }
        self.session = session
    }

    func send(_ bytes: [UInt8], until deadline: Duration) throws(Failure) {
        var rest = bytes[...]
        while !rest.isEmpty {
            switch try write(rest) {
            case .done(let count): rest = rest.dropFirst(count)
            case .wait(let event):
                guard wait(for: event, until: deadline) else { throw Failure("timed out writing to the server") }
            }
        }
    }

    func receive(until deadline: Duration) throws(Failure) -> [UInt8]? {
        var bytes = [UInt8](repeating: 0, count: 64 << 10)
        while true {
            switch try read(into: &bytes) {
            case .done(0): throw Failure("the server closed the connection")
            case .done(let count):
                bytes.removeLast(bytes.count - count)
                return bytes
            case .wait(let event):
                guard wait(for: event, until: deadline) else { return nil }
            }
        }
    }

    private func write(_ bytes: ArraySlice<UInt8>) throws(Failure) -> Progress {
        if let session { return try session.write(bytes) }
        let count = bytes.withUnsafeBytes { Glibc.send(descriptor, $0.baseAddress, $0.count, Int32(MSG_NOSIGNAL)) }
        return try progress(count, awaiting: POLLOUT)
    }

    private func read(into bytes: inout [UInt8]) throws(Failure) -> Progress {
        if let session { return try session.read(into: &bytes) }
        return try progress(recv(descriptor, &bytes, bytes.count, 0), awaiting: POLLIN)
    }

    private func progress(_ count: Int, awaiting event: Int32) throws(Failure) -> Progress {
        if count >= 0 { return .done(count) }
        let code = errno
        if code == EAGAIN || code == EINTR { return .wait(event) }
        throw Failure("lost the connection to the server: \(SystemError.message(for: code))")
    }

    /// Returns false if the deadline passes first.
    private func wait(for event: Int32, until deadline: Duration) -> Bool {
        var entry = pollfd(fd: descriptor, events: Int16(event), revents: 0)
        while host.now < deadline {
            if poll(&entry, 1, (deadline - host.now).pollTimeout) > 0 { return true }
        }
        return false
    }
}
