import TestSupport
import Testing

@testable import PacketSecurity

/// Members get to know each other while datagrams are lost, delayed and reordered. There is no clock: the time is the
/// number of the round. Members send only their messages, and channels only their answers.
@Suite struct LossyHandshakeTests {
    /// A network that loses datagrams according to a seed, and delivers the others some rounds later.
    private final class Network {
        private struct Datagram {
            var bytes: [UInt8]
            var from: Int
            var to: Int
            var arrival: Int
        }

        let peers: [Peer]
        private(set) var delivered: [(to: Int, message: [UInt8])] = []
        private var underWay: [Datagram] = []
        private var random: SplitMix
        private let lossPercent: UInt64
        private let delays: ClosedRange<Int>
        private var round = 0
        private let haveIdentities: Bool

        init(count: Int, lossPercent: UInt64, delays: ClosedRange<Int>, seed: UInt64, haveIdentities: Bool = false) {
            peers = (1...count).map { number in
                Peer(
                    UInt64(number), version: number == 1 ? .full : .compact,
                    identity: haveIdentities ? .admitted(number) : nil)
            }
            self.haveIdentities = haveIdentities
            self.lossPercent = lossPercent
            self.delays = delays
            random = SplitMix(seed: seed)
        }

        func send(_ message: [UInt8], from: Int, to: Int, bound: Bool = true) {
            launch(peers[from].seal(message, to: bound ? peers[to] : nil), from: from, to: to)
        }

        private func launch(_ bytes: [UInt8], from: Int, to: Int) {
            guard random.below(100) >= lossPercent else { return }
            let delay = delays.lowerBound + Int(random.below(UInt64(delays.count)))
            underWay.append(Datagram(bytes: bytes, from: from, to: to, arrival: round + delay))
        }

        /// Advances by one round: delivers the datagrams that are due, and sends the channels' replies.
        func advance() {
            round += 1
            let due = underWay.filter { $0.arrival <= round }
            underWay.removeAll { $0.arrival <= round }
            for datagram in due {
                let (result, bytes) = peers[datagram.to].open(datagram.bytes, from: peers[datagram.from])
                switch result {
                case .packet: delivered.append((datagram.to, bytes))
                case .reply:
                    // Without identities, no reply is larger than the datagram that it answers.
                    #expect(bytes.count <= datagram.bytes.count || haveIdentities)
                    launch(bytes, from: datagram.to, to: datagram.from)
                case .dropped: break
                }
            }
        }
    }

    /// A member that keeps sending is heard, whatever the loss and however many packets are under way. Each message
    /// arrives at most once, and only at its receiver.
    @Test(.long, arguments: [0, 10, 20, 30] as [UInt64], [1...1, 1...3, 12...12])
    func whoeverGoesOnTalkingIsHeard(lossPercent: UInt64, delays: ClosedRange<Int>) {
        talk(lossPercent: lossPercent, delays: delays, haveIdentities: false)
    }

    @Test(.long, arguments: [0, 10, 20, 30] as [UInt64], [1...1, 1...3, 6...6])
    func whoeverGoesOnTalkingIsHeardWithAnIdentity(lossPercent: UInt64, delays: ClosedRange<Int>) {
        talk(lossPercent: lossPercent, delays: delays, haveIdentities: true)
    }

    private func talk(lossPercent: UInt64, delays: ClosedRange<Int>, haveIdentities: Bool) {
        let count = 4
        for seed in 1...10 as ClosedRange<UInt64> {
            let network = Network(
                count: count, lossPercent: lossPercent, delays: delays, seed: seed, haveIdentities: haveIdentities)
            let pairs = (0..<count).flatMap { from in (0..<count).map { (from, $0) } }.filter { $0.0 != $0.1 }
            for round in 0..<60 as Range<UInt8> {
                for (from, to) in pairs { network.send([UInt8(from), UInt8(to), round], from: from, to: to) }
                network.advance()
            }
            for _ in 0..<40 { network.advance() }
            let messages = network.delivered.map(\.message)
            #expect(Set(messages).count == messages.count, "delivered twice")
            let strays = network.delivered.filter { Int($0.message[1]) != $0.to }
            #expect(strays.isEmpty)
            for (from, to) in pairs {
                // Of sixty messages, those of the first rounds may be lost with the handshake.
                let heard = messages.count { $0[0] == UInt8(from) && $0[1] == UInt8(to) }
                #expect(heard >= 15, "seed \(seed): \(to) heard \(heard) messages of \(from)")
            }
            for peer in network.peers { #expect(peer.addsUp) }
        }
    }

    /// On a slow path, a new member repeats its hello before the first one can be answered. Each hello is confirmed
    /// separately. So the member would never be heard if each hello displaced the one before.
    @Test func helloIsHeardHoweverLongTheWay() {
        for seed in 1...20 as ClosedRange<UInt64> {
            let network = Network(count: 2, lossPercent: 30, delays: 10...10, seed: seed)
            for round in 0..<60 as Range<UInt8> {
                network.send([round], from: 0, to: 1, bound: false)
                network.advance()
            }
            #expect(!network.delivered.isEmpty, "seed \(seed)")
            for peer in network.peers { #expect(peer.addsUp) }
        }
    }

    /// Packets that were recorded before a member's restart are not accepted afterwards, even once their sender is
    /// known again. This also holds if the number of such a packet fits into the new window.
    @Test func recordingsStayOutAfterTheSenderIsKnownAgain() {
        let a = Peer(1)
        let b = Peer(2)
        a.deliver([0], to: b)
        let recorded = (1...5).map { a.seal([$0], to: b) }
        for packet in recorded { #expect(b.open(packet, from: a).bytes.count == 1) }
        for peer in [a, b] { peer.now += 60_000_000_000 }

        let reborn = Peer(2, epoch: 1001)
        reborn.now = b.now
        #expect(a.deliver([6], to: reborn) == [6])
        for packet in recorded {
            let (result, challenge) = reborn.open(packet, from: a)
            #expect(result == .reply(byteCount: 144))
            #expect(a.open(challenge, from: reborn).result == .dropped(.unsolicited))
        }
        #expect(reborn.channel.statistics.opened == 1)
        // A packet that was only delayed is confirmed and delivered.
        let late = a.seal([7], to: reborn)
        let third = Peer(3)
        #expect(third.deliver([0], to: reborn) == [0])
        #expect(reborn.open(late, from: a).bytes == [7])
        #expect(a.addsUp && reborn.addsUp)
    }
}
