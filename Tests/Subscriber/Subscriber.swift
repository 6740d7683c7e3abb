import Foundation
import Logging
import Muster
import MusterAPI
import MusterClient
import ServiceLifecycle
import UnixSignals

/// Subscribes in every form, as a user's program would, and prints what each subscriber knows after each update.
///
///     MusterSubscriber socket PATH
///     MusterSubscriber addresses HOST:PORT,… TOKEN
///     MusterSubscriber member FILE
@main
enum Subscriber {
    private static let forms: [(name: String, subjects: ClusterUpdate.Subjects)] = [
        ("plain", []), ("tags", .tags), ("partitions", .partitions),
    ]

    static func main() async throws {
        let arguments = CommandLine.arguments
        switch arguments[1] {
        case "socket":
            try await follow(MusterClient(socketPath: arguments[2]))
        case "addresses":
            let addresses = arguments[2].split(separator: ",").compactMap { AgentAddress(String($0)) }
            try await follow(MusterClient(addresses: addresses, token: arguments[3]))
        default:
            try await follow(MusterNode(configurationFile: arguments[2]))
        }
    }

    private static func follow(_ client: MusterClient) async throws {
        try await withThrowingDiscardingTaskGroup { tasks in
            for (form, subjects) in forms {
                tasks.addTask { try await follow(client.updates(including: subjects), as: form) }
            }
            tasks.addTask { try await followChanges(of: client) }
        }
    }

    private static func follow(_ node: MusterNode) async throws {
        let group = ServiceGroup(services: [node], gracefulShutdownSignals: [.sigterm], logger: Logger(label: "member"))
        try await withThrowingDiscardingTaskGroup { tasks in
            for (form, subjects) in forms {
                let updates = node.updates(including: subjects)
                tasks.addTask { try await follow(updates, as: form) }
            }
            let changes = node.changes()
            tasks.addTask { try await follow(changes) }
            try await group.run()
        }
    }

    private static func follow(_ updates: some AsyncSequence<ClusterUpdate, some Error>, as form: String) async throws {
        var (table, knowledge) = (RoutingTable(), Knowledge(form: form))
        for try await update in updates {
            table.apply(update)
            if case .snapshot(let members, _) = update { knowledge.agent = members.first?.name }
            knowledge.take(table)
            try knowledge.print()
        }
    }

    /// This stream does not resume by itself.
    private static func followChanges(of client: MusterClient) async throws {
        var knowledge = Knowledge(form: "changes")
        while true {
            do throws(MusterClientError) {
                for try await record in client.changes() {
                    knowledge.take(record)
                    try? knowledge.print()
                }
            } catch {}
            if knowledge.isCurrent {
                knowledge.isCurrent = false
                try knowledge.print()
            }
            try await Task.sleep(for: .milliseconds(250))
        }
    }

    private static func follow(_ changes: MembershipChanges) async throws {
        var knowledge = Knowledge(form: "embedded-changes")
        for await element in changes {
            knowledge.take(element)
            try knowledge.print()
        }
    }
}
