import Dispatch
import Foundation
import Logging
import PacketSecurity
import SystemCalls
import TestSupport
import Testing

@testable import Muster
@testable import Sidecar

@Suite(.realTime) struct ServiceNotificationTests {
    /// A datagram socket like systemd's.
    private final class Manager: Sendable {
        private let descriptor: Int32

        /// - Parameter path: with "@" in front, an abstract name without a file.
        init(at path: String) {
            descriptor = socket(AF_UNIX, Int32(SOCK_DGRAM.rawValue) | Int32(SOCK_NONBLOCK.rawValue), 0)
            var address = sockaddr_un()
            address.sun_family = sa_family_t(AF_UNIX)
            withUnsafeMutableBytes(of: &address.sun_path) {
                $0.copyBytes(from: path.utf8)
                if path.hasPrefix("@") { $0[0] = 0 }
            }
            let size = MemoryLayout<sa_family_t>.size + path.utf8.count
            let result = withUnsafePointer(to: &address) {
                $0.withMemoryRebound(to: sockaddr.self, capacity: 1) { bind(descriptor, $0, socklen_t(size)) }
            }
            #expect(result == 0)
        }

        deinit { close(descriptor) }

        /// The next message, if there is one.
        func take() -> String? {
            var buffer = [UInt8](repeating: 0, count: 4096)
            let count = read(descriptor, &buffer, buffer.count)
            return count < 0 ? nil : String(decoding: buffer[..<count], as: UTF8.self)
        }

        /// Waits for the next message.
        func next() async -> String {
            while true {
                if let message = take() { return message }
                try? await Task.sleep(for: .milliseconds(5))
            }
        }
    }

    static func configuration(in directory: DirectoryBrokerTests.Directory) throws -> AgentConfiguration {
        try Keyring.generate(at: directory.path + "/keyring.json")
        return try AgentConfiguration(
            parsing: """
                cluster: {name: c}
                node: {name: n1, bind: "127.0.0.1:0", advertise: "127.0.0.1:1", state_directory: state}
                security: {keyring: keyring.json}
                api: {socket: api.sock}
                membership: {leave_duration: 0s}
                """, file: directory.path + "/m.yaml")
    }

    @Test func messagesArriveAtFilesAndAtNames() throws {
        let directory = try DirectoryBrokerTests.Directory()
        for path in [directory.path + "/notify", "@muster-test-\(getpid())-\(UInt64.random(in: 0...UInt64.max))"] {
            let manager = Manager(at: path)
            let notification = try #require(ServiceNotification(environment: ["NOTIFY_SOCKET": path]))
            notification.send("READY=1\nSTATUS=ü")
            #expect(manager.take() == "READY=1\nSTATUS=ü")
            #expect(manager.take() == nil)
        }
    }

    /// Newer managers refuse a reload without the time when it began.
    @Test func aReloadSaysWhenItBegins() throws {
        let directory = try DirectoryBrokerTests.Directory()
        let path = directory.path + "/notify"
        let manager = Manager(at: path)
        let notification = try #require(ServiceNotification(environment: ["NOTIFY_SOCKET": path]))
        notification.sendReloading()
        let lines = try #require(manager.take()).split(separator: "\n")
        #expect(lines.first == "RELOADING=1" && lines.count == 2)
        let time = lines.last?.split(separator: "=").last.flatMap { UInt64($0) }
        #expect(lines.last?.hasPrefix("MONOTONIC_USEC=") == true)
        #expect(try #require(time) > 0)
    }

    @Test(arguments: [nil, "", "/", "@", "notify", "vsock:2:1", "/" + String(repeating: "a", count: 107)])
    func whereNobodyCanListenNothingIsSent(path: String?) {
        var environment = ["WATCHDOG_USEC": "1000000"]
        environment["NOTIFY_SOCKET"] = path
        #expect(ServiceNotification(environment: environment) == nil)
    }

    @Test(
        arguments: [
            (nil, nil, 10_000), ("4000000", nil, 2000), ("4000000", "\(getpid())", 2000), ("4000000", "1", 10_000),
            ("9223372036854775807", nil, 10_000), ("0", nil, 10_000), ("-4000000", nil, 10_000), ("often", nil, 10_000),
        ] as [(String?, String?, Int)])
    func theManagersPatienceIsKept(microseconds: String?, process: String?, milliseconds: Int) throws {
        var environment = ["NOTIFY_SOCKET": "/notify"]
        environment["WATCHDOG_USEC"] = microseconds
        environment["WATCHDOG_PID"] = process
        let notification = try #require(ServiceNotification(environment: environment))
        #expect(notification.interval == .milliseconds(milliseconds))
    }

    /// The test runs in a process of its own, because the environment belongs to the process.
    @Test func anAgentSaysWhenItIsReady() async {
        await #expect(processExitsWith: .success) {
            let directory = try DirectoryBrokerTests.Directory()
            let path = directory.path + "/notify"
            let manager = Manager(at: path)
            setenv("NOTIFY_SOCKET", path, 1)
            let configuration = try ServiceNotificationTests.configuration(in: directory)
            let agent = Agent(
                configuration: configuration, logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() })
            let socketPath = configuration.socketPath
            let ready = Task {
                let message = await manager.next()
                #expect(Files.exists(socketPath))
                return message
            }
            try await agent.run { _ = await ready.value }
            let status = "members: 1 alive, 0 missing; partitions: 0, 0 under-replicated; moves: 0"
            #expect(await ready.value == "READY=1\nWATCHDOG=1\nSTATUS=\(status)")
        }
    }

    @Test func whoseLoopIsStuckIsSilent() async throws {
        let directory = try DirectoryBrokerTests.Directory()
        let path = directory.path + "/notify"
        let manager = Manager(at: path)
        let notification = try #require(
            ServiceNotification(environment: ["NOTIFY_SOCKET": path, "WATCHDOG_USEC": "20000"]))
        let node = try MusterNode(
            configuration: Self.configuration(in: directory).node,
            logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() })
        let running = Task { try await node.run() }
        let notifying = Task { await Agent.notify(notification, of: node, socketPath: path) }
        _ = await manager.next()

        let isFree = DispatchSemaphore(value: 0)
        await withCheckedContinuation { continuation in
            node.gateway.submit { _ in
                continuation.resume()
                isFree.wait()
            }
        }
        // Skips messages from before the loop hung, and a message that the loop had just answered for.
        while manager.take() != nil {}
        try await Task.sleep(for: .milliseconds(300))
        var count = 0
        while manager.take() != nil { count += 1 }
        #expect(count <= 1)

        isFree.signal()
        _ = await manager.next()
        notifying.cancel()
        await notifying.value
        await node.leave()
        try await running.value
    }
}
