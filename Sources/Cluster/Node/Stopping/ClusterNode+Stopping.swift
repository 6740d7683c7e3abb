import Placement
package import SWIM

/// Stops a node on purpose, without any partition losing its leader or its majority in sync.
///
/// A node that is about to stop announces this in its attributes. The coordinator moves its leaders off and gives it no
/// new replicas. If several nodes are about to stop, each counts the earlier ones as gone already. So two of them never
/// stop together if a partition needs one of them. The request ends with the agent's process, or when the node's broker
/// is back. A shutdown that is scheduled on the host counts as such an announcement.
extension ClusterNode {
    /// Announces that this node is about to stop. Returns whether it can stop now. To be called again and again until
    /// it can.
    ///
    /// - Parameter askedAt: see ``stopAnswer(for:with:terms:askedAt:at:)``.
    /// - Returns: nil if the node is leaving or was superseded, so that it cannot tell.
    package mutating func prepareStop(
        terms: StopTerms = StopTerms(), askedAt: Instant? = nil, at now: Instant, into effects: inout ClusterEffects
    ) -> StopAnswer? {
        if isRecorded { record(.prepareStop(terms, askedAt: askedAt ?? now), at: now) }
        defer { if isRecorded { record(effects) } }
        beginInput(at: now, effects)
        guard !isSilent else { return nil }
        requestStop(at: now)
        let answer = stopAnswer(for: local, terms: terms, askedAt: askedAt, at: now)
        if answer.isFinal { stopRequest?.stage = .agreed }
        publishStopStage(at: now)
        endInput(at: now, into: &effects)
        return answer
    }

    /// Handles a change of the node's machine.
    package mutating func announce(_ status: HostStatus, at now: Instant, into effects: inout ClusterEffects) {
        if isRecorded { record(.host(status), at: now) }
        defer { if isRecorded { record(effects) } }
        beginInput(at: now, effects)
        host = status
        if !isSilent { publishStopStage(at: now) }
        followRoll(at: now)
        endInput(at: now, into: &effects)
    }

    /// How far this node is from stopping; nil if it is not about to stop.
    var stopStage: StopStage? {
        host.stopStage == .agreed ? .agreed : stopRequest?.stage ?? host.stopStage
    }

    private mutating func publishStopStage(at now: Instant) {
        describeItself(at: now) { [stopStage] in $0.stopping = stopStage }
    }

    /// Begins or renews this node's request to stop.
    mutating func requestStop(at now: Instant) {
        stopRequest = stopRequest ?? StopRequest(at: now)
        stopRequest?.until = now + StopRequest.lifetime
    }

    /// Announces that this node stops now, whatever the answer was. Other nodes count it as gone.
    package mutating func stopAnyway(at now: Instant, into effects: inout ClusterEffects) {
        if isRecorded { record(.stopAnyway, at: now) }
        defer { if isRecorded { record(effects) } }
        beginInput(at: now, effects)
        guard stopRequest != nil, !isSilent else { return }
        stopRequest?.stage = .agreed
        publishStopStage(at: now)
        endInput(at: now, into: &effects)
    }

    /// Announces that this node does not stop after all.
    package mutating func cancelStop(at now: Instant, into effects: inout ClusterEffects) {
        if isRecorded { record(.cancelStop, at: now) }
        defer { if isRecorded { record(effects) } }
        beginInput(at: now, effects)
        endStopRequest(at: now)
        endInput(at: now, into: &effects)
    }

    /// The watched groups whose lead the broker should give up now, because this node is about to stop. At most once for
    /// each look.
    mutating func takeHandOvers(at now: Instant) -> [WatchedGroup.ID] {
        guard var request = stopRequest, let lookedAt = polledBroker?.lookedAt, request.handedOverAt != lookedAt,
            polledBroker?.look?.watched.isEmpty == false, act != .never
        else { return [] }
        let led = stopAnswer(for: local, at: now).ledWatched
        guard !led.isEmpty else { return [] }
        request.handOvers += 1
        request.handedOverAt = lookedAt
        stopRequest = request
        return request.handOvers <= StopRequest.mostHandOvers ? led : []
    }

    // MARK: - The end of a request

    /// Ends the request once the broker has stopped and is back: its restart was the reason.
    mutating func noteBroker(isPresent: Bool, at now: Instant) {
        guard let request = stopRequest else { return }
        if !isPresent {
            stopRequest?.hasBrokerStopped = true
        } else if request.hasBrokerStopped {
            endStopRequest(at: now)
        }
    }

    mutating func advanceStopRequest(at now: Instant) {
        if let until = stopRequest?.until, until <= now { endStopRequest(at: now) }
    }

    mutating func endStopRequest(at now: Instant) {
        guard stopRequest != nil else { return }
        stopRequest = nil
        publishStopStage(at: now)
    }
}
