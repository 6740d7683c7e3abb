/// The paths of the local HTTP interface. Names in paths are percent-encoded.
public enum APIPath {
    /// The status page: shows the cluster live in a browser.
    public static let page = "/"
    /// The description of this interface in OpenAPI 3.1.
    public static let description = "/openapi.json"
    /// The ``Status`` of the agent and its cluster.
    public static let status = "/v1/status"
    /// All members as an array of ``MemberRecord``. `/v1/members/{name}` is one of them. `DELETE` forgets a dead member, and with `?force`
    /// also a live one.
    public static let members = "/v1/members"
    /// `GET`: the tags of the agent's node, as a ``TagRecord``. `POST`: changes them, with any of
    /// `{"set": {"role": "web"}, "delete": ["canary"], "reset": ["zone"]}`.
    public static let tags = "/v1/tags"
    /// `POST`: an array of gossip addresses. The answer has the names of the members that the agent has met there. It is a
    /// ``Problem`` with status 409 if none has responded within three seconds.
    public static let join = "/v1/join"
    /// The last part of the path of a member's ``StopRecord``: `/v1/members/{name}/stop`. With `?with=n4,n5` these members count as
    /// stopped, too.
    public static let memberStop = "stop"
    /// `POST`: announces that the agent's node is about to stop. Its leaders move off, and the ``StopRecord`` says whether it can stop now.
    /// Repeat the request until it can. With `?anyway` a node that was told not to stop says that it does, so
    /// that the others count it as gone. `DELETE`: the node does not stop after all.
    public static let stop = "/v1/stop"
    /// Tests how the queried agent reaches the other members, as an array of ``ExaminationRecord``. Takes about a
    /// second.
    public static let examination = "/v1/examination"
    /// Topics, the hottest partitions and what each failure would stop, as a ``SummaryRecord``. `?search=` keeps the topics
    /// whose names contain a text, and `?limit=` so many of them.
    public static let summary = "/v1/summary"
    /// What the agent has seen happen since its start, as an array of at most a thousand ``HistoryRecord``s, the oldest first.
    /// `?limit=` keeps the newest ones.
    public static let history = "/v1/history"
    /// All partitions as an array of ``PartitionRecord``. `?topic=` keeps those of one topic, and `?member=` those with a replica
    /// on one member. With `?limit=` the unhealthy ones come first.
    /// `/v1/partitions/{topic}/{index}` is one of them.
    public static let partitions = "/v1/partitions"
    /// The newest plan as a ``PlanRecord``; a ``Problem`` with status 404 if there is none yet. With `?limit=` it lists
    /// only so many open moves, the running ones first, and so many of the proposal and of the refusals.
    public static let plan = "/v1/plan"
    /// `POST`: an ``ApprovalRecord`` that names the present proposal. The answer has status 202 if it is accepted.
    /// Otherwise it is a ``Problem`` with status 409.
    public static let approval = "/v1/plan/approval"
    /// Whether the cluster needs more members, as a ``ScaleRecord``.
    public static let scale = "/v1/scale"
    /// `GET`: the operators' directives as an array of ``DirectiveRecord``. `POST`: a ``DirectiveRequest``. The answer has status 202 if
    /// the request is accepted. Otherwise it is a ``Problem`` with status 409, whose type is the rule that forbids the request. An
    /// array of drains, cordons, maintenance and their ends is accepted or refused as a whole.
    public static let directives = "/v1/directives"
    /// `GET`: the voters, as a ``VoterRecord``. `POST`: an array with the names of the next voters, answered like a directive.
    /// With `?force` they take over from a majority that is lost.
    public static let voters = "/v1/voters"
    /// `GET`: the last rolling restart, as a ``RollRecord``. `POST`: begin or renew a turn, answered like a directive.
    /// `DELETE` with `?token=` ends that roll, and `&finished=true` says that it needs no resuming.
    public static let roll = "/v1/roll"
    /// `GET`: the orders for other numbers of replicas, as an array of ``ResizeRecord``. `POST`: one, answered like a directive.
    public static let resizes = "/v1/resizes"
    /// `POST`: a ``DiskRequest``, answered like a directive. ``MemberRecord/disks`` shows its effect.
    public static let disks = "/v1/disks"
    /// `POST`: a ``PreflightRequest``. The answer is a ``PreflightRecord``, and nothing has changed.
    public static let preflight = "/v1/preflight"
    /// The last part of the path of a partition's ``ExplanationRecord``: `/v1/partitions/{topic}/{index}/explanation`.
    public static let explanation = "explanation"
    /// A stream of ``EventRecord``s, one JSON object per line; server-sent events for clients that accept `text/event-stream`. With
    /// `?include=tags,partitions`, or one of these words, the lines are ``UpdateRecord``s.
    public static let events = "/v1/events"
    /// A stream of ``ChangeRecord``s, one JSON object per line: few, large and certain changes instead of every event.
    public static let changes = "/v1/changes"
    /// `GET`: the progress of the rotation of the cluster's key, as a ``KeyExchangeRecord``. `POST`: take the next step. With `?begin` the
    /// agent makes a new key if no rotation is under way. With `?force` rotation continues although an absent member lacks the new key.
    public static let keys = "/v1/keys"
    /// `GET`: the topics in force, as an array of ``TopicRecord``. `POST`: topics for all members, in the format of a file with topics, as
    /// JSON or YAML. They override the members' files. `DELETE /v1/topics/{name}`: the files apply again.
    public static let topics = "/v1/topics"
    /// The recording of what the agent's node has received, for `muster sim replay --recording`: bytes that only the same release
    /// understands. A ``Problem`` with status 404 if the agent keeps none.
    public static let recording = "/v1/debug/recording"
    /// The ``SetupRecord`` for `muster sim init`.
    public static let setup = "/v1/debug/setup"
    /// `POST`: read the configuration again. The answer is a ``ReloadRecord``. If the file is wrong, it is a ``Problem`` with status 422,
    /// and nothing has changed.
    public static let reload = "/v1/reload"
    /// `POST`: leave the cluster and stop the agent. The answer has status 202, and comes before the agent has stopped.
    /// It is refused with status 409 if the voters need the node, unless `?force` is given, and if data would be left
    /// behind, unless `?now` is given.
    public static let leave = "/v1/leave"
    /// The ``BrokerRecord`` of the agent's broker; a ``Problem`` with status 404 if the agent's driver has no broker.
    public static let broker = "/v1/broker"
    /// A stream of `DesiredRecord`s for the agent's broker, one JSON object per line.
    public static let brokerDesired = "/v1/broker/desired"
    /// `POST`: an `ActualReport` of the agent's broker. The answer is a `BrokerReceipt`.
    public static let brokerActual = "/v1/broker/actual"
    /// `POST`: a `BrokerAck` of the agent's broker. The answer is a `BrokerReceipt`.
    public static let brokerAck = "/v1/broker/ack"
    /// 200 while the protocol's loop runs. Otherwise 503: then only a restart of the agent helps.
    public static let live = "/livez"
    /// 200 while the agent is ready, otherwise 503. The body is always a ``Readiness``; with `?verbose` it has every check.
    ///
    /// Over the socket, an agent is ready once it has joined its cluster. Over TCP, where orchestrators ask, it is ready once it can serve,
    /// even alone: if Pods start one after the other, the first has to be ready before the others start.
    public static let ready = "/readyz"
    /// The agent's metrics, in Prometheus' text format.
    public static let metrics = "/metrics"
    /// The addresses of all present members' metrics, in the format of Prometheus' `http_sd_configs`.
    public static let scrapeTargets = "/v1/sd/prometheus"
}
