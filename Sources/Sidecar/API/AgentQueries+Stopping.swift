import Cluster
import Muster
import MusterAPI
import Placement
import SWIM

extension AgentQueries {
    /// Whether a member can stop.
    ///
    /// - Parameter name: the member; nil: the agent's own node, which is about to stop and hands its leaders over.
    func stop(_ name: String?) async throws(Problem) -> StopRecord {
        let member = try name.map { name throws(Problem) in try memberView(name).member }
        let askedAt = Instant.now()
        var answer = await source.stopAnswer(for: member?.id, askedAt: askedAt)
        if answer?.needsLook == true {
            await broker?.freshLooks.wait()
            answer = await source.stopAnswer(for: member?.id, askedAt: askedAt)
        }
        guard let answer else {
            throw Problem(type: "not-serving", title: "the node is not running", status: 503)
        }
        let view = source.view
        var record = StopRecord(
            answer, of: member?.name ?? source.localMember.name, names: AgentQueries.names(view), words: words)
        record.rollObstacle = RollObstacle(toRestarting: record.node, answer, in: view)?.text(words: words)
        return record
    }
}
