import Cluster
import MusterAPI

extension BrokerLook {
    /// A ``RecoveryProcedure`` as adapters write it.
    struct Recovery: Decodable {
        private(set) var procedure: RecoveryProcedure

        private enum CodingKeys: String, CodingKey, CaseIterable {
            case when, kind, name, node, action, risk, command, on
        }

        init(from decoder: any Decoder) throws {
            try decoder.refuseUnknownKeys(besides: CodingKeys.self)
            let container = try decoder.container(keyedBy: CodingKeys.self)
            procedure = RecoveryProcedure(
                try container.decodeWord(forKey: .when),
                kind: try container.decodeIfPresent(String.self, forKey: .kind),
                action: try container.decode(String.self, forKey: .action),
                command: try container.decodeIfPresent(String.self, forKey: .command))
            procedure.name = try container.decodeIfPresent(String.self, forKey: .name)
            procedure.node = try container.decodeIfPresent(String.self, forKey: .node)
            procedure.risk = try container.decodeIfPresent(String.self, forKey: .risk)
            procedure.host = try container.decodeWordIfPresent(forKey: .on)
        }
    }
}
