public import MusterAPI

extension MusterNode {
    /// This node's tags.
    public var tags: TagRecord { tagStore.record }

    /// Changes the tags of this running node, all together or not at all. The changes override the configured tags, and
    /// survive a restart. Returns once they are on disk; other members learn of them by gossip.
    ///
    /// - Parameters:
    ///   - set: the tags to add or replace.
    ///   - delete: the keys of the tags to remove, even if they are configured.
    ///   - reset: the keys that follow the configuration again.
    @discardableResult
    public func updateTags(
        set: [String: String] = [:], delete: [String] = [], reset: [String] = []
    ) async throws(Problem) -> TagRecord {
        let request = TagRequest(set: set, delete: delete, reset: reset)
        let problem: Problem? = await withCheckedContinuation { continuation in
            let answer = { @Sendable (problem: Problem?) in continuation.resume(returning: problem) }
            if !gateway.submit({ $0.updateTags(request, then: answer) }) { answer(.nodeNotRunning) }
        }
        if let problem { throw problem }
        return tags
    }
}
