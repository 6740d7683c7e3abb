// The title bar, the faults with their remedies, and the history. Also the parts that the page's other scripts share.

/** How many records of each list are shown, once a reader has asked for more than the first ones. @type {Map<string, number>} */
const limits = new Map();

/** @type {(list: string, usual: number) => number} */
const limitOf = (list, usual) => limits.get(list) ?? usual;

/** The button below a list of which `shown` records are on the page. */
function moreButton(list, shown, total) {
  return total > shown && make("button", {
    type: "button", "data-key": `more:${list}`,
    onclick: () => {
      limits.set(list, shown + Math.max(50, shown));
      redraw();
    },
  }, Number.isFinite(total) ? `Show more (${figure(total - shown)})` : "Show more");
}

/** @type {(titles: string[], rows: any[][]) => HTMLElement} a cell is a `td`, or what goes into one */
function table(titles, rows) {
  const cell = (content) => (content?.tagName === "TD" ? content : make("td", {}, content));
  return make("div.wide", {}, make("table", {},
    make("thead", {}, make("tr", {}, titles.map((title) => make("th", { scope: "col" }, title)))),
    make("tbody", {}, rows.map((row) => make("tr", {}, row.map(cell))))));
}

/** @type {(title: string, note?: string) => HTMLElement} */
const panelTitle = (title, note) => make("h2", {}, title, Boolean(note) && make("small", {}, note));

/** @type {(tone: string, text: string) => HTMLElement} */
const tag = (tone, text) => make("span.tag", { "data-tone": tone }, text);

/** @type {(word: string) => string} */
const shellWord = (word) => (/^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

/** A command with a button that copies it. Without HTTPS there is no `navigator.clipboard`. */
function command(text) {
  const code = make("code", {}, text);
  const button = make("button", { type: "button", "data-key": `copy:${text}`, "aria-label": `Copy ${text}` }, "Copy");
  button.onclick = async () => {
    getSelection().selectAllChildren(code);
    const isCopied = await (navigator.clipboard?.writeText(text).then(() => true, () => false) ?? false) || document.execCommand("copy");
    if (isCopied) getSelection().removeAllRanges();
    button.textContent = isCopied ? "Copied" : "Press Ctrl-C";
  };
  return make("div.command", {}, code, button);
}

function showTitle(status) {
  const hasWarnings = status.problems.length > 0;
  const [tone, word] = !status.ready ? ["watch", "Stale"] : !status.healthy ? ["bad", "Not healthy"]
    : hasWarnings ? ["watch", "Healthy, with warnings"] : ["good", "Healthy"];
  at("cluster").textContent = status.cluster;
  showState(tone, word, status.ready ? undefined
    : `This page may be out of date, because the agent on ${status.name} is not ready: ${status.unreadyReason ?? "it has found no other member"}.`);
}

/** @type {(tone: string, word: string, trouble?: string) => void} */
function showState(tone, word, trouble) {
  // A screen reader repeats whatever is set again.
  if (at("state").textContent !== word) at("state").textContent = word;
  at("state").dataset.tone = tone;
  document.title = [word, at("cluster").textContent, "Muster"].filter(Boolean).join(" – ");
  at("trouble").hidden = !trouble;
  if (at("trouble").textContent !== (trouble ?? "")) fill(at("trouble"), Boolean(trouble) && make("li.sign", { "data-tone": tone }, trouble));
}

/** `text` is empty if its notice already says the same. */
function remedyOf(remedy) {
  const line = remedy.shell ?? (remedy.command && ["muster", ...remedy.command].map(shellWord).join(" "));
  return make("div.remedy", {}, Boolean(remedy.text) && make("p", {}, remedy.text), Boolean(line) && command(line),
    Boolean(remedy.risk) && !remedy.text.includes(remedy.risk) && make("p.risk", {}, `Risk: ${remedy.risk}`));
}

/**
 * Faults, then what blocks moves, then warnings, each once. The agent reports one failure as all three, and often as a remedy too.
 * What is blocked because a node is away stands below that node's fault.
 */
function noticesOf(status) {
  const notice = (record, tone) => ({ ...record, tone, holds: [], remedies: [] });
  // The banner says why the agent is not ready.
  const notices = status.faults.filter(({ text }) => text !== status.unreadyReason).map((fault) => notice(fault, "bad"));
  const isTold = ({ text }) => text === status.unreadyReason || notices.some((each) => each.text.includes(text));
  for (const hold of status.coordination.holds) {
    const note = [hold.holdsUp && `affects ${hold.holdsUp}`, hold.remainingSeconds !== undefined && `ends in ${duration(hold.remainingSeconds)}`]
      .filter(Boolean).join(", ");
    const cause = notices.find((each) => (each.rule === "member-missing" ? status.absent : each.nodes)?.includes(hold.subject));
    const same = notices.find(({ text }) => text === hold.text) ?? (cause?.rule === hold.rule ? cause : undefined);
    if (same) same.note ||= note;
    else if (cause) cause.holds.push({ ...hold, note });
    else notices.push(notice({ ...hold, text: `Blocked: ${hold.text}`, note }, "watch"));
  }
  for (const warning of status.warnings) if (!isTold(warning)) notices.push(notice(warning, "watch"));
  if (status.act === "never") notices.push(notice({ text: "Muster only monitors this cluster, because placement.act is never" }, "info"));
  for (const remedy of status.remedies ?? []) {
    const owner = notices.find(({ text }) => text.includes(remedy.text))
      ?? notices.find((each) => [each, ...each.holds].some(({ rule }) => rule === remedy.rule))
      // The rule of such a remedy is the reason why a replica has no place.
      ?? notices.find(({ rule }) => rule === "cannot-place") ?? notices[0];
    const isRepeated = isTold(remedy) || owner?.remedies.some(({ text }) => text === remedy.text);
    if (!isRepeated || remedy.shell || remedy.command) owner?.remedies.push(isRepeated ? { ...remedy, text: "" } : remedy);
  }
  // To start a node comes before giving it up.
  for (const { rule, remedies } of notices) remedies.sort((one, other) => Number(other.rule === rule) - Number(one.rule === rule));
  return notices;
}

function showFaults(notices) {
  const shown = notices.slice(0, limitOf("faults", 6));
  const line = (kind, { text, note }) => make(kind, {}, text, Boolean(note) && make("small", {}, ` ${note}`));
  const holds = (all) => [...all.slice(0, 5).map((hold) => line("p", hold)), all.length > 5 && make("p.quiet", {}, `and ${figure(all.length - 5)} more`)];
  at("faults").hidden = !notices.length;
  fill(at("faults"), make("ul.notices", {}, shown.map((notice) =>
    make("li", { "data-tone": notice.tone }, line("p.sign", notice), holds(notice.holds), notice.remedies.map(remedyOf)))),
  moreButton("faults", shown.length, notices.length));
}

function showFigures(status, hasBroker, openDiskMoves, brokers) {
  const { members, partitions, coordination } = status;
  const tile = (label, value, tone) => make("li.panel", { "data-tone": tone }, make("small", {}, label), make("b", {}, value));
  const harm = (label, number, tone) =>
    tile(label, number ? selectionLink("partitions", "unhealthy", figure(number)) : "0", number ? tone : undefined);
  const listed = members.alive + members.suspect + members.dead;
  const noun = status.noun ?? "partition";
  const [up, isAnyDown] = [brokers.filter((state) => state === "up").length, brokers.some((state) => brokerTones[state] === "bad")];
  fill(at("figures"), hasBroker && tile("Brokers up", `${figure(up)} of ${figure(brokers.length)}`, isAnyDown ? "bad" : undefined),
    tile(hasBroker ? "Agents up" : "Members alive", `${figure(members.alive)} of ${figure(listed)}`, members.dead ? "bad" : undefined),
    hasBroker ? [
      tile(`${noun[0].toUpperCase()}${noun.slice(1)}s`, figure(partitions.total)),
      harm("Under-replicated", partitions.underReplicated, "watch"), harm("Unavailable", partitions.unavailable ?? 0, "bad"),
      tile("Open moves", figure(openDiskMoves + (status.moves ? status.moves.running + status.moves.waiting : 0))),
      tile("Coordinator", coordination.coordinator ?? "none", coordination.coordinator ? undefined : "bad"),
    ] : [tile("Suspect", figure(members.suspect), members.suspect ? "watch" : undefined),
      tile("Dead", figure(members.dead), members.dead ? "bad" : undefined), tile("Left", figure(members.left))]);
}

const historyTones = { died: "bad", unhealthy: "watch", healthy: "good", joined: "good", operation: "info", plan: "info", proposal: "info" };

/** The newest first, under their days, in the browser's time zone. */
function showHistory(records, search) {
  const found = records.filter((record) => matches(search, record.text, ...record.members)).reverse();
  const shown = found.slice(0, limitOf("history", 12));
  const day = (record) => new Date(record.time).toLocaleDateString("en", { weekday: "long", month: "long", day: "numeric" });
  fill(at("history"), panelTitle("History"), make("ol", {}, shown.flatMap((record, index) => [
    (index === 0 || day(record) !== day(shown[index - 1])) && make("li.day", {}, day(record)),
    make("li", { "data-tone": historyTones[record.event] ?? "plain" },
      make("time", { dateTime: record.time, title: new Date(record.time).toString() }, new Date(record.time).toTimeString().slice(0, 5)),
      make("span.sign"), make("span", {}, record.text)),
  ])), !found.length && make("p.quiet", {}, "Nothing matches."), moreButton("history", shown.length, found.length));
}
