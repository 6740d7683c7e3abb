import Cluster
import Logging
import PacketSecurity
import SWIM

/// Rotates the cluster's key while the cluster runs: see ``KeyExchange``.
extension NodeEngine {
    /// How long a key must have been unused before it is deleted. By then all packets under way have arrived.
    private static let silence: Nanoseconds = .seconds(1)

    /// Takes the next step of a rotation, here and on the members for which it waits. If a packet is lost, the next
    /// call sends it again.
    ///
    /// - Parameters:
    ///   - begins: whether to make a new key if no rotation is under way.
    ///   - answer: gets the members that cannot take the step, and why.
    func exchangeKeys(begins: Bool, then answer: @escaping KeyAnswer) {
        guard begins, KeyExchange(members, keys: secure.keyring.entries).step == .none else {
            return takeNextStep(then: answer)
        }
        do throws(KeyringError) {
            adopt(try secure.keyring.adding(.random(), in: custody.path)) { engine, failure in
                if let failure { return answer(.failure(failure)) }
                guard let engine else { return answer(.success([:])) }
                engine.takeNextStep(then: answer)
            }
        } catch {
            answer(.failure(error))
        }
    }

    typealias KeyAnswer = @Sendable (Result<[MemberID: String], KeyringError>) -> Void

    private func takeNextStep(then answer: @escaping KeyAnswer) {
        let now = Instant.now()
        let exchange = KeyExchange(members, keys: secure.keyring.entries)
        custody.refusals = custody.refusals.filter { refusal in
            members.contains { $0.member.id == refusal.key && exchange.waitingFor.contains($0.member.name) }
        }
        let message: (KeyFingerprint) -> PeerMessage
        switch exchange.step {
        case .none: return answer(.success([:]))
        case .accept: message = PeerMessage.keyOffer
        case .use: message = PeerMessage.keyInUse
        case .retire: message = PeerMessage.keyRetired
        }
        let keys = exchange.step == .retire ? exchange.former : [exchange.key]
        var ring: Keyring?
        for view in members where view.member.state.isPresent && exchange.waitingFor.contains(view.member.name) {
            for key in keys {
                if view.member.id == setup.local.id {
                    ring = changed(ring ?? secure.keyring, by: message(key), at: now) ?? ring
                } else {
                    tell(message(key), to: view.member.id, at: view.member.endpoint, now)
                }
            }
        }
        guard let ring else { return answer(.success(custody.refusals)) }
        adopt(ring) { engine, failure in
            answer(failure.map { .failure($0) } ?? .success(engine?.custody.refusals ?? [:]))
        }
    }

    private var members: [MemberView] { setup.published.view(at: .now()).members }

    /// Handles a message of another agent about keys. Every sender has a key of the cluster, and so is trusted with all
    /// of them.
    func receive(aboutKeys message: PeerMessage, from sender: Sender, at now: Instant) {
        switch message {
        case .keyOffer(let key):
            guard secure.keyring.key(key) == nil else { return }
            // The answer to an earlier offer may still arrive.
            if custody.handedOver != key { custody.handover = KeyHandover() }
            custody.handedOver = key
            guard let publicKey = custody.handover?.publicKey else { return }
            tell(.keyWanted(key, publicKey: publicKey), to: sender.id, at: sender.endpoint, now)
        case .keyWanted(let key, let publicKey):
            guard let sealed = secure.keyring.key(key)?.sealed(to: publicKey) else { return }
            tell(.keyGranted(key, sealed: sealed), to: sender.id, at: sender.endpoint, now)
        case .keyRefused(_, let reason):
            custody.refusals[sender.id] = reason
        case .keyGranted(let fingerprint, let sealed):
            guard fingerprint == custody.handedOver, secure.keyring.key(fingerprint) == nil,
                let key = custody.handover?.open(sealed),
                key.fingerprint == fingerprint
            else { return }
            do throws(KeyringError) {
                adopt(try secure.keyring.adding(key, in: custody.path), askedBy: sender)
            } catch {
                refuse(sender, because: error)
            }
        default:
            guard let ring = changed(secure.keyring, by: message, at: now) else { return }
            adopt(ring, askedBy: sender)
        }
    }

    /// The keyring after a message about a key; nil if nothing has to change here.
    private func changed(_ ring: Keyring, by message: PeerMessage, at now: Instant) -> Keyring? {
        switch message {
        case .keyInUse(let key):
            return ring.primary.fingerprint == key ? nil : ring.sealing(with: key)
        case .keyRetired(let key):
            if let use = secure.lastUse(of: key), now.nanoseconds - min(use, now.nanoseconds) < NodeEngine.silence {
                return nil
            }
            return ring.retiring(key)
        default:
            return nil
        }
    }

    private func adopt(_ ring: Keyring, askedBy sender: Sender) {
        adopt(ring) { engine, failure in
            guard let failure else { return }
            engine?.refuse(sender, because: failure)
        }
    }

    private func refuse(_ sender: Sender, because error: KeyringError) {
        tell(
            .keyRefused(secure.keyring.newest, reason: "\(error)"), to: sender.id, at: sender.endpoint, .now())
    }

    /// Saves another keyring, then uses it and tells the others. While one is being written, others are ignored: the
    /// agent that leads the rotation asks again.
    ///
    /// - Parameter finish: gets the error if the keyring could not be written, or nil. The engine may have ended by
    ///   then.
    private func adopt(_ ring: Keyring, then finish: @escaping @Sendable (NodeEngine?, KeyringError?) -> Void) {
        guard !custody.isSaving else { return finish(self, nil) }
        custody.isSaving = true
        let path = custody.path
        setup.credentials.run { () -> KeyringError? in
            do throws(KeyringError) {
                try ring.save(to: path)
                return nil
            } catch {
                return error
            }
        } then: { engine, failure in
            engine.custody.isSaving = false
            if failure == nil { engine.use(ring) }
            finish(engine, failure)
        } orElse: {
            finish(nil, nil)
        }
    }

    private func use(_ ring: Keyring) {
        let now = Instant.now()
        secure.replaceKeyring(ring)
        if let key = custody.handedOver, ring.key(key) != nil {
            custody.handover = nil
            custody.handedOver = nil
        }
        setup.published.keys = ring.entries
        setup.logger.notice(
            "the keyring has changed",
            metadata: [
                "event": "keyring-changed", "keys": "\(ring.entries.map { "\($0.fingerprint) \($0.state.rawValue)" })",
            ])
        recordOrigin()
        node.announce(keys: ring.fingerprints, at: now, into: &effects)
        perform(at: now)
        completeRound()
    }
}
