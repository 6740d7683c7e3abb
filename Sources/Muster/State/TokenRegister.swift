import MusterText
package import PacketSecurity
import SWIM
import Synchronization

/// How a member admits nodes that bring a token: with an operator's key, and a list on disk of the tokens that were
/// used.
package final class TokenRegister: Sendable {
    /// The answer to a node, and what to log.
    package struct Decision: Sendable {
        package var answer: TokenMessage
        /// Whether the token was used just now. A node that did not get the answer asks again.
        package var isNew = false
        /// Why no decision is possible.
        package var fault: String?
    }

    private let key: SigningKey
    private let cluster: ClusterID
    private let file: StateFile
    /// Nil if the file cannot be read. Then no node is admitted, because a token could be used twice.
    private let used: Mutex<UsedTokens?>

    /// Reads an operator's key and the list of used tokens; nil if this member has no operator's key. The state
    /// directory must be locked.
    init?(_ configuration: NodeConfiguration) throws {
        guard let identities = configuration.identities, let path = identities.operatorKeyPath else { return nil }
        key = try SigningKey(contentsOf: path, of: .operator)
        guard try identities.operatorKeys().contains(key.publicKey) else {
            throw NodeError.contradiction(
                "the public key of \(path), \(Hexadecimal.text(key.publicKey)), is not among 'security.operators', so no member would "
                    + "accept the nodes that it admits")
        }
        cluster = ClusterID(name: configuration.clusterName)
        file = StateFile(kind: .tokens, directory: configuration.stateDirectory)
        switch try file.read() {
        case .missing: used = Mutex(UsedTokens())
        case .payload(let bytes): used = Mutex(UsedTokens(bytes))
        case .unusable: used = Mutex(nil)
        }
    }

    /// Decides on a request. Blocks until the use of the token is on disk.
    ///
    /// - Parameters:
    ///   - isTaken: whether a member has that identity already, and the node has not proved to be that member.
    ///   - time: seconds since 1970.
    func decide(on request: TokenRequest, isTaken: Bool, at time: UInt64) -> Decision {
        used.withLock { decide(on: request, after: &$0, isTaken: isTaken, at: time) }
    }

    private func decide(
        on request: TokenRequest, after used: inout UsedTokens?, isTaken: Bool, at time: UInt64
    ) -> Decision {
        let unavailable = TokenMessage.refused(.unavailable, number: request.terms.number)
        guard var next = used else {
            return Decision(
                answer: unavailable,
                fault:
                    "\(file.path) cannot be read, so it is unknown which tokens were used; delete it once all tokens have expired"
            )
        }
        let answer = next.answer(request, isTaken: isTaken, by: key, for: cluster, at: time)
        guard next != used else { return Decision(answer: answer) }
        do {
            try file.replace(with: next.bytes)
        } catch {
            return Decision(answer: unavailable, fault: "cannot record the use of a token: \(error)")
        }
        used = next
        return Decision(answer: answer, isNew: true)
    }
}
