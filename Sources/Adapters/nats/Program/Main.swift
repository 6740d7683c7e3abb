import Glibc
import NATSAdapter

/// The adapter for NATS, which is installed as `lib/muster/nats`. Its argument is the file of users. Without one, it
/// logs in with the address in `NATS_URL`.
@main
enum Main {
    /// The descriptor on which the agent learns that the server has stopped.
    private static let downPipe: Int32 = 5

    static func main() {
        // If a wrapper has closed it, a socket could get its number.
        let hasDownPipe = getenv("MUSTER_DOWN_PIPE") != nil && fcntl(downPipe, F_GETFD) >= 0
        // A server that has closed its connection must not kill the process.
        signal(SIGPIPE, SIG_IGN)
        let address = getenv("NATS_URL").map { Array(String(cString: $0).utf8) }
        guard CommandLine.arguments.count >= 2 || address != nil else {
            end(
                "usage: nats FILE, where FILE has the users to log in as; it reads one JSON request per line", status: 2
            )
        }
        do throws(Failure) {
            var adapter =
                if let file = CommandLine.arguments.dropFirst().first {
                    try Adapter(users: file, host: SystemHost())
                } else {
                    try Adapter(addresses: address ?? [], host: SystemHost())
                }
            var watch = hasDownPipe ? ServerWatch() : nil
            while let line = readLine() {
                guard put(adapter.answer(Array(line.utf8)), to: STDOUT_FILENO) else { return }
                if watch?.awaitStop(behind: adapter, orInput: STDIN_FILENO) == true {
                    _ = put(Array("down".utf8), to: downPipe)
                }
            }
        } catch {
            end(error.description, status: 1)
        }
    }

    private static func end(_ reason: String, status: Int32) -> Never {
        _ = put(Array(reason.utf8), to: STDERR_FILENO)
        exit(status)
    }

    /// Writes a line. Returns false if its reader has gone.
    private static func put(_ line: [UInt8], to descriptor: Int32) -> Bool {
        var rest = (line + [UInt8(ascii: "\n")])[...]
        while !rest.isEmpty {
            let count = rest.withUnsafeBytes { write(descriptor, $0.baseAddress, $0.count) }
            guard count >= 0 || errno == EINTR else { return false }
            rest = rest.dropFirst(max(0, count))
        }
        return true
    }
}
