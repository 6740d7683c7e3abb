import Cluster

/// The keys of `brokers` that describe foreign brokers and their adapters.
extension ScenarioParser {
    static let foreignKeys = [
        "like", "cancels", "agentless", "hidden", "stray_steps", "needs", "quorum", "disk", "tell_racks", "infer_racks",
        "tag",
        "throttles", "spare", "journal", "consumers", "shows_all", "relays", "spread", "in_memory", "declared",
        "account", "tell_runs", "reserves", "needs_quorum", "caps_needs", "campaigns", "queueing", "snapshots",
        "tell_progress", "idle", "head_of_line", "keeps_dead", "disks", "cordons", "lone_consumers", "moves_safely",
    ]

    /// Reads `like`, which also sets the times of that broker and of its adapter.
    mutating func readLikeness(_ reader: MappingReader) throws(ScenarioError) {
        let kinds = Scenario.BrokerModel.Kind.allCases.map(\.rawValue).joined(separator: ", ")
        let kind = try reader.value("like", "one of \(kinds)") { Scenario.BrokerModel.Kind(rawValue: $0.lowercased()) }
        guard let kind else { return }
        if let votes = reader["votes"] {
            throw error(at: votes, "like already defines how replicas vote: remove votes")
        }
        (scenario.brokers.likeness, scenario.brokers.areForeign) = (kind, true)
        guard kind == .kafka else { return }
        scenario.brokers.voting = .none
        (scenario.brokers.reportInterval, scenario.brokers.election) = (5_000_000_000, 9_000_000_000)
    }

    private mutating func readLoneConsumers(_ node: ScenarioNode) throws(ScenarioError) {
        guard scenario.brokers.likeness == .nats else { throw error(at: node, "lone_consumers needs 'like: nats'") }
        let reader = try MappingReader(node, name: "lone_consumers", allowed: ["nodes", "topics"], file: file)
        let nodes = try selector(try reader.required("nodes"), name: "nodes", allowing: .fixed)
        scenario.brokers.loneConsumerNodes = nodes.fixedNodes ?? []
        for word in try words(try reader.required("topics"), name: "topics") {
            scenario.brokers.loneConsumerTopics.append(try topic(word))
        }
    }

    /// Reads what the adapters cannot do, and which brokers have none.
    mutating func readAdapters(_ reader: MappingReader) throws(ScenarioError) {
        for key in Self.foreignKeys where !scenario.brokers.areForeign {
            if let node = reader[key] {
                throw error(at: node, "\(key) needs 'foreign: true': it describes foreign brokers")
            }
        }
        scenario.brokers.cancels = try reader.flag("cancels") ?? true
        scenario.brokers.movesSafely = try reader.flag("moves_safely") ?? true
        let throttles = try reader.flag("throttles") ?? true
        if scenario.brokers.likeness == .kafka { scenario.brokers.throttles = throttles }
        scenario.brokers.spare = try reader.value("spare", "a rate, for example 20MB/s", Quantity.rate)
        scenario.brokers.queueing = try reader.duration("queueing")
        scenario.brokers.hasHeadOfLineBlocking = try reader.flag("head_of_line") ?? false
        scenario.brokers.sendsSnapshots = try reader.flag("snapshots") ?? false
        scenario.brokers.tellsProgress = try reader.flag("tell_progress") ?? true
        for node in try words(reader["idle"], name: "idle") { scenario.brokers.idleTopics.append(try topic(node)) }
        scenario.brokers.getsStraySteps = try reader.flag("stray_steps") ?? false
        scenario.brokers.needs = try reader.value("needs", "a number from 1 to 64") { text in
            Int(text).flatMap { (1...64).contains($0) ? $0 : nil }
        }
        scenario.brokers.keepsDeadMembers = try reader.flag("keeps_dead") ?? false
        scenario.brokers.capsNeeds = try reader.flag("caps_needs") ?? false
        scenario.brokers.drainsAreCordons = try reader.flag("cordons") ?? false
        if let node = reader["cordons"], scenario.brokers.likeness != .kafka {
            throw error(at: node, "cordons needs 'like: kafka'")
        }
        if let node = reader["quorum"] {
            scenario.brokers.quorum = try selector(node, name: "quorum", allowing: .fixed).fixedNodes ?? []
        }
        scenario.brokers.needsQuorum = try reader.flag("needs_quorum") ?? false
        if let node = reader["needs_quorum"], scenario.brokers.quorum.isEmpty {
            throw error(at: node, "needs_quorum needs 'quorum', with its nodes")
        }
        if let node = reader["consumers"] {
            scenario.brokers.consumers = try selector(node, name: "consumers", allowing: .fixed).fixedNodes ?? []
        }
        if let node = reader["lone_consumers"] { try readLoneConsumers(node) }
        if let node = reader["journal"] {
            scenario.brokers.journal = try selector(node, name: "journal", allowing: .fixed).fixedNodes ?? []
        }
        scenario.brokers.showsAll = try reader.flag("shows_all") ?? true
        scenario.brokers.tellsRuns = try reader.flag("tell_runs") ?? true
        scenario.brokers.campaigns = try reader.flag("campaigns") ?? false
        scenario.brokers.relays = try reader.flag("relays") ?? true
        scenario.brokers.spreads = try reader.flag("spread") ?? false
        scenario.brokers.disk = try reader.size("disk")
        if let node = reader["disks"] { try readDisks(node) }
        scenario.brokers.account = try reader.size("account")
        if let node = reader["reserves"] {
            let reserves = try MappingReader(node, name: "reserves", allowed: ["each", "of", "on"], file: file)
            _ = (try reserves.required("each"), try reserves.required("of"))
            let nodes = try selector(try reserves.required("on"), name: "on", allowing: .fixed)
            scenario.brokers.reservations = Scenario.BrokerModel.Reservations(
                each: try reserves.size("each") ?? 0, limit: try reserves.size("of") ?? 0,
                nodes: nodes.fixedNodes ?? [])
        }
        scenario.brokers.infersRacks = try reader.flag("infer_racks") ?? false
        scenario.brokers.tellsRacks = try reader.flag("tell_racks") ?? scenario.brokers.infersRacks
        if let node = reader["tag"] {
            let tag = try MappingReader(node, name: "tag", allowed: ["nodes", "topics"], file: file)
            let nodes = try selector(try tag.required("nodes"), name: "nodes", allowing: .fixed)
            scenario.brokers.taggedNodes = nodes.fixedNodes ?? []
            for node in try words(try tag.required("topics"), name: "topics") {
                scenario.brokers.taggedTopics.append(try topic(node))
            }
        }
        for node in try words(reader["hidden"], name: "hidden") {
            scenario.brokers.hiddenTopics.append(try topic(node))
        }
        for node in try words(reader["in_memory"], name: "in_memory") {
            scenario.brokers.volatileTopics.append(try topic(node))
        }
        if let node = reader["declared"] {
            let declared = try MappingReader(node, name: "declared", allowed: ["topic", "replicas"], file: file)
            let name = try topic(try declared.required("topic"))
            scenario.brokers.declaredTopics = scenario.configuration.topics.filter { $0.name == name }
            _ = try declared.required("replicas")
            scenario.brokers.declaredTopics[0].replicationFactor = try declared.integer("replicas", in: 1...99) ?? 1
        }
        guard let node = reader["agentless"] else { return }
        scenario.brokers.agentless = try selector(node, name: "agentless", allowing: .fixed).fixedNodes ?? []
        for index in scenario.brokers.agentless { scenario.nodes[index].isInitial = false }
        scenario.joinThrough.removeAll(where: scenario.brokers.agentless.contains)
        guard !scenario.joinThrough.isEmpty || scenario.hasNoAgents else {
            throw error(at: node, "one of the nodes through which the others join needs an agent")
        }
    }
}
