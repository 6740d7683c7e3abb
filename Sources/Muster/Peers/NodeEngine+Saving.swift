import Cluster
import SWIM

/// Both sides of a ``SaveInquiry``.
extension NodeEngine {
    /// Begins or continues an inquiry. Call it again while its outcome is open.
    func inquire(_ number: UInt64, about subject: SaveInquiry.Subject) -> SaveInquiry.Outcome? {
        guard !isFinished else { return nil }
        let (now, local) = (Instant.now(), setup.local.id)
        if saveInquiries[number] == nil {
            saveInquiries[number] = SaveInquiry(local: local, at: now)
            if subject == .room { durability.noteProbe() }
            whenSaved(at: now) { engine, failure in engine.saveInquiries[number]?.note(failure, of: local) }
        }
        let voters = node.savingVoters
        let question: PeerMessage =
            subject == .room ? .roomWanted(number) : .saveWanted(number, digest: node.digest(ofOperationsOf: local))
        let due = saveInquiries[number]?.takeDue(among: voters, at: now) ?? []
        for voter in due { tell(question, to: voter.id, at: voter.endpoint, now) }
        let outcome = saveInquiries[number]?.outcome(among: [node.membership.localMember] + voters, at: now)
        if case .open? = outcome { return outcome }
        saveInquiries[number] = nil
        return outcome
    }

    /// Saves a member's operations, if gossip has brought them. Otherwise that member asks again.
    func saveOperations(of sender: Sender, digest: UInt64, for number: UInt64, at now: Instant) {
        guard node.keepsOperations(of: sender.id, digest: digest) else { return }
        durability.note(node.stateToSave(at: now))
        answerWhenSaved(number, to: sender, at: now)
    }

    func answerWhenSaved(_ number: UInt64, to sender: Sender, at now: Instant) {
        whenSaved(at: now) { engine, failure in
            engine.tell(.written(number, failure: failure), to: sender.id, at: sender.endpoint, .now())
        }
    }
}
