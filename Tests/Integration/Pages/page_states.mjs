// What the status page makes of an agent's answers. It needs no browser and no agent: `make check-page-states`.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

const source = ["shared/common.js", "status/health.js", "status/cluster.js"]
  .map((name) => readFileSync(new URL(`../../../Sources/CPages/Web/${name}`, import.meta.url), "utf8")).join("");
const { standingOf, noticesOf } = new Function(`${source}; return { standingOf, noticesOf };`)();

const statusWith = ({ holds = [], ...more }) => ({ name: "n1", ready: true, faults: [], warnings: [], coordination: { holds }, ...more });
const silent = { rule: "broker-silent", text: "the broker on n5 is not responding to polls: start it", nodes: ["n5"] };
const hold = (rule, subject = "n5") => ({ rule, subject, text: `${rule} on ${subject}` });

test("a broker's state and its agent's are separate", () => {
  for (const [state, brokerState, status, expected] of [
    ["alive", "up", {}, "good up; up; up"],
    ["alive", "down", { faults: [silent] }, "bad broker down; down; up"],
    ["alive", "up", { faults: [{ ...silent, nodes: ["n50"] }] }, "good up; up; up"],
    ["alive", "unknown", { faults: [{ ...silent, rule: "broker-unreached" }] }, "watch up; unknown; up"],
    ["alive", "up", { holds: [hold("flapping")] }, "watch up; up; up"],
    ["alive", "none", {}, "good up; ; up"],
    ["suspect", "up", {}, "watch suspected; up; suspected"],
    ["dead", "up", {}, "watch agent down; up; down"],
    ["left", "up", {}, "watch agent down; up; left"],
    ["dead", "down", {}, "bad down; down; down"],
    ["dead", "unknown", {}, "bad down; unknown; down"],
  ]) {
    const found = standingOf({ name: "n5", broker: "5", replicas: 3, state, brokerState }, statusWith(status));
    assert.equal(`${found.tone} ${found.state}; ${found.broker}; ${found.agent}`, expected);
  }
});

const texts = (status) =>
  noticesOf(statusWith(status)).map((notice) => [notice, ...notice.holds, ...notice.remedies].map(({ text }) => text));

test("a failure that is a fault, a hold, a warning and a remedy stands once", () => {
  assert.deepEqual(texts({ faults: [silent], warnings: [silent], remedies: [silent], holds: [hold("broker-silent")] }), [[silent.text]]);
});

test("a remedy stands below its own fault, and keeps its command", () => {
  const status = {
    faults: [silent, { rule: "member-missing", text: "no response from n6" }], absent: ["n6"], holds: [hold("recover-delay", "n6")],
    remedies: [{ rule: "recover-delay", text: "confirm" }, { rule: "member-missing", text: "start n6" },
      { ...silent, shell: "systemctl start kafka" }],
  };
  assert.deepEqual(texts(status), [[silent.text, ""], ["no response from n6", "recover-delay on n6", "start n6", "confirm"]]);
  assert.equal(noticesOf(statusWith(status))[0].remedies[0].shell, "systemctl start kafka");
});
