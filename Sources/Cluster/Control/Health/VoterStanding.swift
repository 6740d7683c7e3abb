package import Placement
import SWIM

/// How safe Muster's own majority is, and which voters would be safer.
package struct VoterStanding: Sendable {
    /// A member that could be a voter.
    package struct Candidate: Hashable, Sendable {
        package var name: String
        /// Its failure domains, outermost first.
        package var domain: [String]

        package init(name: String, domain: [String]) { (self.name, self.domain) = (name, domain) }
    }

    package let voters: [String]
    /// The voters that are present.
    package let present: [String]
    /// The present members that no operator is emptying, by name.
    private let staying: [Candidate]
    private let domains: [Candidate]

    /// - Complexity: O(members)
    package init(_ view: ClusterView) {
        func candidate(_ member: MemberView) -> Candidate {
            Candidate(name: member.member.name, domain: member.attributes?.domain ?? [])
        }
        let alive = view.members.filter(\.member.state.isPresent)
        voters = view.voters
        present = view.voters.filter { name in alive.contains { $0.member.name == name } }
        staying = alive.filter { !$0.scheduling.isLeaving }.map(candidate)
            .sorted { $0.name.utf8.lexicographicallyPrecedes($1.name.utf8) }
        domains = alive.map(candidate)
    }

    /// How many more voters may fail. Negative if the majority is lost.
    package var spare: Int { present.count - voters.count.majority }

    /// Chooses voters from as many failure domains as possible. Of equal candidates it takes the first.
    ///
    /// - Complexity: O(candidates × count²)
    package static func spread(_ count: Int, among candidates: [Candidate]) -> [Candidate] {
        var (chosen, rest): ([Candidate], [Candidate]) = ([], candidates)
        while chosen.count < count, !rest.isEmpty {
            let crowds = rest.map { next in chosen.reduce(0) { $0 + $1.domain.sharedDomains(with: next.domain) } }
            chosen.append(rest.remove(at: crowds.firstIndex(of: crowds.min() ?? 0) ?? 0))
        }
        return chosen
    }

    /// The best voters without some members, with few changes. Empty if no member is left.
    package func best(without leaving: [String] = []) -> [Candidate] {
        let free = staying.filter { !leaving.contains($0.name) }
        // A file may have any number of voters, but the command takes only these.
        let count = [5, 3, 1].first { $0 <= min(voters.count | 1, free.count) } ?? 0
        return Self.spread(
            count, among: free.filter { voters.contains($0.name) } + free.filter { !voters.contains($0.name) })
    }

    /// The change to the best voters without some members; nil if no member is left.
    func change(without leaving: [String] = []) -> Remedy.Action? {
        let names = VoterList(best(without: leaving).map(\.name)).voters
        return names.isEmpty ? nil : .setVoters(names, isForced: spare < 0)
    }

    /// The change from a single voter to three; nil if there are more voters, or too few members.
    var growth: Remedy.Action? {
        guard voters.count == 1, staying.count >= 3 else { return nil }
        let candidates = staying.filter { voters.contains($0.name) } + staying.filter { !voters.contains($0.name) }
        return .setVoters(VoterList(Self.spread(3, among: candidates).map(\.name)).voters, isForced: false)
    }

    /// The change to the best voters as a command line: `muster voters set a b c`.
    package func command(without leaving: [String] = []) -> String? { change(without: leaving)?.commandLine }

    /// The voters that are not present.
    var absent: [String] { voters.filter { !present.contains($0) } }

    /// Whether the majority would be gone without a voter, and without those that are being emptied.
    package func needs(_ name: String) -> Bool { needs([name]) }

    /// The same for several members together.
    func needs(_ names: [String]) -> Bool {
        names.contains(where: voters.contains) && !best(without: names).isEmpty
            && staying.count { !names.contains($0.name) && voters.contains($0.name) } < voters.count.majority
    }

    /// The rack that has the majority of some voters, if the cluster has other racks.
    func crowdedRack(of names: [String]) -> [String]? {
        guard names.count > 1, let rack = crowded(domains.filter { names.contains($0.name) }, of: names.count) else {
            return nil
        }
        return domains.contains { $0.domain != rack } ? rack : nil
    }

    /// A warning if one failure domain has the majority, and other voters would end that.
    package var warning: Reason? {
        guard let domain = crowdedRack(of: voters),
            best().count == voters.count, crowded(best(), of: voters.count) == nil, let command = command()
        else { return nil }
        return ClusterWarning.votersShareARack(domain, command: command).reason
    }

    /// The innermost domain that has a majority of the voters.
    private func crowded(_ members: [Candidate], of count: Int) -> [String]? {
        members.lazy.map(\.domain).first { domain in
            !domain.isEmpty && members.count { $0.domain == domain } >= count.majority
        }
    }
}
