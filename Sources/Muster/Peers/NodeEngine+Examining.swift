import Cluster
import PacketSecurity
import SWIM

extension NodeEngine {
    /// Begins an examination of the members, or asks them once more.
    func examine(_ id: UInt32, round: Int) {
        guard !isFinished else { return }
        let now = Instant.now()
        var examination = examinations[id] ?? Examination(of: examinable, id: id)
        for question in examination.ask(round: round, at: now, clock: BootEpoch.systemMilliseconds()) {
            guard let member = node.membership.member(question.member) else { continue }
            tell(question.message, isLarge: question.isLarge, to: member.id, at: member.endpoint, now)
        }
        examinations[id] = examination
    }

    /// Ends an examination and returns its findings.
    func endExamination(_ id: UInt32) -> [PeerFindings] { examinations.removeValue(forKey: id)?.findings ?? [] }

    /// Present members whose attributes have arrived.
    private var examinable: [MemberID] {
        setup.published.view(at: .now()).members.dropFirst().filter {
            $0.member.state.isPresent && $0.protocolVersion != nil
        }.map(\.member.id)
    }

    /// Handles a message of another agent that is not part of the protocol.
    func receive(peerMessage packet: borrowing RawSpan, from sender: Sender, at now: Instant) {
        guard let message = try? PeerMessage(from: packet) else { return traffic.record(.peerMessage) }
        switch message {
        case .question(let number):
            let answer = PeerMessage.Answer(
                number: number, clock: BootEpoch.systemMilliseconds(), size: packet.byteCount, source: sender.endpoint)
            // The answer is as large as the question, to test the way back, too.
            tell(
                .answer(answer), isLarge: packet.byteCount > PacketWriter.limit / 2, to: sender.id, at: sender.endpoint,
                now)
        case .answer(let answer):
            examinations[UInt32(answer.number >> 32)]?.note(answer, from: sender, at: now)
            noteIntroduction(answer.number, answeredBy: sender, at: now)
        case .checkingOrigin:
            break
        case .roomWanted(let number):
            durability.noteProbe()
            answerWhenSaved(number, to: sender, at: now)
        case .saveWanted(let number, let digest):
            saveOperations(of: sender, digest: digest, for: number, at: now)
        case .written(let number, let failure):
            saveInquiries[number]?.note(failure, of: sender.id)
        case .keyOffer, .keyWanted, .keyGranted, .keyInUse, .keyRetired, .keyRefused:
            receive(aboutKeys: message, from: sender, at: now)
        }
    }

    /// Sends a message. A large one is padded to the size of the largest packet.
    ///
    /// - Parameter id: nil for whichever member has the address.
    func tell(_ message: PeerMessage, isLarge: Bool = false, to id: MemberID?, at endpoint: Endpoint, _ now: Instant) {
        withUnsafeTemporaryAllocation(byteCount: PacketWriter.limit, alignment: 8) { buffer in
            buffer.initializeMemory(as: UInt8.self, repeating: 0)
            var writer = PacketWriter(buffer)
            message.write(to: &writer)
            let plaintext = UnsafeRawBufferPointer(rebasing: buffer[..<(isLarge ? buffer.count : writer.count)])
            let receiver = id.map { PeerID(high: $0.high, low: $0.low) }
            // If members have identities, one copy may become an introduction, which is never answered.
            for _ in 0..<(setup.identity == nil ? 1 : secure.copies(to: receiver)) {
                let count = secure.seal(plaintext.bytes, to: receiver, at: now.nanoseconds, into: sealed)
                transmit(UnsafeRawBufferPointer(rebasing: sealed[..<count]), to: endpoint)
            }
        }
    }
}
