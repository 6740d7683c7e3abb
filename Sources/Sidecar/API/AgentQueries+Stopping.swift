import Cluster
import Muster
import MusterAPI
import Placement
import SWIM

extension AgentQueries {
    /// Whether a member can stop.
    ///
    /// - Parameters:
    ///   - name: the member; nil: the agent's own node, which is about to stop and hands its leaders over.
    ///   - names: members that would be down at the same time.
    func stop(_ name: String?, with names: [String] = [], terms: StopTerms = StopTerms()) async throws(Problem)
        -> StopRecord
    {
        let others = try names.map { name throws(Problem) in try memberView(name).member.id }
        let member = try name.map { name throws(Problem) in try memberView(name).member }
        let askedAt = Instant.now()
        var answer = await source.stopAnswer(for: member?.id, with: others, terms: terms, askedAt: askedAt)
        if answer?.needsLook == true {
            await broker?.freshLooks.wait()
            answer = await source.stopAnswer(for: member?.id, with: others, terms: terms, askedAt: askedAt)
        }
        guard let answer else {
            throw Problem(type: "not-serving", title: "the node is not running", status: 503)
        }
        let view = source.view
        var record = StopRecord(
            answer, of: member?.name ?? source.localMember.name, names: AgentQueries.names(view), words: words)
        record.rollObstacle = RollObstacle(toRestarting: record.node, answer, in: view)?.text(words: words)
        if !names.isEmpty { record.with = names }
        return record
    }
}
