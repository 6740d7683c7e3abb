import ArgumentParser
import Cluster
import Foundation
import MusterAPI
import MusterClient

/// The nodes that a command is about.
struct NodeChoice: ParsableArguments {
    @Argument(help: "Node names, separated by spaces or commas.")
    var node: [String] = []

    @Flag(name: .customLong("self"), help: "The local agent's node.")
    var isSelf = false

    @Option(
        help: ArgumentHelp(
            "All nodes in this rack or other failure domain. Can be repeated.", valueName: "name"))
    var rack: [String] = []

    var isEmpty: Bool { node.isEmpty && !isSelf && rack.isEmpty }
    var namesOneNode: Bool { rack.isEmpty && node.count + (isSelf ? 1 : 0) == 1 }

    /// What a question about their stop has to tell an agent.
    var stopFlags: [String] { rack.isEmpty ? [] : ["rack"] }

    mutating func validate() throws {
        node = node.splitAtCommas
        if isSelf, !node.isEmpty { throw ValidationError("specify either node names or --self") }
        if node.contains("") { throw ValidationError("a node name must not be empty") }
    }

    /// Refuses a command line that chooses no node, or no certain one.
    func require(at place: SocketPath) throws {
        if isSelf { try place.requireExplicitAgent() }
        if isEmpty { throw ValidationError("specify a node, --self or --rack") }
    }

    /// In `drain 1c --wait 1d`, the last word is no time if a member has that name.
    mutating func reclaimName(from flag: inout WaitFlag, _ client: MusterClient) async throws {
        guard !isSelf, let word = flag.waitLimit, try await client.members().contains(where: { $0.name == word }) else {
            return
        }
        node.append(word)
        flag.waitLimit = nil
    }

    /// The names, each once.
    ///
    /// - Parameters:
    ///   - includingStopped: whether a rack includes the members that hold replicas while their agents are stopped.
    ///   - isMeant: whether a member of a rack counts.
    func names(
        _ client: MusterClient, includingStopped: Bool = false, where isMeant: (MemberRecord) -> Bool = { _ in true }
    ) async throws -> [String] {
        var names = isSelf ? [try await client.ownName()] : node
        var members = rack.isEmpty ? [] : try await client.members()
        members.removeAll { $0.state == .left && !(includingStopped && $0.replicas > 0) }
        // A rack's own name may contain a comma.
        let racks = rack.flatMap { word in members.contains { $0.isIn(word) } ? [word] : [word].splitAtCommas }
        for rack in racks {
            let inside = members.filter { $0.isIn(rack) }
            guard !inside.isEmpty else {
                throw CommandFailure("no member is in rack \(rack)", status: Exit.notFound)
            }
            guard Set(inside.map { $0.domain.prefix { $0 != rack } }).count == 1 || rack.contains("/") else {
                throw CommandFailure(
                    "several racks are named \(rack): use a full path, such as \(inside[0].domain.joined(separator: "/"))",
                    status: Exit.usage)
            }
            names += Self.names(of: inside.filter(isMeant))
        }
        var seen: Set<String> = []
        return names.filter { seen.insert($0).inserted }
    }

    /// The IDs of Kafka's brokers, each once.
    ///
    /// - Parameter includingStopped: whether a rack includes the brokers that are down.
    func names(among brokers: [ClusterPoll.Broker], includingStopped: Bool = false) throws -> [String] {
        var names: [String] = node
        for rack in rack.splitAtCommas {
            let inside: [String] = brokers.filter { $0.rules?.rack == rack || includingStopped && $0.lastRack == rack }
                .map(\.name)
            guard !inside.isEmpty else { throw CommandFailure("no broker is in rack \(rack)", status: Exit.notFound) }
            names += inside
        }
        var seen: Set<String> = []
        return names.filter { seen.insert($0).inserted }
    }

    /// Sorted as people count: n2 before n10.
    static func names(of members: [MemberRecord]) -> [String] {
        Set(members.map(\.name)).sorted { $0.compare($1, options: .numeric) == .orderedAscending }
    }
}

extension MemberRecord {
    /// Whether it is in a failure domain. `eu-a/r1` is how tables show a rack within a zone.
    func isIn(_ rack: String) -> Bool { "/\(domain.joined(separator: "/"))/".contains("/\(rack)/") }
}

extension [String] {
    /// `n1,n2 n3` as three words.
    var splitAtCommas: [String] { flatMap { $0.components(separatedBy: ",") } }
}
