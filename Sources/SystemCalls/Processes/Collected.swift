import Glibc

/// Bytes from a pipe, up to a limit.
package struct Collected {
    let limit: Int
    /// Whether more bytes than the limit are an error. If not, they are dropped.
    let isBounded: Bool
    package private(set) var bytes: [UInt8] = []
    package private(set) var isExceeded = false

    package init(limit: Int, isBounded: Bool) {
        self.limit = limit
        self.isBounded = isBounded
    }

    /// Reads the available bytes without waiting, in at most 64 pieces. So the call ends even if the program never
    /// stops printing.
    package mutating func drain(_ descriptor: Int32) {
        var buffer = [UInt8](repeating: 0, count: 16 << 10)
        for _ in 0..<64 where !isExceeded {
            let count = read(descriptor, &buffer, buffer.count)
            if count < 0, errno == EINTR { continue }
            guard count > 0 else { return }
            let room = limit - bytes.count
            bytes += buffer[..<min(count, room)]
            if isBounded, count > room { isExceeded = true }
        }
    }

    /// The index of the first line feed from `start` on.
    package func lineEnd(from start: Int) -> Int? {
        bytes.withUnsafeBytes { bytes in
            guard start < bytes.count, let base = bytes.baseAddress else { return nil }
            return memchr(base + start, Int32(UInt8(ascii: "\n")), bytes.count - start).map {
                UnsafeRawPointer($0) - base
            }
        }
    }
}
