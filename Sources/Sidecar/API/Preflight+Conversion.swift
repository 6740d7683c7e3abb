package import Cluster
package import MusterAPI
import Placement

extension PreflightRecord {
    package init(_ preflight: Preflight, despite overrides: [RiskFlag], mostMoves: Int = 1_000) {
        let findings = preflight.findings.map { finding in
            var record = Finding(
                rule: finding.reason.rule, text: finding.reason.text, refuses: finding.severity != .warning)
            if case .refusal(let flag?) = finding.severity {
                record.flag = flag.rawValue
                record.refuses = !overrides.contains(flag)
            }
            record.remedy = finding.remedy.map(RemedyRecord.init)
            return record
        }
        let moves = preflight.reassignments.prefix(mostMoves).map {
            Move(partition: $0.partition.description, add: $0.add, remove: $0.remove, bytes: $0.bytes)
        }
        self.init(findings: findings, moves: moves, moveCount: preflight.reassignments.count, bytes: preflight.bytes)
        if !preflight.lostNodes.isEmpty { lostNodes = preflight.lostNodes }
    }
}

extension RemedyRecord {
    init(_ remedy: Remedy) {
        self.init(rule: remedy.rule, text: remedy.text, command: remedy.action.arguments)
        (shell, host, risk) = (remedy.shell, remedy.host, remedy.risk)
        switch remedy.condition {
        case .none: break
        case .otherBalancerOff: condition = "other-balancer-off"
        case .lost(let names):
            condition = "nodes-lost"
            nodes = names
        }
    }
}
