// Topics, the partitions of a selection, and what a failure would stop.

const conditions = {
  ok: ["good", "healthy"], underReplicated: ["watch", "under-replicated"], leaderless: ["bad", "no leader"],
  withoutMajority: ["bad", "no quorum"], withoutReplica: ["bad", "no live replica"], absent: ["plain", "not created"],
};

/** What brokers do whose agents are away is not known. */
function conditionOf(record) {
  const away = record.away ?? [];
  const leader = record.replicas.find((replica) => replica.role === "leader");
  const isUnknown = record.condition === "leaderless" ? away.includes(leader?.member)
    : away.length > 0 && ["withoutMajority", "withoutReplica"].includes(record.condition);
  const [tone, text] = ["ok", "underReplicated"].includes(record.condition) && record.takesWrites === false ? ["bad", "under min ISR"]
    : conditions[record.condition];
  return make("td.one-line", { "data-tone": tone }, make("span.sign", {}, text + (isUnknown ? " known" : "")));
}

function replicaTag(replica, record) {
  if (replica.state === "missing") return tag("bad", `${replica.member} missing`);
  if (replica.state === "catchingUp") return tag("watch", `${replica.member} catching up`);
  return replica.member === record.leader ? tag("info", `${replica.member} leads`) : tag("plain", replica.member);
}

/** One line for each consequence of a failure, the worst first. */
function consequences({ quorums, offline, stalled }) {
  const line = (text, { count: number, examples }) =>
    number > 0 && make("p", {}, `${text}: ${examples.join(", ")}${number > examples.length ? ` and ${figure(number - examples.length)} more` : ""}`);
  return [line("Metadata quorum is lost", quorums), line("No in-sync replica is left", offline), line("Writes stop", stalled)];
}

const isUnseen = (status, members) => !status.ready || members.some((member) => member.unseen);

function showOutages({ outages }, status, members) {
  const shown = outages.slice(0, limitOf("outages", 4));
  const places = members.some((member) => member.domain.length) ? "node or rack" : "node";
  fill(at("outages"), panelTitle(`If one ${places} fails`), shown.length > 0 && make("ul.rows", {}, shown.map((outage) =>
    make("li", { "data-tone": "watch" }, make("b.sign", {}, `${outage.kind} `, selectionLink(outage.kind, outage.name)), consequences(outage)))),
  moreButton("outages", shown.length, outages.length),
  isUnseen(status, members) ? make("p.sign", { "data-tone": "watch" }, "More may stop, because Muster cannot see everything.")
    : !outages.length && make("p.sign", { "data-tone": "good" }, status.healthy ? "Nothing stops." : "Nothing more stops."));
}

function showTopics({ topicCount, topics, hottest }, status, search) {
  const noun = status.noun ?? "partition";
  const title = noun === "partition" ? "Topics" : `${noun[0].toUpperCase()}${noun.slice(1)}s`;
  const facts = (topic) =>
    [noun === "partition" && count(topic.partitions, noun), size(topic.bytes), topic.traffic && `${size(topic.traffic)}/s`].filter(Boolean).join(" · ");
  fill(at("topics"), panelTitle(title, search ? `${figure(topicCount)} match` : figure(topicCount)),
    make("ul.rows", {}, topics.map((topic) => make("li.heading", {},
      make("span", {}, selectionLink("topic", topic.name), topic.unhealthy > 0 && [" ", tag("watch", `${figure(topic.unhealthy)} not healthy`)]),
      make("small", {}, facts(topic))))),
    moreButton("topics", topics.length, topicCount),
    !search && hottest.length > 0 && [make("h3", {}, "Most written to"), make("ul.rows", {}, hottest.map(({ partition, traffic }) =>
      make("li.heading", {}, selectionLink("topic", partition.replace(/\/\d+$/, ""), partition, partition), make("small", {}, `${size(traffic)}/s`))))]);
}

/** `records` has one more than are shown, and is null if the agent knows no such node or topic. */
function showSelection({ kind, name }, records, summary, status, members) {
  at("selection").hidden = !kind;
  if (!kind) return;
  const inside = members.filter((member) => `${member.domain.join(" / ")} / `.startsWith(`${name} / `));
  const outage = summary.outages.find((each) => each.kind === kind && each.name === name);
  const isKnown = kind === "rack" ? inside.length > 0 : records !== null || outage !== undefined;
  const all = (records ?? []).filter((record) => kind !== "partitions" || record.condition !== "ok" || record.takesWrites === false);
  const shown = all.slice(0, limitOf("selection", selectionLimit));
  const title = { node: `Node ${name}`, rack: `Rack ${name}`, topic: name, partitions: "Partitions that are not healthy" }[kind];
  const harmless = isUnseen(status, members) ? "Unknown, because Muster cannot see everything." : "Nothing stops.";
  fill(at("selection"),
    make("div.heading", {}, panelTitle(title), make("a", { href: addressOf({ kind: "", name: "" }), "data-key": "close" }, "Close")),
    !isKnown && make("p.quiet", {}, `The agent knows no such ${kind}.`),
    isKnown && ["node", "rack"].includes(kind) && make("ul.notices", {}, make("li", { "data-tone": outage ? "watch" : "good" },
      make("b.sign", {}, `If this ${kind} fails`), outage ? consequences(outage) : make("p", {}, harmless))),
    kind === "rack" && make("p", {}, inside.flatMap((member) => [selectionLink("node", member.name), " "])),
    isKnown && kind !== "rack" && !shown.length && make("p.quiet", {}, "No partitions."),
    shown.length > 0 && table(["Partition", "State", "Replicas", "In sync", "Size", "Writes"], shown.map((record) => [
      make("td.one-line", {}, `${record.topic}/${record.index}`), conditionOf(record), record.replicas.map((replica) => replicaTag(replica, record)),
      make("td.one-line", {}, `${record.inSync} of ${record.replicationFactor || record.replicas.length}`),
      make("td.one-line", {}, size(Math.max(0, ...record.replicas.map((replica) => replica.totalBytes)))),
      make("td.one-line", {}, record.traffic ? `${size(record.traffic)}/s` : ""),
    ])),
    all.length > shown.length && moreButton("selection", shown.length, Number.POSITIVE_INFINITY));
}
