import SWIM

/// What the voters have seen, taken together: only what several of them agree on counts.
///
/// One node's member list may be wrong, because of its links, its clock or its whole view. So each voter publishes
/// which members it sees as dead, and for how long. The coordinator acts on what ``quorum`` of them agree on, itself
/// included. So a voter that was cut off for an hour does not make a death of a minute old, and a voter that has just
/// restarted does not make an old death young.
struct VoterObservations: Codable {
    /// What one voter has published, and when it arrived.
    struct Statement: Codable {
        var voter: MemberID
        var heardAt: Instant
        var observations: [Observation]
    }

    private struct Death: Codable {
        var member: MemberID
        var since: Instant
    }

    private struct Probation: Codable {
        var member: MemberID
        var until: Instant
    }

    /// How many voters have to agree.
    var quorum: Int
    /// By voter. Only present voters count.
    private(set) var statements: [Statement] = []
    private var voters: [MemberID] = []
    /// What they publish about each member, in the order of the identities.
    private var deaths: [Death] = []
    private var probations: [Probation] = []
    /// The members that this voter remembers itself.
    private var remembered: [MemberID: RememberedMember] = [:]
    /// What is known of brokers whose agents are missing.
    var agentless = AgentlessBrokers()

    /// - Parameter quorum: how many voters have to agree; at least one.
    init(quorum: Int) {
        self.quorum = max(1, quorum)
    }

    /// Replaces the statements of the voters.
    ///
    /// - Parameter voters: those that are present.
    /// - Complexity: O(*n* log *n*)
    mutating func update(_ statements: [Statement], among voters: [MemberID] = []) {
        (self.statements, self.voters) = (statements, voters)
        deaths = []
        probations = []
        for statement in statements {
            // A voter counts once, even if it names a member twice. Of two deaths the later one counts.
            var observations = statement.observations
            observations.sort { $0.member != $1.member ? $0.member < $1.member : $0.absence ?? 0 < $1.absence ?? 0 }
            var last: MemberID?
            for observation in observations where observation.member != last {
                last = observation.member
                if let absence = observation.absence {
                    deaths.append(Death(member: observation.member, since: statement.heardAt.earlier(by: absence)))
                }
                if observation.probation > 0 {
                    probations.append(
                        Probation(member: observation.member, until: statement.heardAt + observation.probation))
                }
            }
        }
        deaths.sort { $0.member != $1.member ? $0.member < $1.member : $0.since < $1.since }
        probations.sort { $0.member != $1.member ? $0.member < $1.member : $0.until > $1.until }
    }

    /// Replaces the members that this voter remembers itself, because groups name them.
    mutating func remember(_ members: [RememberedMember]) {
        remembered = [:]
        for member in members { remembered[member.id] = member }
    }

    /// How many voters see a member as dead.
    func deathVotes(of member: MemberID) -> Int {
        let first = deaths.partitioningIndex { $0.member >= member }
        return deaths[first...].prefix { $0.member == member }.count
    }

    /// Since when enough voters have seen a member as dead; nil if there are not enough.
    func deadSince(_ member: MemberID) -> Instant? {
        let number = deaths.partitioningIndex { $0.member >= member } + quorum - 1
        return number < deaths.count && deaths[number].member == member ? deaths[number].since : nil
    }

    /// The members that any voter has on probation, and the longest time.
    var onProbation: [(member: MemberID, until: Instant)] {
        var found: [(member: MemberID, until: Instant)] = []
        for item in probations where found.last?.member != item.member { found.append((item.member, item.until)) }
        return found
    }

    /// Until when enough voters have a member on probation; nil if there are not enough.
    func probation(of member: MemberID) -> Instant? {
        // A voter does not see its own crashes.
        let isOwnCase = voters.contains(member)
        let needed = isOwnCase ? max(1, min(quorum, voters.count - 1)) : quorum
        let number = probations.partitioningIndex { $0.member >= member } + needed - 1
        return number < probations.count && probations[number].member == member ? probations[number].until : nil
    }

    /// The last attributes of an absent member, as this voter remembers them.
    func attributes(of member: MemberID) -> NodeAttributes? { remembered[member]?.attributes }

    /// The name of a member that is not in the member list; nil if this voter never knew it.
    func name(of member: MemberID) -> String? {
        remembered[member].flatMap { $0.name.isEmpty ? nil : $0.name }
    }
}
