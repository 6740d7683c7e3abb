import CDispatch
package import Glibc
import Synchronization
import SystemCalls

/// A UDP socket on 127.0.0.1, with a port that the system or the caller has chosen.
package final class LoopbackSocket: Sendable {
    package let descriptor: Int32
    package let port: UInt16

    /// - Parameter port: 0 lets the system choose.
    /// - Throws: ``LocalClusterError``.
    package init(port: UInt16 = 0) throws {
        let descriptor = socket(AF_INET, Int32(SOCK_DGRAM.rawValue) | Int32(SOCK_CLOEXEC.rawValue), 0)
        var address = LoopbackSocket.loopback(port)
        var length = socklen_t(MemoryLayout<sockaddr_in>.size)
        let code = withUnsafeMutablePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) { generic in
                bind(descriptor, generic, length) == 0 ? getsockname(descriptor, generic, &length) : -1
            }
        }
        guard code == 0 else {
            let reason = String(cString: strerror(errno))
            if descriptor >= 0 { close(descriptor) }
            throw LocalClusterError("no UDP socket on 127.0.0.1: \(reason)")
        }
        self.descriptor = descriptor
        self.port = UInt16(bigEndian: address.sin_port)
    }

    deinit { close(descriptor) }

    /// UDP ports on loopback that are free at this moment.
    ///
    /// They lie below the ports that the system gives to other sockets, and each call continues after the ports of the last one. So a port
    /// stays free until its agent starts, and while that agent restarts, even if several clusters run at once.
    package static func freePorts(_ count: Int) throws -> [UInt16] {
        var sockets: [LoopbackSocket] = []
        for _ in reservable where sockets.count < count {
            let turn = nextTurn.wrappingAdd(1, ordering: .relaxed).oldValue
            let port = reservable.lowerBound + UInt16(turn % reservable.count)
            if let socket = try? LoopbackSocket(port: port) { sockets.append(socket) }
        }
        while sockets.count < count { sockets.append(try LoopbackSocket()) }
        return sockets.map(\.port)
    }

    private static let nextTurn = Atomic(Int.random(in: 0..<65_536))

    /// The ports from 10,000 up to the first one that the system chooses by itself. Empty if it chooses all of these.
    private static let reservable: Range<UInt16> = {
        let text = (try? Files.read("/proc/sys/net/ipv4/ip_local_port_range", limit: 64)) ?? []
        let first = UInt16(String(decoding: text, as: UTF8.self).prefix(while: \.isNumber)) ?? 0
        return 10_000..<max(10_000, first)
    }()

    /// An address on 127.0.0.1 for system calls.
    package static func loopback(_ port: UInt16) -> sockaddr_in {
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = port.bigEndian
        address.sin_addr.s_addr = UInt32(0x7F00_0001).bigEndian
        return address
    }
}
