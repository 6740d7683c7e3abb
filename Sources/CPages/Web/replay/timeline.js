// The timeline: a lane for each node, and the messages behind each mark.

const chart = at("chart"), plot = at("plot"), keys = at("keys");
const mostLines = 60, largestZoom = 200, reach = 14, clockSteps = [15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 21600];
let zoom = 1, chosen = -1, focusedTime = 0;

const middle = lane => rows[lane].y + rows[lane].height / 2;
const laneName = lane => run.lanes[lane].name;

/** Sets the zoom and centres the plot on a moment. */
function show(factor, time) {
  zoom = Math.min(Math.max(1, factor), largestZoom);
  chart.style.setProperty("--zoom", zoom);
  const seen = chart.clientWidth - at("names").clientWidth;
  chart.scrollLeft = time / run.end * plot.clientWidth - seen / 2;
  const length = run.end / 1e9 / zoom, rough = length / Math.max(2, seen / 110), power = 10 ** Math.floor(Math.log10(rough));
  const step = (run.epoch && rough > 10 && clockSteps.find(each => each >= rough)) ||
    power * [1, 2, 5, 10].find(each => each * power >= rough);
  const digits = Math.max(0, -Math.floor(Math.log10(step)));
  const ticks = [];
  // A recording has its ticks at round times of the clock.
  const start = (run.epoch ?? 0) / 1e3;
  for (let tick = Math.ceil(start / step); tick * step - start < run.end / 1e9; tick += 1) {
    const x = across((tick * step - start) * 1e9);
    const label = run.epoch ? new Date(Math.round(tick * step * 1e3)).toISOString().slice(11, digits ? 23 : 19) :
      `${(tick * step).toFixed(digits)} s`;
    ticks.push(shape("line", {class: "line", x1: x, x2: x, y1: 14, y2: 20}),
      shape("text", {class: "faint", x, dx: 3, y: 12, "font-size": 11}, label));
  }
  at("ticks").replaceChildren(...ticks);
}

function showLane(lane) { chart.scrollTop = middle(lane) - (chart.clientHeight - at("axis").clientHeight) / 2; }

/** The moment in the middle of the visible part. */
function centre() {
  const seen = chart.clientWidth - at("names").clientWidth;
  return (chart.scrollLeft + seen / 2) / plot.clientWidth * run.end;
}

const words = {suspected: "suspected", refuted: "no longer suspected", died: "declared dead", left: "left",
  returned: "alive again"};

function describe(message) {
  const end = message.arrivedAt !== undefined ? `arrived ${clockText(message.arrivedAt)}` : message.failure ?? "still in flight";
  return `${clockText(message.sentAt)}  ${message.text} from ${laneName(message.from)} to ${laneName(message.to)}: ${end}`;
}

function witness(mark, {lane, time, messages}) {
  const item = make("li"), told = messages.length === 1 && messages[0].to === lane;
  item.append(`${clockText(time)}  `, make("b", {}, laneName(lane)), told ?
    ` heard it from ${laneName(messages[0].from)} (${messages[0].text}, sent ${clockText(messages[0].sentAt)})` :
    messages.length ? " got no response to its probe" : mark.kind === "died" ? " declared it dead when the suspicion timed out" : " noticed it by itself");
  if (messages.length && !told) {
    const list = make("ul.quiet");
    list.append(...messages.map(message => make("li", {}, describe(message))));
    item.append(list);
  }
  return item;
}

function showDetail(...parts) { at("detail").replaceChildren(...parts); }

function choose(index, isKey = false) {
  chosen = index;
  at("chosen").replaceChildren();
  if (index < 0) return showDetail(keys);
  const mark = run.marks[index], list = make("ol");
  list.append(...mark.witnesses.map(each => witness(mark, each)));
  const others = mark.count - mark.witnesses.length;
  if (others) list.lastChild.before(make("li.quiet", {}, `and ${figure(others)} more`));
  const title = `${laneName(mark.lane)} ${words[mark.kind]}${mark.isFalse ? " although it was up" : ""}`;
  showDetail(make("h3", {}, title),
    make("p.quiet", {}, `by ${count(mark.count, "node")}, from ${clockText(mark.from)} to ${clockText(mark.to)}`), list);
  seek(mark.to + 2e8);
  at("chosen").append(shape("circle", {cx: across(mark.from), cy: middle(mark.lane), r: 9}));
  for (const message of mark.witnesses.flatMap(each => each.messages)) {
    const arrival = message.arrivedAt ?? message.sentAt;
    at("chosen").append(shape("line", {class: message.arrivedAt === undefined ? "lost" : "", x1: across(message.sentAt),
      x2: across(arrival), y1: middle(message.from), y2: middle(message.to)}));
  }
  for (const each of mark.witnesses) at("chosen").append(shape("circle", {cx: across(each.time), cy: middle(each.lane), r: 3}));
  if (isKey) {
    const x = mark.from / run.end * plot.clientWidth, seen = chart.clientWidth - at("names").clientWidth;
    if (x < chart.scrollLeft + 20 || x > chart.scrollLeft + seen - 20) chart.scrollLeft = x - seen / 2;
    const y = middle(mark.lane) - chart.scrollTop;
    if (y < 10 || y > chart.clientHeight - at("axis").clientHeight - 10) showLane(mark.lane);
  }
}

/** Shows the mark at a point of the plot, or else the state of the node there. */
function look(x, y) {
  const width = plot.clientWidth, time = x / width * run.end;
  let best = -1, least = reach;
  run.marks.forEach((mark, index) => {
    const row = rows[mark.lane], from = mark.from / run.end * width, to = mark.to / run.end * width;
    if (y < row.y - 3 || y > row.y + row.height + 3) return;
    const distance = Math.max(from - x, x - to, 0) + Math.abs(y - middle(mark.lane)) / 4 + Math.min(3, Math.abs(from - x) / 100);
    if (distance < least) [best, least] = [index, distance];
  });
  if (best >= 0) return choose(best);
  choose(-1);
  seek(time);
  const lane = rows.findIndex(row => y >= row.y && y < row.y + row.height);
  if (lane < 0) return;
  const title = make("h3", {}, laneName(lane)), list = make("ul");
  title.append(" ", make("small", {}, run.lanes[lane].place));
  const kinds = {down: "not running: ", unrecorded: "", plan: "plans ", hold: "moves blocked: ", copy: "copies "};
  const spans = run.spans.filter(span => span.lane === lane && span.from <= time && time <= span.to);
  const lines = spans.flatMap(span => span.texts.map(text => `${kinds[span.kind]}${text} (${clockText(span.from)} to ${clockText(span.to)})`));
  const more = spans.reduce((sum, span) => sum + span.omitted, Math.max(0, lines.length - mostLines));
  list.append(...lines.slice(0, mostLines).map(line => make("li", {}, line)));
  if (more) list.append(make("li.quiet", {}, `and ${figure(more)} more`));
  showDetail(title, make("p.quiet", {}, `at ${clockText(time)}${lines.length ? "" : ": nothing happens"}`), list);
}

/** Selects the next mark in a direction: in time, or on another lane. */
function step(key) {
  const {marks} = run;
  if (!marks.length) return;
  if (chosen < 0) {
    const time = centre();
    return choose(marks.reduce((best, mark, index) =>
      Math.abs(mark.from - time) < Math.abs(marks[best].from - time) ? index : best, 0), true);
  }
  if (key === "ArrowLeft" || key === "ArrowRight") {
    return choose(Math.min(marks.length - 1, Math.max(0, chosen + (key === "ArrowLeft" ? -1 : 1))), true);
  }
  const sign = key === "ArrowUp" ? -1 : 1, current = marks[chosen];
  let best = -1, least = [Infinity, Infinity];
  marks.forEach((mark, index) => {
    const down = (middle(mark.lane) - middle(current.lane)) * sign, aside = Math.abs(mark.from - current.from);
    if (down > 0 && (down < least[0] || down === least[0] && aside < least[1])) [best, least] = [index, [down, aside]];
  });
  if (best >= 0) choose(best, true);
}

plot.addEventListener("click", event => {
  const box = plot.getBoundingClientRect();
  look(event.clientX - box.left, event.clientY - box.top);
});
chart.addEventListener("keydown", event => {
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  if (event.key.startsWith("Arrow")) step(event.key);
  else if (event.key === "+" || event.key === "=") show(zoom * 2, centre());
  else if (event.key === "-") show(zoom / 2, centre());
  else if (event.key === "0") show(1, 0);
  else if (event.key === "Escape") choose(-1);
  else return;
  event.preventDefault();
});
at("zoom").hidden = false;
at("zoom").addEventListener("click", event => {
  const factor = event.target.dataset?.zoom;
  if (factor !== undefined) show(Number(factor) ? zoom * factor : 1, centre());
});

/** Centres the plot on a failed expectation and shows half a minute around it. */
function showBreach(time, lanes) {
  show(run.end / 30e9, time);
  if (lanes.length) showLane(lanes.at(-1));
}
for (const item of document.querySelectorAll("#breaches li[data-breach]")) {
  const breach = run.breaches[item.getAttribute("data-breach")], button = make("button", {type: "button"}, "Show");
  button.addEventListener("click", () => {
    showBreach(breach.time, breach.lanes);
    seek(pictureTime(breach.time));
  });
  item.append(button);
}
if (firstBreach) showBreach(firstBreach.time, firstBreach.lanes);
else show(1, 0);
// Keeps the same moment in the middle when the window changes its size.
chart.addEventListener("scroll", () => { focusedTime = centre(); });
addEventListener("resize", () => show(zoom, focusedTime));
