/// Names that similar programs use for these commands: kubectl, serf, consul, nodetool, and the tools of Kafka and RabbitMQ.
enum Synonyms {
    /// The command for a word that was typed in a group.
    ///
    /// - Parameters:
    ///   - word: a word that is no command of the group.
    ///   - group: the group, such as `muster` or `muster plan`.
    static func command(for word: String, in group: String) -> String? {
        commands[group]?.first { $0.words.contains(word) }.map { "\(group) \($0.command)" }
    }

    /// All words for a group, to find the nearest one to a misspelt word.
    static func words(in group: String) -> [String] { commands[group]?.flatMap(\.words) ?? [] }

    private static let commands: [String: [(command: String, words: [String])]] = [
        "muster": [
            (
                "uncordon",
                [
                    "undrain", "revive", "untaint", "unfreeze", "uncordoned", "enable", "activate", "readmit",
                    "recommission", "unmaintenance", "undecommission", "unreplace", "rejoin",
                ]
            ),
            ("inspect", ["analyze", "analyse", "audit", "assess", "scan", "survey", "risks", "dry-run"]),
            ("init", ["setup", "configure", "config", "install", "wizard", "bootstrap"]),
            ("cordon", ["taint", "freeze", "disable", "deactivate", "quarantine", "suspend", "ineligible"]),
            ("drain", ["empty", "evict", "evacuate", "vacate", "offload"]),
            ("roll", ["rolling-restart", "rolling", "bounce"]),
            ("voters", ["voter", "quorum", "raft", "controllers"]),
            ("maintenance", ["maint", "downtime", "upgrade", "disablegossip", "stopdaemon"]),
            ("replace", ["swap", "substitute", "migrate", "move", "rename_cluster_node"]),
            ("leave", ["decommission", "quit", "exit", "reset", "unjoin", "retire"]),
            (
                "remove",
                [
                    "force-leave", "forget", "forget_cluster_node", "removenode", "rm", "delete", "kick", "assassinate",
                ]
            ),
            (
                "agent",
                [
                    "start", "run", "serve", "server", "daemon", "start_app", "restart", "validate",
                ]
            ),
            (
                "members",
                [
                    "nodes", "node", "member", "peers", "ring", "list", "ls", "get", "brokers", "hosts", "gossipinfo",
                    "list-peers", "catalog",
                ]
            ),
            (
                "status",
                [
                    "info", "state", "stats", "cluster_status", "cluster-status", "describecluster", "ping",
                    "report", "top", "tpstats", "netstats", "operator",
                ]
            ),
            ("health", ["healthcheck", "health-check", "healthz", "check", "is-ready"]),
            ("doctor", ["diagnostics", "diagnose", "reachability", "rtt", "examine"]),
            ("join", ["join_cluster", "meet"]),
            ("tags", ["tag", "label", "labels", "annotate"]),
            ("reload", ["hup", "refresh", "reconfigure"]),
            (
                "partitions list",
                [
                    "queues", "queue", "partition", "list_queues", "list-queues", "streams",
                    "groups",
                    "describe",
                ]
            ),
            ("topics", ["topic", "create-topic", "declare", "declare_queue"]),
            ("partitions who", ["getendpoints", "where", "leader", "leaders", "locate"]),
            (
                "plan show",
                [
                    "moves", "reassign", "reassignments", "reassign-partitions", "rollout", "repair",
                    "progress",
                ]
            ),
            ("rebalance", ["balance"]),
            ("scale", ["autoscale", "resize", "capacity", "size", "grow", "shrink"]),
            ("events", ["event", "monitor", "watch", "follow", "tail", "log", "logs", "subscribe", "changes"]),
            ("keys generate", ["keygen", "newkey"]),
            ("keys", ["key", "keyring", "secrets"]),
            ("sim", ["simulator", "simulation"]),
        ],
        "muster plan": [
            ("rollback", ["undo", "revert", "back"]), ("cancel", ["abort", "stop", "kill", "delete"]),
            ("pause", ["hold", "suspend", "freeze"]), ("resume", ["continue", "unpause", "start", "go", "restart"]),
            ("show", ["status", "list", "get", "ls", "progress", "describe", "apply", "execute", "run"]),
            ("wait", ["verify", "follow", "join"]), ("confirm", ["accept", "force", "ack"]),
            ("explain", ["why"]), ("make", ["generate", "create", "new", "propose"]),
        ],
        "muster partitions": [
            ("list", ["ls", "all", "status", "describe"]), ("who", ["get", "show", "where", "leader", "holders"]),
            ("explain", ["why"]),
        ],
        "muster topics": [
            ("set", ["create", "add", "declare", "new", "update", "alter", "apply"]),
            ("delete", ["remove", "rm", "drop", "unset"]),
            ("list", ["ls", "get", "show", "describe", "all"]),
        ],
        "muster keys": [
            ("generate", ["new", "create", "gen", "make", "init"]),
            ("rotate", ["exchange", "renew", "rekey", "replace", "install", "use", "remove"]),
            ("show", ["list", "ls", "get", "print", "cat"]),
        ],
        "muster identity": [
            ("generate", ["new", "create", "gen", "make", "init"]), ("admit", ["sign", "add", "accept", "approve"]),
            ("show", ["list", "ls", "get", "print", "request"]),
        ],
        "muster sim": [
            ("run", ["start", "exec", "test"]), ("list", ["ls", "all"]), ("replay", ["trace", "repeat"]),
            ("check", ["validate", "lint"]),
        ],
    ]
}
