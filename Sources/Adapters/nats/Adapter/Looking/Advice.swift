/// The commands of the `nats` tool that Muster recommends. The tool takes the server and the user from its context.
enum Advice {
    /// Without `--force` the tool first asks the offline stream for its state, and gives up.
    static let deleteStream = "nats stream rm {2} --force # in the account {1}; works although it reports a timeout"

    static let cancelMove =
        "nats request '$JS.API.ACCOUNT.STREAM.CANCEL_MOVE.'{1}.{2} '{}' # in the system account; \(withoutLeader)"

    /// Only a group's leader responds to a change.
    private static let withoutLeader = "works even if it gets no response"

    /// Updates a stream or a consumer.
    ///
    /// - Parameter configuration: ``JSON/portableText``
    static func update(isConsumer: Bool, to configuration: String) -> String {
        let request =
            isConsumer
            ? #"'$JS.API.CONSUMER.CREATE.'{2}.{3} '{"stream_name":"'{2}'","config":\#(configuration)}'"#
            : "'$JS.API.STREAM.UPDATE.'{2} '\(configuration)'"
        return "nats request \(request) # in the account {1}; \(withoutLeader)"
    }

    static let checkAccount = "its usage is unknown because the account is not responding; try: nats account info"

    /// Without `--force` the tool needs a terminal.
    static func remove(server: String) -> String {
        "nats server cluster peer-remove \(server) --force # in the system account"
    }

    static func rescueMetaGroup(quorum: Int) -> String {
        #"nats request '$JS.API.META.RESCUE' '{"quorum_needed":\#(quorum)}' # in the system account"#
    }

    /// What to do about a replica that has stopped.
    static func restart(_ server: String) -> String {
        "restart \(server) once 'muster ok-to-stop' allows it, after fixing any write error in its log"
    }

    /// What to do if a copy does not fit into an account's quota.
    ///
    /// - Parameter removable: a dead server whose removal would free some of it.
    static func raiseQuota(orRemove removable: String?) -> String {
        let advice = "raise it, or delete messages"
        // The contract limits the text, and the name has to be one word for a shell.
        guard let name = removable, name.utf8.count <= 100,
            name.allSatisfy({ $0.isLetter || $0.isNumber || "-_.".contains($0) })
        else { return advice }
        return "\(advice); if the dead server will not return, run: \(remove(server: name))"
    }
}
