public import MusterAPI
import NIOCore
import NIOHTTP1

/// Requests for operations. A refusal is ``MusterClientError/refused(_:)``, with its rule as the problem's type.
extension MusterClient {
    /// How much longer an agent may take for an order that it first tries out with a plan.
    static let trialTime = TimeAmount.seconds(60)

    /// Sends drains, cordons, maintenance or their ends that take effect together, so that no replica is copied twice.
    public func direct(together requests: [DirectiveRequest]) async throws(MusterClientError) {
        try await direct(requests, flags: [])
    }

    /// The members that elect the coordinator.
    public func voters() async throws(MusterClientError) -> VoterRecord {
        try await get(APIPath.voters)
    }

    /// Changes the voters. Returns once the agent has accepted that; ``voters()`` shows when the change is complete.
    ///
    /// - Parameters:
    ///   - names: 1, 3 or 5 live members.
    ///   - force: whether they take over from a majority that is lost. The lost voters must not run.
    public func setVoters(_ names: [String], force: Bool = false) async throws(MusterClientError) {
        try await post(names, to: APIPath.voters + (force ? "?force" : ""))
    }

    /// The orders for other numbers of replicas that apply, or have ended within the last minute.
    public func resizes() async throws(MusterClientError) -> [ResizeRecord] {
        try await get(APIPath.resizes)
    }

    /// Drains or uncordons one disk of a node. Returns once the agent has accepted that.
    public func directDisk(_ request: DiskRequest) async throws(MusterClientError) {
        try await directDisk(request, flags: [])
    }

    /// Gives topics another number of replicas. Returns once the agent has accepted that.
    public func resize(_ order: ResizeRecord) async throws(MusterClientError) {
        try await resize(order, flags: [])
    }

    /// The last rolling restart; nil if there was none.
    package func roll() async throws(MusterClientError) -> RollRecord? {
        do throws(MusterClientError) {
            return try await get(APIPath.roll)
        } catch {
            if case .refused(let problem) = error, problem.type == "no-roll" { return nil }
            throw error
        }
    }

    /// Begins or renews a node's turn.
    package func give(_ turn: RollRecord) async throws(MusterClientError) {
        try await post(turn, to: APIPath.roll)
    }

    package func endRoll(token: String, isFinished: Bool) async throws(MusterClientError) {
        _ = try await send(
            APIPath.roll + "?token=\(Self.escape(token))&finished=\(isFinished)", method: .DELETE, accepting: [200])
    }
}
