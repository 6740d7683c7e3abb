"""usage: stand_in.py JOURNAL BROKERS PARTITIONS … --broker ID: answers like Kafka's adapter, for a cluster that is only a journal.

The brokers are in three racks. Every change is complete at once, so all time and cost that remain are Muster's.
"""
import json
import random
import sys
from typing import Any

PARTITIONS_PER_TOPIC = 20
Message = dict[str, Any]


def number(group: Message) -> int:
    return int(group["key"][0][-7:]) * PARTITIONS_PER_TOPIC + int(group["partition"])


class Cluster:
    """The replicas of each partition, with the preferred leader first."""

    def __init__(self, journal: str, brokers: int, partitions: int) -> None:
        chance = random.Random(1)
        racks = [[str(broker) for broker in range(1, brokers + 1) if broker % 3 == rack] for rack in range(3)]
        self.replicas = [[chance.choice(rack) for rack in chance.sample(racks, 3)] for _ in range(partitions)]
        self.dead: set[str] = set()
        self.reader, self.writer, self.rest = open(journal, "rb"), open(journal, "ab", buffering=0), b""  # noqa: SIM115

    def write(self, entry: Message) -> None:
        self.writer.write(json.dumps(entry).encode() + b"\n")

    def read(self) -> set[int]:
        """Follows the journal. Returns the partitions that have changed."""
        *lines, self.rest = (self.rest + self.reader.read()).split(b"\n")
        changed: set[int] = set()
        for entry in map(json.loads, lines):
            if "dead" in entry:
                self.dead.add(entry["dead"])
                changed.update(self.held_by(entry["dead"]))
            for partition, replicas in entry.get("moves", []):
                self.replicas[partition] = replicas
                changed.add(partition)
        return changed

    def held_by(self, broker: str) -> list[int]:
        return [partition for partition, replicas in enumerate(self.replicas) if broker in replicas]


class Adapter:
    def __init__(self, cluster: Cluster, broker: str) -> None:
        self.cluster, self.broker = cluster, broker
        self.texts = [self.text(partition) for partition in range(len(cluster.replicas))]
        # The partitions that have changed in topics which no look has asked about since.
        self.unread: set[int] = set()
        self.mark = 0

    def text(self, partition: int) -> str:
        replicas, dead = self.cluster.replicas[partition], self.cluster.dead
        topic, index = divmod(partition, PARTITIONS_PER_TOPIC)
        group: Message = {
            "key": [f"shop.events.t{topic:07}"], "partition": index, "wants": 3, "needs": 2, "votes": "none",
            "leader": next(broker for broker in replicas if broker not in dead), "prefers": replicas[0],
            "members": {broker: None if broker in dead else 0 for broker in replicas}}
        return json.dumps(group | ({"bytes": 1000, "written": 0} if self.broker in replicas else {}), separators=(",", ":"))

    def look(self, request: Message) -> str:
        deaths = len(self.cluster.dead)
        self.unread |= self.cluster.read()
        if self.broker in self.cluster.dead:
            return '{"failed":"down"}'
        is_known, read = request.get("since") == self.mark, set(self.unread)
        if is_known and "about" in request and not request.get("fresh") and deaths == len(self.cluster.dead):
            topics = {number(group) // PARTITIONS_PER_TOPIC for group in request["about"]}
            read = {partition for partition in read if partition // PARTITIONS_PER_TOPIC in topics}
        self.unread -= read
        for partition in read:
            self.texts[partition] = self.text(partition)
        heading: Message = {
            "node": self.broker, "rack": f"r{int(self.broker) % 3}", "relays": True, "cancels": True, "throttles": True, "batch": 1000}
        heading |= {"showsAll": True, "mark": self.mark + 1} | ({"since": self.mark} if is_known else {})
        self.mark += 1
        groups = [self.texts[partition] for partition in sorted(read)] if is_known else self.texts
        return f'{json.dumps(heading)[:-1]},"groups":[{",".join(groups)}]}}'

    def answer(self, request: Message) -> str:
        if request["do"] == "look":
            return self.look(request)
        if request["do"] not in ("change", "changes"):
            return '{"refused":"not known"}'
        changes = request.get("changes", [request])
        self.cluster.write({"moves": [(number(change), change["replicas"]) for change in changes if "cancel" not in change["next"]]})
        return json.dumps({"answers": [{}] * len(changes)} if "changes" in request else {})


def main() -> None:
    adapter = Adapter(Cluster(sys.argv[1], int(sys.argv[2]), int(sys.argv[3])), sys.argv[sys.argv.index("--broker") + 1])
    for line in sys.stdin:
        print(adapter.answer(json.loads(line)), flush=True)


if __name__ == "__main__":
    main()
