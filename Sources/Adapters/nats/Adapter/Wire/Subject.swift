/// The subjects of the requests that the adapter sends.
enum Subject {
    // In the system account.
    static let moves = "$JS.API.ACCOUNT.STREAM.MOVE."
    static let streamAdvisories = "$JS.EVENT.ADVISORY.STREAM.>"
    static let metaStepDown = "$JS.API.META.LEADER.STEPDOWN"
    static func everyServer(_ page: String) -> String { "$SYS.REQ.SERVER.PING.\(page)" }
    static func server(_ id: String, _ page: String) -> String { "$SYS.REQ.SERVER.\(id).\(page)" }
    static func move(_ key: GroupKey) -> String { "\(moves)\(key.account).\(key.stream)" }
    static func cancelMove(_ key: GroupKey) -> String {
        "$JS.API.ACCOUNT.STREAM.CANCEL_MOVE.\(key.account).\(key.stream)"
    }

    // In the stream's account.
    static let accountInfo = "$JS.API.INFO"
    static let streamNames = "$JS.API.STREAM.NAMES"
    static func info(_ key: GroupKey) -> String { "$JS.API.STREAM.INFO.\(key.stream)" }
    static func consumerNames(_ key: GroupKey) -> String { "$JS.API.CONSUMER.NAMES.\(key.stream)" }
    static func consumerList(_ key: GroupKey) -> String { "$JS.API.CONSUMER.LIST.\(key.stream)" }
    static func removePeer(_ key: GroupKey) -> String { "$JS.API.STREAM.PEER.REMOVE.\(key.stream)" }
    static func stepDown(_ key: GroupKey) -> String {
        key.consumer.map { "$JS.API.CONSUMER.LEADER.STEPDOWN.\(key.stream).\($0)" }
            ?? "$JS.API.STREAM.LEADER.STEPDOWN.\(key.stream)"
    }
}
