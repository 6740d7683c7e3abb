import Synchronization

/// Compares a newly started adapter with the running one, before a reload replaces that.
///
/// Only the running adapter still has the former credentials. What fails with those, too, is no reason to keep them: a
/// reload must work while the broker is down, and after the former password was revoked.
struct CredentialTrial {
    let broker: BrokerExchange
    /// Starts an adapter with the new settings.
    let inquiry: BrokerInquiry
    /// False if Muster changes nothing, so that a read-only user is enough.
    let needsWriteAccess: Bool

    /// What works now and would fail after the reload; nil if there is nothing.
    func regression() async -> String? {
        guard broker.isAnswering else { return nil }
        switch await inquiry.look() {
        case .failure(let failure):
            // The broker may have stopped since the last poll.
            await broker.freshLooks.wait()
            return broker.isAnswering ? failure.description : nil
        case .success(let answer):
            guard needsWriteAccess, let problems = answer.sight.problems, !problems.isEmpty else { return nil }
            guard let check = broker.checkAdapter.withLock({ $0 }), let former = await check() else { return nil }
            // The texts cannot be compared, because they may name lines of the file that has changed.
            return problems.count > former.count ? problems.joined(separator: "; ") : nil
        }
    }
}
