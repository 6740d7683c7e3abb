import Cluster

/// What an operator does with the disks of a Kafka broker once they have no replica.
enum DiskRemoval {
    /// A headline, and numbered steps. A step's command follows on an indented line.
    ///
    /// - Parameter metadata: those of these disks that may hold the metadata log, and `voter`, `copy` or `unknown`.
    /// - Parameter node: the name of the broker's agent; nil without agents.
    static func steps(for paths: [String], broker id: String, node: String?, metadata: (paths: [String], kind: String)?)
        -> String
    {
        let list = paths.joined(separator: ", ")
        let (verb, pronoun) = paths.count == 1 ? ("has", "it") : ("have", "them")
        var headline = "\(list) of broker \(id) \(verb) no replica"
        var steps = [
            stop(broker: id, hasAgent: node != nil, mayVote: metadata?.kind != "copy"), cordonDeletion(broker: id),
            emptinessCheck(of: paths),
        ]
        var settings = "In server.properties, take \(list) out of log.dirs"
        var start = "Start the broker."
        if let (holders, kind) = metadata {
            let path = holders.joined(separator: " or ")
            let subject = paths.count == 1 ? "" : "\(path) "
            if kind == "copy" {
                settings += ", and delete metadata.log.dir if it is on \(path). The broker fetches that log again"
            } else {
                let isKnown = kind == "voter"
                headline += ", but \(subject)\(isKnown ? "holds" : "may hold") a controller's metadata log"
                steps.append(logCopy(from: holders, isKnown: isKnown))
                settings += ", and set metadata.log.dir to NEW_DIR\(isKnown ? "" : " if you have copied the log")"
                start =
                    "Start the broker. Keep the old disk until Kafka has its topics, and node \(id) its former role:"
                    + command(#"kafka-metadata-quorum.sh --bootstrap-controller "$CONTROLLER" describe --replication"#)
            }
        }
        steps += [settings + ".", replacement, start] + refill(of: paths, node: node)
        let numbered = steps.enumerated().map { "\($0.offset + 1). \($0.element)" }
        return (["\(headline). To remove or replace \(pronoun), as Kafka's user on that host:"] + numbered)
            .joined(separator: "\n")
    }

    /// An agent keeps a path empty for as long as its broker has it.
    private static func refill(of paths: [String], node: String?) -> [String] {
        let step = "Wait for 'muster health --wait 10m', and then fill a new disk with 'muster rebalance'"
        guard let node else { return [step + ", both with --bootstrap-server."] }
        let words = ([node] + paths.flatMap { ["--disk", $0] }).map(ShellWord.quoted).joined(separator: " ")
        return [
            "If a new disk has the old path, open it:" + command("muster uncordon \(words)"),
            step + " and 'muster plan wait'.",
        ]
    }

    private static func command(_ text: String) -> String { "\n     " + text }

    /// A running agent would set the cordon again.
    private static func stop(broker id: String, hasAgent: Bool, mayVote: Bool) -> String {
        let check =
            hasAgent
            ? "'muster ok-to-stop --self --hand-over --wait 10m'"
            : "'muster ok-to-stop \(ShellWord.quoted(id)) --wait 10m' with --bootstrap-server"
        return "Stop the broker, once \(check) allows it."
            + (mayVote ? " If it is the only controller, first \(hasAgent ? "stop its agent and " : "")do step 2." : "")
    }

    /// A broker whose cordon names a path outside `log.dirs` starts without its dynamic configs.
    private static func cordonDeletion(broker id: String) -> String {
        "With Kafka 4.3 or later, delete its cordon. CONTROLLER is the HOST:PORT of a running controller:"
            + command(
                #"kafka-configs.sh --bootstrap-controller "$CONTROLLER" --alter --entity-type brokers "#
                    + "--entity-name \(ShellWord.quoted(id)) --delete-config cordoned.log.dirs")
    }

    /// A partition may be created on a disk while it has no cordon.
    private static func emptinessCheck(of paths: [String]) -> String {
        let folders = paths.map { ShellWord.quoted($0 + "/") }.joined(separator: " ")
        return "If this lists a replica on a disk that has not failed, start the broker and drain again:"
            + command("find \(folders) -mindepth 1 -maxdepth 1 -name '*-*[0-9]' ! -name __cluster_metadata-0")
    }

    /// The vote belongs to the ID in the directory's `meta.properties`. So the whole directory is copied, and never
    /// over another one that Kafka uses. Nor into one: Kafka does not start if a log directory has a foreign folder.
    private static func logCopy(from holders: [String], isKnown: Bool) -> String {
        let (path, isOne) = (holders.joined(separator: " or "), holders.count == 1)
        let words = ["/__cluster_metadata-0", "/."].map { isOne ? ShellWord.quoted(path + $0) : #""$OLD_DIR\#($0)""# }
        let condition =
            isKnown
            ? "Copy" : "If metadata.log.dir, or else the first of log.dirs, is on \(isOne ? "that disk" : path), copy"
        return
            "\(condition) the log to NEW_DIR: the new disk's log directory itself, or a new directory that is in no log "
            + "directory, as for a swap in the same bay. "
            + (isOne
                ? "If metadata.log.dir is set, use it in place of \(path)." : "OLD_DIR is that setting's directory.")
            + " Go on only if this succeeds:"
            + command(
                #"ls -d \#(words[0]) && test ! -e "$NEW_DIR/meta.properties" && "#
                    + #"test ! -e "$(dirname "$NEW_DIR")/meta.properties" && cp -av \#(words[1]) "$NEW_DIR""#)
    }

    /// The first of `log.dirs` may hold the metadata log, so a new directory comes last.
    private static let replacement: String =
        "For a new disk, append its directory to log.dirs, and format it. Any meta.properties has the cluster's ID:"
        + command(
            #"kafka-storage.sh format --ignore-formatted --no-initial-controllers --cluster-id="$CLUSTER_ID" "#
                + #"--config "$SERVER_PROPERTIES""#)
}
