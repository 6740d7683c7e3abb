// The members: in the picture, and as a table.

const memberTones = { alive: "good", suspect: "watch", dead: "bad", left: "plain" };
const agentWords = { alive: "up", suspect: "suspected", dead: "down", left: "left" };
const brokerTones = { up: "good", down: "bad", unknown: "watch" };

/** Empty if the member has no broker, or has left without replicas. */
const brokerStateOf = ({ brokerState, state, replicas }) =>
  (brokerState === "none" || (state === "left" && !replicas && brokerState !== "up") ? "" : brokerState);

/** The states of a member's broker and agent, and both together in the words of the replay. */
function standingOf(member, status) {
  const [broker, agent] = [brokerStateOf(member), agentWords[member.state]];
  const isFlapping = status.coordination.holds.some((hold) => hold.rule === "flapping" && hold.subject === member.name);
  const isTroubled = isFlapping || broker === "unknown" || status.faults.some((fault) => fault.nodes?.includes(member.name));
  const isAgentGone = ["down", "left"].includes(agent);
  const [state, tone] = broker === "down" && !isAgentGone ? ["broker down", "bad"]
    : isAgentGone && broker === "up" ? ["agent down", "watch"]
    : [agent, agent === "up" && isTroubled ? "watch" : memberTones[member.state]];
  return { broker, agent, state, tone, isFlapping };
}

/** @type {(search: string, ...texts: string[]) => boolean} */
const matches = (search, ...texts) => texts.some((text) => text.toLowerCase().includes(search.toLowerCase()));

const tagsOf = (member) => Object.entries(member.tags).map(([key, value]) => `${key}=${value}`);

const memberMatches = (member, search) =>
  matches(search, member.name, member.address, member.state, member.standing.state, member.broker ?? "", member.version ?? "", ...member.domain, ...tagsOf(member));

function roleOf(member, { coordinator, voters }) {
  return member.name === coordinator ? "coordinator" : voters?.includes(member.name) ? "voter" : "member";
}

/** What an operator has ordered for a member; empty if nothing. */
function operationOf({ scheduling, successor, replicasToMove }) {
  if (scheduling === "up") return "";
  return scheduling + (successor ? ` by ${successor}` : "") + (replicasToMove ? `, ${figure(replicasToMove)} to move` : "");
}

/** By name: the members' load after a proposal. Empty unless all its moves are known. @returns {Map<string, Load>} */
function plannedLoads(members, proposal) {
  if (!proposal?.moves.length || proposal.moves.length + proposedDiskMoves(members) < proposal.moveCount) return new Map();
  const loads = new Map(members.map(({ name, replicas, leaders, bytes }) => [name, { replicas, leaders, bytes }]));
  const change = (name, key, amount) => {
    if (loads.has(name)) loads.get(name)[key] += amount;
  };
  for (const move of proposal.moves) {
    for (const [names, sign] of [[move.add, 1], [move.remove, -1]]) {
      for (const name of names) {
        change(name, "replicas", sign);
        change(name, "bytes", (sign * move.bytesTotal) / Math.max(1, move.add.length));
      }
    }
    change(move.leaderBefore, "leaders", -1);
    change(move.leaderAfter, "leaders", 1);
  }
  return loads;
}

function showPicture(status, members, plan, proposal, { search, kind, name }) {
  const planned = plannedLoads(members, proposal);
  // A member that has left and holds nothing is only in the table.
  const nodes = members.filter((member) => member.state !== "left" || member.replicas).map((member) => ({
    key: member.name, name: member.name, place: member.domain, state: member.standing.state, tone: member.standing.tone,
    notes: [member.name === status.coordination.coordinator && "coordinator", operationOf(member), member.standing.isFlapping && "flapping",
      !member.disks && member.room !== undefined && member.standing.state === "up"
        && (member.room ? `${size(Math.max(0, member.room - member.bytes))} free for replicas` : "disk full")].filter(Boolean),
    disks: member.disks?.list, load: member, planned: planned.get(member.name), isDimmed: !memberMatches(member, search),
  }));
  const copies = (plan?.moves ?? []).filter((move) => ["adding", "catchingUp"].includes(move.state)).flatMap((move) =>
    move.add.map((target, index) => ({ leader: move.committer ?? move.leaderBefore, replaced: move.remove[index], target, count: 1 })));
  // A search for a topic leaves the picture as it is.
  if (nodes.every((node) => node.isDimmed)) for (const node of nodes) node.isDimmed = false;
  drawPicture(at("picture"), { nodes, copies, selected: `${kind}:${name}`, onSelect: toggleSelection });
}

/** Those with a problem come first. */
function showMembers(status, members, search, hasBroker) {
  const rank = (member) => ["bad", "watch", "good", "plain"].indexOf(member.standing.tone);
  const found = members.filter((member) => memberMatches(member, search))
    .sort((one, other) => rank(one) - rank(other) || natural(one.name, other.name));
  const shown = found.slice(0, limitOf("members", hasBroker ? 25 : 200));
  const state = (member) => make("td.one-line", { "data-tone": memberTones[member.state] },
    make("span.sign", {}, hasBroker ? member.standing.agent : member.state),
    member.state !== "alive" && make("small", {}, ` for ${duration(member.stateSeconds)}`));
  const broker = ({ standing }) =>
    make("td.one-line", { "data-tone": brokerTones[standing.broker] }, Boolean(standing.broker) && make("span.sign", {}, standing.broker));
  const titles = ["Name", ...(hasBroker ? ["Broker", "Agent"] : ["State"]), "Address", "Rack", "Role", "Version", "Tags"];
  fill(at("members"), panelTitle("Members", search ? `${figure(found.length)} of ${figure(members.length)} match` : figure(members.length)),
    found.length > 0 && table(titles, shown.map((member) => [
      make("td.one-line", {}, hasBroker ? selectionLink("node", member.name) : make("b", {}, member.name)),
      ...(hasBroker ? [broker(member)] : []), state(member),
      make("td.one-line", {}, member.address || "unknown"), make("td.one-line", {}, member.domain.join(" / ")),
      [roleOf(member, status.coordination), member.scheduling !== "up" && [" ", tag("watch", operationOf(member))]].flat(),
      make("td.one-line", {}, member.version ?? ""), tagsOf(member).map((text) => tag("plain", text)),
    ])), moreButton("members", shown.length, found.length));
}
