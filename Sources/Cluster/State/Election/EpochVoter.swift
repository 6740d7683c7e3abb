import SWIM

/// Promises epochs: each to one candidate only, and never a lower one than before.
///
/// So a majority that has promised an epoch cannot promise it to another candidate, and a candidate that asks for a
/// lower epoch hears of the higher one. Planning needs no more than that: the partitions' groups protect themselves by
/// refusing lower epochs. Source: the first phase of Paxos, Lamport, "Paxos made simple" (2001), with one register.
struct EpochVoter: Codable {
    /// Epochs beyond this are refused, so that there is always a next one.
    static let largestEpoch: UInt64 = 1 << 56
    /// How far an epoch may be above the highest one that is known.
    ///
    /// Each election raises the epoch by one, so a genuine epoch is never so far ahead. Without this bound, a single
    /// message with an epoch near the largest one would leave none for later coordinators.
    static let largestJump: UInt64 = 1 << 20

    /// The highest epoch that is plausible to a node that knows of `epoch`.
    static func limit(above epoch: UInt64) -> UInt64 {
        epoch >= largestEpoch - largestJump ? largestEpoch : epoch + largestJump
    }

    /// The last promise. It must be durable before a reply that depends on it is sent.
    private(set) var promise: PersistedState
    /// When the promise was last made or renewed since this process started.
    private(set) var renewedAt: Instant?

    init(restored: PersistedState) {
        promise = restored
    }

    /// A voter's answer, and whether the promise has to be made durable first.
    struct Decision: Equatable {
        var isGranted: Bool
        var mustPersist: Bool
    }

    /// Decides on a request.
    ///
    /// - Parameters:
    ///   - highestEpoch: the highest epoch that this node has heard of.
    ///   - isHolderPresent: whether the node that holds the present promise is alive or suspect here.
    ///   - patience: a present holder that has renewed within this time keeps the promise.
    mutating func decide(
        epoch: UInt64, candidate: MemberID, highestEpoch: UInt64 = 0, isHolderPresent: Bool, patience: Nanoseconds,
        at now: Instant
    ) -> Decision {
        if epoch == promise.promisedEpoch, candidate == promise.promisedTo {
            renewedAt = now
            return Decision(isGranted: true, mustPersist: false)
        }
        let limit = EpochVoter.limit(above: max(promise.promisedEpoch, highestEpoch))
        guard epoch > promise.promisedEpoch, epoch <= limit else {
            return Decision(isGranted: false, mustPersist: false)
        }
        if promise.promisedTo != candidate, isHolderPresent, let renewedAt, now - renewedAt < patience {
            return Decision(isGranted: false, mustPersist: false)
        }
        promise = PersistedState(promisedEpoch: epoch, promisedTo: candidate)
        renewedAt = now
        return Decision(isGranted: true, mustPersist: true)
    }
}
