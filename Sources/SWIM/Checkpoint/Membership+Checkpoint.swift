extension Membership {
    /// Saves this value, or restores it from a checkpoint of the same member with the same configuration.
    ///
    /// All fields that a later call reads are listed here, except the parameters, and ``localIncarnation`` and
    /// ``nextDeadline``, which are computed from the others.
    package mutating func exchange(with parts: inout CheckpointParts) throws {
        var contents = table.contents
        try parts.exchange(&contents)
        if parts.isRestoring { try table.restore(contents) }
        try parts.exchange(&clock)
        try parts.exchange(&isSuperseded)
        try parts.exchange(&awaited)
        try parts.exchange(&contact)
        try parts.exchange(&stateDigest)
        try parts.exchange(&nextGossip)
        try parts.exchange(&informant)
        try parts.exchange(&outdatedClaim)
        try parts.exchange(&lastSequence)
        try parts.exchange(&health)
        try parts.exchange(&random)
        try parts.exchange(&probing)
        try parts.exchange(&relays)
        try parts.exchange(&timers)
        try parts.exchange(&retentions)
        try parts.exchange(&pendingRefutation)
        try parts.exchange(&leaving)
        try parts.exchange(&healing)
        try parts.exchange(&doubts)
        try parts.exchange(&rollCall)
        try parts.exchange(&joining)
        try parts.exchange(&queue)
        try parts.exchange(&identity)
        try parts.exchange(&reconciliation)
        try parts.exchange(&statistics)
        try parts.exchange(&patienceUntil)
        try parts.exchange(&wasAwayAt)
        try parts.exchange(&limits)
        if parts.isRestoring { updateDeadline() }
    }
}
