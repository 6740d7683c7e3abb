import MusterText

/// Something that a broker says is wrong with its node. Its agent tells the other members.
package struct BrokerComplaint: Hashable, Codable, Sendable {
    /// What is wrong. The raw value is the rule that `muster status` names.
    package enum Kind: String, CaseIterable, Codable, RuleCode {
        case alarm = "broker-alarm"
        case failedDisk = "disk-failed"
        case fullDisk = "disk-nearly-full"
        /// The adapter knows of something that it cannot see.
        case unseen = "not-seen"
        /// A group that Muster only watches takes no writes.
        case watchedGroup = "group-down"
        /// Such a group works, and does not reach one of its members.
        case watchedGroupShort = "group-short"
        /// Such a group works, and one of its members is catching up.
        case watchedGroupBehind = "group-behind"
        /// The broker belongs to another cluster than the brokers of the other members.
        case otherCluster = "other-cluster"
        /// A poll takes much longer than usual.
        case overduePoll = "poll-overdue"
        /// Other brokers have not responded to a poll in time, and their own agents cannot tell how they are.
        case lateBroker = "broker-slow"
        /// The broker's connection to its agent or adapter has closed. Only they can know that.
        case stopped = "broker-down"

        /// Whether it is about a group that still works, instead of the broker.
        var isAboutGroup: Bool {
            switch self {
            case .watchedGroupShort, .watchedGroupBehind: true
            case .alarm, .failedDisk, .fullDisk, .unseen, .watchedGroup, .otherCluster, .overduePoll, .lateBroker,
                .stopped:
                false
            }
        }

        /// Whether no waiting ends it.
        var needsOperator: Bool {
            switch self {
            case .alarm, .failedDisk, .fullDisk, .unseen, .watchedGroupShort, .otherCluster: true
            case .watchedGroup, .watchedGroupBehind, .overduePoll, .lateBroker, .stopped: false
            }
        }
    }

    /// The most bytes of a text, because all complaints must fit into one packet with the node's attributes.
    private static let longestText = 100
    /// Begins the text of a complaint about stray voters. It has no kind of its own on the wire.
    private static let strayVoterPrefix = "the voter list of "

    static let stopped: BrokerComplaint = BrokerComplaint(.stopped, text: "")

    package let kind: Kind
    /// What it is about, for people: `disk, memory`.
    ///
    /// For ``Kind/watchedGroup`` it lists groups, or is a statement with a semicolon: `controller 11 is down; 2 of 3
    /// are left`.
    package let text: String
    /// The broker's command for the first of the groups or alarms that it is about; nil if there is none.
    package let remedy: String?

    /// Creates a complaint. The text is cut, and loses its control characters. A command that would change is left out.
    package init(_ kind: Kind, text: String, remedy: String? = nil) {
        (self.kind, self.text) = (kind, text.printable(atMost: Self.longestText))
        self.remedy = remedy?.printable(atMost: BrokerFacts.longestText) == remedy ? remedy : nil
    }

    /// The same for members with an earlier protocol, which would take what they do not know for a tag.
    func readable(inVersion version: Int) -> BrokerComplaint? {
        (kind == .fullDisk || kind == .stopped) && version < ProtocolVersion.acceptance ? nil : self
    }

    /// Whether it is about groups that still count a former member as a voter.
    var isAboutStrayVoters: Bool { kind == .watchedGroupShort && text.hasPrefix(Self.strayVoterPrefix) }

    /// Whether its sentence advises restarting a broker.
    var advisesRestart: Bool {
        switch kind {
        case .alarm: remedy == nil
        case .failedDisk: true
        case .watchedGroupShort: !isAboutStrayVoters
        case .fullDisk, .unseen, .watchedGroup, .watchedGroupBehind, .otherCluster, .overduePoll, .lateBroker, .stopped:
            false
        }
    }

    /// What the complaint keeps Muster from judging, as a noun phrase; nil if nothing.
    var unseen: String? {
        kind == .unseen ? text : kind == .otherCluster ? "the other cluster \(text)" : nil
    }

    /// What is wrong with a node, and what to do. A command comes last, so that it can be pasted.
    ///
    /// - Parameter others: how many other nodes have a complaint of this kind.
    func sentence(about node: String, others: Int) -> String {
        let more = others > 0 ? " (and \(others) more like it)" : ""
        let condition = kind == .alarm ? "" : "if it is permanently lost, "
        return problem(of: node) + more + (remedy.map { "; \(condition)run: \($0)" } ?? "")
    }

    private func problem(of node: String) -> String {
        switch kind {
        case .alarm:
            "the broker on \(node) has an alarm (\(text)), and gets no new replicas"
                + (remedy == nil ? ": clear its cause, and restart the broker if the alarm stays" : "")
        case .failedDisk:
            "a disk of \(node) has failed (\(text)), and the node gets no new replicas: "
                + "if it is full, free up space and restart the broker; to replace it, run 'muster drain NODE --disk PATH'"
        case .fullDisk:
            "\(text) of \(node) is \(BrokerRules.Room.nearlyFullPercent) % full or more, so writes will soon fail: "
                + "free up space, or move replicas away"
        case .unseen: "the agent of \(node) cannot see \(text): run 'muster agent --check' there"
        case .watchedGroup where text.utf8.contains(UInt8(ascii: ";")):
            "\(text) (reported by \(node)): start the missing members, or check their network"
        case .watchedGroup:
            "members of \(text) are down or out of sync (reported by \(node)): check their brokers"
        case .watchedGroupShort where isAboutStrayVoters:
            "\(text) still has a former member, so one more failure stops writes: "
                + "reset it with the command that 'muster status' shows on \(node)"
        case .watchedGroupShort:
            "a member is missing in \(text), which Muster does not repair: restart its broker, or replace the member"
        case .watchedGroupBehind: "a member is catching up in \(text)"
        case .overduePoll:
            "the broker on \(node) is slow: it has not responded to a poll within \(text), so its state is unknown"
        case .lateBroker:
            "the broker \(text) is slow to respond to \(node), and has no agent that reports, so its state is unknown"
        case .stopped: "the broker on \(node) is down: check its log, and start it"
        case .otherCluster:
            "the broker on \(node) belongs to another cluster (\(text)): join it to this one, or stop its agent"
        }
    }
}

extension BrokerComplaint {
    /// One complaint about some subjects; nil if there are none.
    init?(_ kind: Kind, about subjects: [String], remedy: String? = nil) {
        guard !subjects.isEmpty else { return nil }
        self.init(kind, text: NameList(subjects).text, remedy: remedy)
    }

    /// Nil if there are no such groups.
    init?(strayVotersIn groups: [String]) {
        guard !groups.isEmpty else { return nil }
        self.init(.watchedGroupShort, text: Self.strayVoterPrefix + NameList(groups).text)
    }
}

extension Look {
    /// What a node's rules say is wrong with it: for its agent, for a command without agents, and for `muster inspect`.
    ///
    /// - Complexity: O(groups) while a disk is nearly full
    package func complaints(in rules: BrokerRules, of node: String) -> [BrokerComplaint] {
        rules.complaints.filter { $0.kind != .fullDisk || !isAllReserved(on: node) }
    }

    /// Whether every group on a node's disk has reserved its space. Together they may fill it without harm.
    private func isAllReserved(on node: String) -> Bool {
        let stored = groups.lazy.filter { $0.member(node) != nil && $0.isVolatile != true }
        return !stored.isEmpty && stored.allSatisfy { $0.reserves != nil }
    }
}

extension BrokerRules {
    /// What they say is wrong with the node.
    var complaints: [BrokerComplaint] {
        [
            BrokerComplaint(.alarm, about: alarms, remedy: alarmRemedy),
            BrokerComplaint(.failedDisk, about: failedDisks), BrokerComplaint(.fullDisk, about: fullDisks),
            BrokerComplaint(.unseen, about: unseen),
            overdueSeconds.map { BrokerComplaint(.overduePoll, text: "\($0) s") }, isStopped ? .stopped : nil,
        ].compactMap(\.self)
    }

    private var fullDisks: [String] {
        guard let disks else { return room?.isNearlyFull == true ? ["the disk"] : [] }
        return disks.list.filter { !$0.isFailed && Room(capacity: $0.capacity, free: $0.free).isNearlyFull }.map(\.path)
    }

    /// The broker's command that clears one of the alarms.
    private var alarmRemedy: String? {
        remedies?.first { alarms.contains($0.kind) }?.command
    }
}
