// Asks the agent, keeps the selection in the page's address, and draws what has changed.

const selectionKinds = ["node", "rack", "topic", "partitions"];
const selectionLimit = 15;
/** In milliseconds: the pause between two updates with and without moves, and for how long costly answers are kept. */
const pauses = { moving: 4000, idle: 5000, costly: 40000 };
/** A request is followed by a pause of so many times its duration, so that a large cluster is asked less often. */
const thrift = { status: 3, details: 30 };

/** What the address says: `#node=n3&search=ssd`. */
function chosen() {
  const words = new URLSearchParams(location.hash.slice(1));
  const kind = selectionKinds.find((each) => words.has(each)) ?? "";
  return { kind, name: words.get(kind) ?? "", search: words.get("search") ?? "" };
}

function addressOf(change) {
  const { kind, name, search } = { ...chosen(), ...change };
  return `#${new URLSearchParams([[kind, name], ["search", search]].filter(([key, value]) => key && value))}`;
}

/** @type {(kind: string, name: string, text?: string, key?: string) => HTMLElement} */
const selectionLink = (kind, name, text = name, key = "") =>
  make("a", { href: addressOf({ kind, name }), "data-key": `${kind}:${name}:${key}` }, text);

function toggleSelection(kind, name) {
  location.hash = addressOf(chosen().kind === kind && chosen().name === name ? { kind: "", name: "" } : { kind, name });
}

function ask(path, options = {}) {
  const token = sessionStorage.getItem("token");
  return fetch(path, { cache: "no-store", ...options, headers: { ...options.headers, ...(token && { Authorization: `Bearer ${token}` }) } });
}

class Refusal extends Error {
  /** @param {number} status */
  constructor(status) {
    super(`The agent returned status ${status}. See its log.`);
    this.status = status;
  }
}

/** The last answers. @type {Map<string, {path: string, version: string, time: number, value: any}>} */
const answers = new Map();

/**
 * The answer to a request; null for 404.
 * @param {string} name under which it is kept
 * @param {string} [version] if given, the last answer is used until this or the path changes, or it is too old
 */
async function read(name, path, version) {
  const last = answers.get(name);
  if (version !== undefined && last?.path === path && last.version === version && performance.now() - last.time < pauses.costly) return last.value;
  const answer = await ask(path, { signal: AbortSignal.timeout(10000) });
  if (!answer.ok && answer.status !== 404) throw new Refusal(answer.status);
  const value = answer.ok ? await answer.json() : null;
  answers.set(name, { path, version, time: performance.now(), value });
  return value;
}

/** What each part of the page was drawn from. @type {Map<string, string>} */
const shownParts = new Map();

/** Draws a part only if its data have changed, so that selected text stays selected. */
function draw(show, ...values) {
  const text = JSON.stringify([values, [...limits], location.hash]);
  if (shownParts.get(show.name) !== text) show(...values);
  shownParts.set(show.name, text);
}

/** What the page must never show late. */
const verdictOf = ({ ready, healthy, members, faults }) =>
  JSON.stringify([ready, healthy, members, faults.map(({ rule, nodes }) => [rule, nodes])]);

/** Reads and draws all that goes with a status. It is read first, so that nothing on the page is older than the banner. */
async function update(status) {
  const choice = chosen();
  showTitle(status);
  const [members, records] = await Promise.all(["members", "history"].map((name) => read(name, `/v1/${name}`)));
  const hasBroker = status.partitions.total > 0 || status.broker !== undefined || members.some((member) => member.broker !== undefined);
  const isMoving = status.moves !== undefined && status.moves.running + status.moves.waiting > 0;
  const filter = { node: "member", topic: "topic" }[choice.kind];
  const query = `${filter ? `${filter}=${encodeURIComponent(choice.name)}&` : ""}limit=${limitOf("selection", selectionLimit) + 1}`;
  const [plan, proposed, summary, partitions] = await Promise.all([
    isMoving ? read("plan", `/v1/plan?limit=${Math.max(40, limitOf("moves", 0))}`) : null,
    status.proposal ? read("proposal", "/v1/plan?limit=1000", status.proposal.id) : null,
    hasBroker ? read("summary", `/v1/summary?search=${encodeURIComponent(choice.search)}&limit=${limitOf("topics", 8)}`) : null,
    hasBroker && choice.kind && choice.kind !== "rack" ? read("partitions", `/v1/partitions?${query}`) : [],
  ]);
  [at("access").hidden, at("all").hidden, at("search").hidden] = [true, false, false];
  for (const id of ["brokers", "outages", "topics"]) at(id).hidden = !hasBroker;
  at("all").classList.toggle("old", !status.ready);
  const { coordination, act, ready, healthy, noun, moves } = status;
  // Only the status leaves out the last disks that an absent member has reported.
  const listed = members.map((member) => ({
    ...member, disks: status.disks?.[member.name], standing: standingOf(member, status), ...(member.state === "alive" && { stateSeconds: 0 }),
  }));
  draw(showFaults, noticesOf(status));
  draw(showFigures, { members: status.members, partitions: status.partitions, coordination, noun, moves }, hasBroker,
    diskMoves(listed, "running", "waiting"), listed.map(({ standing }) => standing.broker).filter(Boolean));
  draw(showMembers, { coordination }, listed, choice.search, hasBroker);
  draw(showHistory, records, choice.search);
  draw(showMoves, { moves }, plan);
  draw(showProposal, proposed?.proposal, act, listed.filter((member) => member.disks));
  draw(showDisks, listed.filter((member) => member.disks), choice.search);
  if (hasBroker) {
    draw(showPicture, { coordination }, listed, plan, proposed?.proposal, choice);
    draw(showOutages, summary, { ready, healthy }, listed);
    draw(showTopics, summary, { noun }, choice.search);
    draw(showSelection, choice, partitions, summary, { ready }, listed);
  }
  polling.pause = isMoving ? pauses.moving : pauses.idle;
}

/** `isWanted`: a reader waits for the next update. `isDue`: the agent has reported a change. */
const polling = {
  timer: 0, pause: pauses.moving, isAsking: false, isWanted: false, isDue: false, quietUntil: 0, detailsAt: 0, verdict: "", answeredAt: "",
  reveals: false,
};

/** @type {(began: number, factor: number) => number} when to repeat a request at the earliest */
const restAfter = (began, factor) => performance.now() + Math.min(pauses.costly, Math.max(300, factor * (performance.now() - began)));

/** Asks for the status, and for all details if they are due, or if the verdict has changed. */
async function refresh() {
  clearTimeout(polling.timer);
  if (polling.isWanted) polling.detailsAt = 0;
  Object.assign(polling, { isAsking: true, isWanted: false, isDue: false });
  const began = performance.now();
  try {
    const status = await read("status", "/v1/status");
    polling.quietUntil = restAfter(began, thrift.status);
    if (began >= polling.detailsAt || verdictOf(status) !== polling.verdict) {
      await update(status);
      Object.assign(polling, { detailsAt: restAfter(began, thrift.details), verdict: verdictOf(status) });
      polling.answeredAt = new Date().toLocaleTimeString();
      at("source").textContent = `as seen by ${status.name} at ${polling.answeredAt}`;
    }
    if (polling.reveals && !polling.isWanted) at("selection").scrollIntoView({ block: "nearest" });
    polling.reveals &&= polling.isWanted;
  } catch (error) {
    polling.verdict = "";
    const isLocked = error.status === 401;
    at("access").hidden = !isLocked;
    at("rejection").hidden = !isLocked || !sessionStorage.getItem("token");
    at("all").hidden ||= isLocked;
    at("all").classList.add("old");
    const age = polling.answeredAt ? ` The data below are from ${polling.answeredAt}.` : "";
    if (isLocked) showState("plain", "Token needed");
    else showState("bad", "No connection", (error instanceof Refusal ? error.message : "The agent is not responding. Check that it is running.") + age);
  }
  polling.isAsking = false;
  if (polling.isWanted) refresh();
  else schedule(polling.isDue ? 0 : polling.pause);
}

/** A page that nobody sees only keeps its title current. */
function schedule(pause) {
  clearTimeout(polling.timer);
  polling.timer = setTimeout(refresh, Math.max(document.hidden ? pauses.costly : pause, polling.quietUntil - performance.now()));
}

/** Updates the page at once, for a reader. */
function redraw() {
  polling.isWanted = true;
  if (!polling.isAsking) refresh();
}

/** Updates the page soon after a member or its broker has come or gone. */
async function watch() {
  try {
    const answer = await ask("/v1/events", { headers: { Accept: "text/event-stream" } });
    const reader = answer.ok && answer.body.getReader();
    while (reader && !(await reader.read()).done) {
      if (polling.isAsking) polling.isDue = true;
      else schedule(0);
    }
  } catch {
    // The next update reports that the agent does not run.
  }
  setTimeout(watch, 3000);
}

at("access").addEventListener("submit", (event) => {
  event.preventDefault();
  sessionStorage.setItem("token", at("token").value.trim());
  at("token").value = "";
  at("rejection").hidden = true;
  redraw();
});
at("search").value = chosen().search;
at("search").addEventListener("input", () => {
  history.replaceState(null, "", addressOf({ search: at("search").value.trim() }));
  redraw();
});
addEventListener("hashchange", () => {
  if (at("search").value.trim() !== chosen().search) at("search").value = chosen().search;
  limits.delete("selection");
  polling.reveals = true;
  redraw();
});
addEventListener("keydown", (event) => {
  if (event.key === "Escape" && chosen().kind) location.hash = addressOf({ kind: "", name: "" });
  if (event.key !== "/" || event.target instanceof HTMLInputElement) return;
  event.preventDefault();
  at("search").focus();
});
document.addEventListener("visibilitychange", () => document.hidden || redraw());
refresh();
watch();
