"""What the adapter says of NATS's own rules, and what it does about consumers, on a cluster of its own."""
import shutil
import time
from contextlib import suppress
from pathlib import Path
from typing import Any

# The first import says where the others are.
from foreign_brokers import Check, Failure
from nats import NATS
from nats_client import Message, Server

KEY = ("SHOP", "orders")
SMALL = 64 << 20


class Cluster(NATS):
    """Five servers, of which n1 may use more than its disk has. The stream is placed on those with the tag `ssd`: all but n5."""

    queues = [KEY]

    def configuration(self, name: str) -> str:
        tags = '"node:n4"' if name == "n5" else f'"node:{name}", "SSD"'
        limit = 1 << 50 if name == "n1" else SMALL
        return super().configuration(name) + f"""\
server_tags: [{tags}]
jetstream {{ store_dir: "{self.directory}/{name}", max_file_store: {limit} }}
"""

    def request(self, subject: str, request: Message) -> Message:
        with self.connect(KEY[0]) as server:
            answer = server.ask(f"$JS.API.{subject}", request, 20)
        if "error" in answer:
            raise Failure(f"NATS refuses {subject}: {answer['error']}")
        return answer

    def declare(self, queues: list[tuple[str, str]]) -> None:
        wish = {"name": "orders", "subjects": ["orders"], "num_replicas": 3, "placement": {"tags": ["Ssd"]}}
        for _ in range(30):         # NATS learns the servers' tags a moment after their start
            with suppress(Failure):
                self.request("STREAM.CREATE.orders", wish)
                return
            time.sleep(0.5)
        self.request("STREAM.CREATE.orders", wish)

    def consumer(self, name: str, replicas: int) -> str:
        """Creates a durable consumer, and returns its leader."""
        settings = {"durable_name": name, "ack_policy": "explicit", "num_replicas": replicas}
        return self.request(f"CONSUMER.DURABLE.CREATE.orders.{name}", {"stream_name": "orders", "config": settings})["cluster"]["leader"]


def expect(what: str, seen: object, expected: object) -> None:
    if seen != expected:
        raise Failure(f"{what} should be {expected}, and the adapter says {seen}")


class RulesCheck(Check):
    broker: Cluster

    def __init__(self, directory: Path, program: Path) -> None:
        directory.mkdir()
        self.directory = directory
        self.broker = Cluster(directory, ["n1", "n2", "n3", "n4", "n5"], program)

    def look(self, name: str) -> dict[str, Any]:
        return self.ask(name, {"do": "look", "contract": 9})

    def watched(self, name: str, last: str) -> dict[str, Any]:
        """The watched group whose key ends so."""
        return next((group for group in self.look(name)["watched"] if group["key"][-1] == last), {})

    def run(self) -> None:
        self.wait("the stream", lambda: self.observer.are_whole(self.broker.names))
        self.facts()
        self.hand_over()
        if self.broker.moves_safely:
            self.repair()

    def facts(self) -> None:
        look = self.look("n2")
        expect("the cluster", (look["cluster"], look["nodes"]), ("demo", self.broker.names))
        expect("the tags", (look["tags"], look["groups"][0]["requires"]), (["node:n2", "ssd"], ["ssd"]))
        expect("the room of n2", look["room"]["capacity"], SMALL)
        expect("the room of n1", self.look("n1")["room"]["capacity"], shutil.disk_usage(self.directory).total)
        expect("the alarms", (look.get("alarms"), self.look("n5").get("alarms")), (None, ["missing tag node:n5"]))
        expect("the check of n2", self.ask("n2", {"do": "check"}), {"problems": []})
        problems = [problem.partition(",")[0].partition(";")[0] for problem in self.ask("n5", {"do": "check"})["problems"]]
        expect("the problems", problems, ['n5 lacks the tag "node:n5"', 'n5 has the tag "node:n4" of another server'])
        print("room, tags and the meta group are told, and a wrong tag is found", flush=True)

    def hand_over(self) -> None:
        members = dict.fromkeys(self.observer.groups[KEY].members, 0)
        leader = self.broker.consumer("worker", 3)
        self.wait("the consumer", lambda: self.watched(leader, "worker").get("members") == members)
        for last in ("worker", "meta group"):
            group = self.watched(leader, last)
            request: dict[str, object] = {"do": "hand-over", "groups": [{"kind": group["kind"], "key": group["key"]}]}
            follower = next(name for name in members if name != group["leader"])
            expect(f"a hand-over by {follower}", self.ask(follower, request), {"answers": [{}]})
            expect(f"the leader of {last}", self.watched(leader, last)["leader"], group["leader"])
            expect(f"a hand-over by {group['leader']}", self.ask(group["leader"], request), {"answers": [{}]})
            others = set(group["members"]) - {group["leader"]}
            self.wait(f"another leader of {last}", lambda last=last, others=others: self.watched(leader, last)["leader"] in others)
        print("the leaders of a consumer and of the meta group step down, and only on their own server", flush=True)

    def repair(self) -> None:
        """The server with a consumer's only replica dies. The adapter gets the requests that an agent would send."""
        dead = self.broker.consumer("lonely", 1)
        lonely = self.watched(dead, "lonely")
        expect("the lonely consumer", (lonely["members"], lonely.get("handsOver")), ({dead: 0}, None))
        staying = [name for name in self.observer.groups[KEY].members if name != dead]
        goal = [*staying, *({"n1", "n2", "n3", "n4"} - {*staying, dead})]
        self.broker.children.pop(dead).kill()
        self.wait("the consumer as offline", lambda: self.watched(staying[0], "lonely").get("members") == {dead: None})
        repair = {"do": "change", "key": KEY, "now": [*staying, dead], "replicas": goal, "next": {"add": goal[2]}, "replacedIsDead": True}
        self.wait("the refusal of the repair", lambda: "(lonely)" in self.ask(staying[0], repair).get("refused", ""))
        print("a consumer on a dead server is listed, and its repair is refused", flush=True)
        deadline, requests = time.monotonic() + 90, []
        with self.program(staying[0]) as ask:
            while (group := ask({"do": "look", "contract": 9})["groups"][0])["members"] != dict.fromkeys(goal, 0):
                if time.monotonic() > deadline:
                    raise Failure(f"the repair does not end: {group}, after {requests}")
                if group["leader"] and "becomes" not in group and dead in group["members"]:
                    step = {"drop": dead} if goal[2] in group["members"] else {"add": goal[2]}
                    change = {"do": "change", "key": KEY, "now": list(group["members"]), "replicas": goal, "next": step}
                    requests.append((step, self.ask(staying[0], change | {"acceptsLoss": True})))
                time.sleep(1)
        expect("the last request", requests[-1], ({"drop": dead}, {}))
        expect("the dead server in the meta group", self.watched(staying[0], "meta group")["members"][dead], None)
        print("the repair ends once the loss of that consumer is accepted", flush=True)
        self.come_back(dead, goal)

    def come_back(self, name: str, members: list[str]) -> None:
        """The replaced server starts with its old data. Then the stream needs as many members as NATS's Raft says."""
        self.broker.start(name)
        self.broker.wait(name)
        time.sleep(5)
        with Server(self.broker.address("SYS", members[0])) as server:
            groups = server.ask(f"$SYS.REQ.SERVER.{server.info['server_id']}.RAFTZ", {"account": KEY[0]})["data"][KEY[0]]
        quorum = next(group["quorum_needed"] for title, group in groups.items() if title.startswith("S-"))
        expect("what the stream needs", self.look(members[0])["groups"][0].get("needs", 2), quorum)
        print(f"after the replaced server is back, the stream needs {quorum} of its 3 members", flush=True)
