import Cluster
import Muster
import MusterAPI
import SWIM

extension AgentQueries {
    /// Checks how this agent reaches the other members. This agent comes first in the result. The check sends packets,
    /// and takes about a second.
    func examination() async -> [ExaminationRecord] {
        let findings = await source.examine()
        let view = source.view
        guard let own = view.members.first else { return [] }
        let isCutOff = AgentQueries.isCutOff(view)
        var records = view.members.filter { $0.member.state != .left }.map { view in
            ExaminationRecord(view, findings.first { $0.member == view.member.id }, own: own, isCutOff: isCutOff)
        }
        let statistics = source.statistics
        records[0].faults += AgentQueries.warnings(statistics)
        let places = findings.compactMap(\.seesThisAt).filter { $0 != own.member.endpoint }
        if let place = places.first {
            records[0].faults.append(
                ReasonRecord(
                    rule: "seen-elsewhere",
                    text:
                        "its packets arrive from \(place), but it advertises \(own.member.endpoint): "
                        + "if that is not intended, set 'node.advertise'"))
        }
        return records
    }

    /// Whether so many members do not answer that this agent itself may be cut off. If so, this agent's findings are no
    /// reason to remove one of them.
    static func isCutOff(_ view: ClusterView) -> Bool {
        if view.coordination.quorumLost != nil { return true }
        let present = view.members.count { $0.member.state.isPresent }
        return present <= view.members.count { $0.member.state == .dead }
    }
}

extension ExaminationRecord {
    /// The largest difference between clocks in seconds that is no fault.
    private static let clockTolerance = 2.0

    /// - Parameters:
    ///   - findings: nil if the member was not examined.
    ///   - own: the agent that examines.
    ///   - isCutOff: whether the fault may be on that agent's side.
    init(_ view: MemberView, _ findings: PeerFindings?, own: MemberView, isCutOff: Bool = false) {
        let member = view.member
        self.init(member: member.name, state: MemberRecordState(member.state), address: "\(member.endpoint)")
        version = view.attributes?.release
        key = view.attributes?.keys.first
        if let findings { note(findings, of: view) }
        guard member.id != own.member.id else { return }
        switch member.state {
        case .dead where isCutOff:
            fault("dead", "no packets arrive from it: check this host's network first, then start the member's agent")
        case .dead: fault("dead", "start its agent; if it will not return, 'muster status' shows the next step")
        case .suspect: fault("suspect", "it is not responding, and will be declared dead unless it does soon")
        case .alive, .left: break
        }
        guard member.state == .alive else { return }
        if findings == nil, view.protocolVersion == nil {
            fault("unknown", "it is in the member list, but has sent no details yet")
            return
        }
        let (ownKey, ownRelease) = (own.attributes?.keys.first, own.attributes?.release)
        if let key, let ownKey, key != ownKey {
            fault(
                "other-key",
                "it encrypts with a different key from \(own.member.name): finish the rotation with 'muster keys rotate'"
            )
        }
        if let version, let ownRelease, version != ownRelease {
            fault("other-release", "\(own.member.name) runs \(ownRelease): upgrade the older one")
        }
    }

    private mutating func note(_ findings: PeerFindings, of view: MemberView) {
        let (small, large) = (findings.small, findings.large)
        packetsSent = small.sent + large.sent
        packetsLost = packetsSent - small.answered - large.answered
        roundTripSeconds = findings.roundTrip.map { Double($0) / 1e9 }
        clockLeadSeconds = findings.clockLead.map { Double($0) / 1000 }
        seenAddress = findings.seenAt.map { "\($0)" }
        if packetsLost == packetsSent {
            fault("unreachable", "it is not responding: allow UDP to and from \(address)")
        } else if large.answered == 0, small.answered > 0 {
            fault("packet-size", "packets of 1,200 bytes are lost: the network needs an MTU of at least 1,280")
        } else if packetsLost * 5 >= packetsSent {
            fault("loss", "\(packetsLost) of \(packetsSent) packets were lost: check the network")
        }
        if let lead = clockLeadSeconds, abs(lead) >= Self.clockTolerance {
            let side = lead > 0 ? "ahead of" : "behind"
            fault(
                "clock",
                "its clock is \(Int(abs(lead))) s \(side) this host's: synchronize both with the same time server")
        }
        if let seen = findings.seenAt, seen != view.member.endpoint {
            fault(
                "seen-elsewhere", "its packets arrive from \(seen): if that is not intended, set its 'node.advertise'")
        }
    }

    private mutating func fault(_ rule: String, _ text: String) { faults.append(ReasonRecord(rule: rule, text: text)) }
}
