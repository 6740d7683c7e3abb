import SWIM

extension NodeAttributes {
    /// The most failure domains, outermost to innermost.
    static let largestDomain = 8
    /// The protocol version of nodes that publish none.
    package static let firstProtocolVersion = 1
    /// The protocol version of this release. Formats that are new in it are sent once every present member reads them.
    package static let currentProtocolVersion = 11
    /// A node publishes its protocol version as a label, because members read everything after the capacity as labels.
    private static let protocolVersionKey = "muster.protocol"
    /// The broker's name and the settings that should be equal on all members are published in the same way.
    private static let brokerNameKey = "muster.broker"
    private static let drainedKey = "muster.drained"
    private static let cordonedValue: String = "cordoned"
    private static let brokerlessKey = "muster.brokerless"
    private static let stoppingKey = "muster.stopping"
    private static let unreportedKey = "muster.unreported"
    private static let deafKey = "muster.deaf"
    private static let unsavedKey: String = "muster.unsaved"
    private static let leaderlessKey = "muster.leaderless"
    private static let votersKey = "muster.voters"
    private static let topicsKey = "muster.topics"
    private static let actKey = "muster.act"
    private static let balanceKey = "muster.balance"
    private static let releaseKey = "muster.version"
    private static let keysKey = "muster.keys"
    /// The most keys that are read of one member.
    private static let mostKeys = 8

    init(from reader: inout PacketReader) throws(WireError) {
        try self.init(placementFrom: &reader)
        var statement: [Tag] = []
        defer { if !statement.isEmpty { shared.statement = VoterStatement(voters: shared.voters, labels: statement) } }
        var disks: [Tag] = []
        defer { facts.disks = DiskFacts(labels: disks) }
        while reader.remaining > 0 {
            let tag = Tag(key: try reader.readText(), value: try reader.readText())
            if tag.key == NodeAttributes.protocolVersionKey, let version = Int(tag.value), version > 0 {
                protocolVersion = version
            } else if tag.key == NodeAttributes.brokerNameKey, !tag.value.isEmpty {
                brokerName = tag.value
            } else if tag.key == NodeAttributes.drainedKey {
                (isBrokerDrained, isBrokerCordoned) = (true, tag.value == NodeAttributes.cordonedValue)
            } else if tag.key == NodeAttributes.brokerlessKey {
                isBrokerless = true
            } else if tag.key == NodeAttributes.stoppingKey {
                stopping = StopStage(rawValue: tag.value) ?? .asked
            } else if tag.key == NodeAttributes.unreportedKey {
                troubles.unreported = Int(Int32(tag.value).map { max(0, $0) } ?? .max)
            } else if tag.key == NodeAttributes.deafKey {
                troubles.isDeaf = true
            } else if tag.key == NodeAttributes.unsavedKey {
                troubles.saveFailure = tag.value
            } else if tag.key == NodeAttributes.leaderlessKey {
                troubles.missesLeaders = true
            } else if let kind = BrokerComplaint.Kind.allCases.first(where: { $0.key == tag.key }) {
                troubles.complaints.removeAll { $0.kind == kind }
                troubles.complaints.append(BrokerComplaint(kind, text: tag.value))
            } else if let kind = BrokerComplaint.Kind.allCases.first(where: { $0.remedyKey == tag.key }) {
                guard let place = troubles.complaints.firstIndex(where: { $0.kind == kind }) else { continue }
                troubles.complaints[place] = BrokerComplaint(
                    kind, text: troubles.complaints[place].text, remedy: tag.value)
            } else if tag.key == NodeAttributes.votersKey {
                shared.voters = SharedSettings.voters(in: tag.value)
            } else if VoterStatement.isLabel(tag) {
                statement.append(tag)
            } else if DiskFacts.isLabel(tag) {
                disks.append(tag)
            } else if tag.key == RollProgress.key {
                rolling = RollProgress(tag.value)
            } else if tag.key == NodeAttributes.topicsKey {
                shared.topics = UInt64(tag.value, radix: 16)
            } else if tag.key == NodeAttributes.actKey {
                // A word of a later release is taken in the most careful sense.
                shared.act = ClusterConfiguration.Act(rawValue: tag.value) ?? .never
            } else if tag.key == NodeAttributes.balanceKey {
                shared.balance = ClusterConfiguration.Balance(rawValue: tag.value)
            } else if tag.key == NodeAttributes.releaseKey {
                release = tag.value
            } else if tag.key == NodeAttributes.keysKey {
                keys = tag.value.split(separator: ",").prefix(NodeAttributes.mostKeys).map(String.init)
            } else if !facts.read(tag) {
                tags.append(tag)
            }
        }
    }

    /// Reads what ``writePlacement(to:)`` has written. There are no tags.
    init(placementFrom reader: inout PacketReader) throws(WireError) {
        self.init(domain: try reader.readTexts(upTo: NodeAttributes.largestDomain))
        weight = try reader.read()
        let limit = try reader.readNumber()
        capacity = limit == 0 ? nil : limit
    }

    /// Writes what a plan needs: the failure domains, the weight and the capacity.
    func writePlacement(to writer: inout ValueWriter) {
        let levels = domain.prefix(NodeAttributes.largestDomain)
        writer.write(number: levels.count)
        for level in levels { writer.write(DomainName.fitting(level)) }
        for shift in [24, 16, 8, 0] as [UInt32] { writer.write(UInt8(truncatingIfNeeded: weight >> shift)) }
        writer.write(number: capacity ?? 0)
    }

    /// The value to publish. What is too long is cut, and tags that do not fit are left out: the node works without
    /// them.
    func encoded() -> [UInt8] {
        var writer = ValueWriter()
        writePlacement(to: &writer)
        if let protocolVersion, protocolVersion > NodeAttributes.firstProtocolVersion {
            writer.write(NodeAttributes.protocolVersionKey)
            writer.write("\(protocolVersion)")
        }
        // It fits even after the longest domain.
        if let brokerName, (1...255).contains(brokerName.utf8.count) {
            writer.write(NodeAttributes.brokerNameKey)
            writer.write(brokerName)
        }
        if isBrokerDrained {
            writer.write(NodeAttributes.drainedKey)
            writer.write(isBrokerCordoned ? NodeAttributes.cordonedValue : "1")
        }
        if let stopping {
            writer.write(NodeAttributes.stoppingKey)
            writer.write(stopping.rawValue)
        }
        var labels = shared.act.map { [Tag(key: NodeAttributes.actKey, value: $0.rawValue)] } ?? []
        let voters = shared.voters.isEmpty ? [] : [Tag(key: NodeAttributes.votersKey, value: shared.votersText)]
        // No node is elected without its statement, so that comes before what may not fit.
        if let statement = shared.statement { labels += voters + statement.labels }
        if let rolling { labels.append(Tag(key: RollProgress.key, value: rolling.text)) }
        if isBrokerless { labels.append(Tag(key: NodeAttributes.brokerlessKey, value: "1")) }
        if troubles.unreported > 0 {
            labels.append(Tag(key: NodeAttributes.unreportedKey, value: "\(troubles.unreported)"))
        }
        if troubles.isDeaf { labels.append(Tag(key: NodeAttributes.deafKey, value: "1")) }
        if troubles.missesLeaders { labels.append(Tag(key: NodeAttributes.leaderlessKey, value: "1")) }
        labels += troubles.complaints.map { Tag(key: $0.kind.key, value: $0.text) } + facts.labels
        if shared.statement == nil { labels += voters }
        if let topics = shared.topics {
            labels.append(Tag(key: NodeAttributes.topicsKey, value: String(topics, radix: 16)))
        }
        if let failure = troubles.saveFailure { labels.append(Tag(key: NodeAttributes.unsavedKey, value: failure)) }
        if let balance = shared.balance { labels.append(Tag(key: NodeAttributes.balanceKey, value: balance.rawValue)) }
        if let release { labels.append(Tag(key: NodeAttributes.releaseKey, value: release)) }
        if !keys.isEmpty { labels.append(Tag(key: NodeAttributes.keysKey, value: keys.joined(separator: ","))) }
        let remedies = troubles.complaints.compactMap { complaint in
            complaint.remedy.map { Tag(key: complaint.kind.remedyKey, value: $0) }
        }
        for tag in labels + tags + facts.lesserLabels + remedies {
            let size = ValueWriter.size(of: tag.key) + ValueWriter.size(of: tag.value)
            guard tag.key.utf8.count <= 255, tag.value.utf8.count <= 255,
                writer.bytes.count + size <= StateEntry.largestValue
            else { continue }
            writer.write(tag.key)
            writer.write(tag.value)
        }
        return writer.bytes
    }
}

extension BrokerComplaint.Kind {
    /// The label under which a node publishes such a complaint.
    fileprivate var key: String { "muster." + rawValue }
    fileprivate var remedyKey: String { key + ".remedy" }
}
