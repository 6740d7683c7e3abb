package import Cluster
package import PacketSecurity
import SWIM

/// The progress of a rotation of the cluster's key, as one agent sees it. A plain value.
///
/// All members accept the new key before any of them encrypts with it. All encrypt with it before any of them deletes
/// the old one. So no member is cut off, even if packets are lost or members are slow. The next step follows only from
/// what the members report about their keys, so any agent on any host can continue the rotation.
package struct KeyExchange: Hashable, Sendable {
    /// The next step.
    package enum Step: String, Hashable, Sendable {
        /// All members have the same single key.
        case none
        /// Some members lack the newest key.
        case accept
        /// All have the newest key, but some encrypt with another one.
        case use
        /// All encrypt with the newest key, but some still have others.
        case retire
    }

    package private(set) var step = Step.none
    /// The key that will remain.
    package private(set) var key: KeyFingerprint
    /// The keys that will be deleted.
    package private(set) var former: [KeyFingerprint] = []
    /// The number of present members, including this one, and the members for which the step waits.
    package private(set) var memberCount: Int
    package private(set) var waitingFor: [String] = []
    /// Absent members that have only the former key: they cannot read what the others encrypt with the new one.
    package private(set) var away: [String] = []

    /// - Parameters:
    ///   - members: all members, this node first.
    ///   - keys: this node's keys, oldest first.
    package init(_ members: [MemberView], keys: [Keyring.Entry]) {
        key = keys[keys.count - 1].fingerprint
        let newest = "\(key)"
        let present = members.filter { $0.member.state.isPresent }
        memberCount = present.count
        // The published keys of this node may be a moment old.
        let own = (keys.filter { $0.state == .primary } + keys.filter { $0.state == .accept }).map {
            "\($0.fingerprint)"
        }
        let rings = present.enumerated().map { index, view in
            Ring(name: view.member.name, keys: index == 0 ? own : view.attributes?.keys ?? [])
        }
        away = members.filter { view in
            !view.member.state.isPresent && !(view.attributes?.keys.contains(newest) ?? false)
                && !present.contains { $0.member.name == view.member.name }
        }.map(\.member.name)
        var others: [String] = []
        for ring in rings {
            for other in ring.keys where other != newest && !others.contains(other) { others.append(other) }
        }
        former = others.compactMap { KeyFingerprint($0) }
        let steps: [(Step, (Ring) -> Bool)] = [
            (.accept, { !$0.keys.contains(newest) }), (.use, { $0.keys.first != newest }),
            (.retire, { $0.keys.count > 1 }),
        ]
        for (step, isOpen) in steps {
            waitingFor = rings.filter(isOpen).map(\.name)
            self.step = step
            if !waitingFor.isEmpty { return }
        }
        step = .none
    }

    private struct Ring {
        var name: String
        /// Fingerprints. The key that encrypts comes first.
        var keys: [String]
    }
}

extension KeyFingerprint {
    /// Parses the text of ``description``.
    init?(_ text: String) {
        let parts = text.split(separator: "-", omittingEmptySubsequences: false)
        guard parts.count == 2, parts.allSatisfy({ $0.utf8.count == 8 }), let high = UInt32(parts[0], radix: 16),
            let low = UInt32(parts[1], radix: 16)
        else { return nil }
        self.init(rawValue: UInt64(high) << 32 | UInt64(low))
        // The same number can be written in other ways, too.
        guard description == text else { return nil }
    }
}
