// The data of a run, and the cluster at any moment of it. Times are in nanoseconds.

const { history: run, rows } = JSON.parse(at("data").textContent);

/** Each state of a node: its words and its tone. */
const nodeStates = {
  up: ["up", "good"], suspect: ["suspected", "watch"], down: ["down", "bad"], left: ["left", "plain"], absent: ["not started", "plain"],
  paused: ["paused", "bad"], cutOff: ["cut off", "bad"], brokerDown: ["broker down", "bad"], agentDown: ["agent down", "watch"],
};
const beliefWords = { up: "alive", down: "dead", absent: "unknown" };

/** The last of some records, in the order of their times, that has begun at a time. */
function lastAt(records, time, timeOf) {
  let [low, high] = [0, records.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (timeOf(records[middle]) <= time) low = middle + 1;
    else high = middle;
  }
  return records[low - 1];
}

/** The truth, or the belief of one node. */
class Track {
  constructor({ observer, changes, totals }) {
    /** @type {number | undefined} */
    this.observer = observer;
    /** @type {any[]} */
    this.totals = totals;
    /** @type {any[][]} by lane */
    this.changes = run.lanes.map(() => []);
    for (const change of changes) this.changes[change[1]].push(change);
  }

  nodeAt(lane, time) {
    const [, , state = "absent", notes = [], replicas = 0, leaders = 0, bytes, traffic] = lastAt(this.changes[lane], time, (each) => each[0]) ?? [];
    return { state, notes, load: { replicas, leaders, bytes, traffic } };
  }

  totalsAt(time) {
    return lastAt(this.totals, time, (each) => each.time);
  }

  /** Whether its observer runs, or is recorded, at a time. */
  covers(time) {
    return this.observer === undefined || this.nodeAt(this.observer, time).state !== "absent";
  }

  /** @returns {Picture} */
  pictureAt(time) {
    const nodes = run.lanes.map((lane, index) => {
      const { state, notes, load } = this.nodeAt(index, time);
      const [words, tone] = nodeStates[state];
      return {
        key: `${index}`, name: lane.name, place: lane.place ? lane.place.split(" / ") : [], tone, notes, load,
        state: this.observer === undefined ? words : beliefWords[state] ?? words,
      };
    });
    const copies = (this.totalsAt(time)?.copies ?? []).map(({ leader, replaced, target, count }) =>
      ({ leader: `${leader}`, replaced: `${replaced}`, target: `${target}`, count }));
    return { nodes, copies };
  }
}

/** @type {Track[]} */
const tracks = run.tracks.map((track) => new Track(track));

/** The truth. Recordings have none, so the first one that covers a time stands for it. */
const mainTrack = (time) => tracks.find((track) => track.covers(time)) ?? tracks[0];

/** @type {(time: number, digits?: number) => string} */
function clockText(time, digits = 3) {
  if (run.epoch) return new Date(run.epoch + time / 1e6).toISOString().slice(11, 20 + digits);
  return `${(Math.floor(time / 10 ** (9 - digits)) / 10 ** digits).toFixed(digits)} s`;
}

/** @type {(time: number) => string} */
const across = (time) => `${(time / run.end) * 100}%`;
