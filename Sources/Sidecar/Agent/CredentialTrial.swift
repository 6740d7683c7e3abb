import Synchronization

/// Starts the adapter that takes over after a reload, and compares it with the running one, which polls meanwhile.
///
/// Only the running adapter still has the former credentials. What fails with those, too, is no reason to keep them: a
/// reload must work while the broker is down, and after the former password was revoked.
struct CredentialTrial {
    /// What works now, and would fail after the reload.
    struct Regression: Error {
        var text: String
        /// Whether the new adapter is only too slow, which says nothing about its credentials.
        var isTimeout: Bool = false
    }

    let broker: BrokerExchange
    /// Starts an adapter with the new settings.
    let inquiry: BrokerInquiry
    /// False if Muster changes nothing, so that a read-only user is enough.
    let needsWriteAccess: Bool

    /// The new adapter; nil if the running one fails, so that it can be replaced without a trial.
    func run() async throws(Regression) -> AdapterSuccessor? {
        guard broker.isAnswering else { return nil }
        switch await inquiry.startSuccessor() {
        case .failure(let failure):
            // The broker may have stopped since the last poll.
            await broker.freshLooks.wait()
            guard broker.isAnswering else { return nil }
            throw Regression(text: failure.description, isTimeout: failure.isTimeout)
        case .success(let (successor, sight)):
            // The texts cannot be compared, because they may name lines of the file that has changed.
            if needsWriteAccess, let problems = sight.problems, !problems.isEmpty,
                let former = await broker.checkAdapter.withLock({ $0 })?(), problems.count > former.count
            {
                throw Regression(text: problems.joined(separator: "; "))
            }
            return successor
        }
    }
}
