"""Tests of check-rabbitmq and rabbitmq_followers.py: an earlier answer counts only for a limited time, or its node is listed as late.

The nodes are real. A copy of the adapter has a clock that a test can advance, and gets no answer to the questions that the test names.
"""
import json
import shutil
import subprocess
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from foreign_brokers import Failure
from children import wait_until
from rabbitmq import RabbitMQ
from rabbitmq_changes import expect
from rabbitmq_shell import Evaluate

Json = dict[str, Any]

HOOKS = """
test_faults() -> {ok, [Faults]} = file:consult("%s"), Faults.

test_time() -> erlang:monotonic_time(millisecond) + 1000 * element(1, test_faults()).

test_request(Node, Module, Function, Arguments) ->
    case re:run(io_lib:format("~w", [{Module, Function, Arguments}]), element(2, test_faults())) of
        nomatch -> erpc:send_request(Node, Module, Function, Arguments);
        _ -> erpc:send_request(Node, timer, sleep, [120000])
    end.
"""
NOTHING = "^$"
N1, N2, N3 = "n1@localhost", "n2@localhost", "n3@localhost"
# Erlang: packets keep coming from a node, as they do during a copy.
CHATTER = "register(chatter, spawn(fun Send() -> [{nobody, N} ! hello || N <- nodes()], timer:sleep(50), Send() end))"


def with_hooks(adapter: Path, folder: Path, hooks: str, calls: dict[str, str]) -> Path:
    """A copy of the adapter in which the module `remote`, which has its clock and its calls, uses other functions."""
    shutil.copytree(adapter.resolve().with_name("erlang"), folder / "erlang", dirs_exist_ok=True)
    module = folder / "erlang/asks/remote.erl"
    text = module.read_text()
    for call, hook in calls.items():
        expect(f"how often {module.name} calls {call}", text.count(call), 1)
        text = text.replace(call, hook)
    module.write_text(text + hooks)
    return Path(shutil.copy(adapter, folder))


class LateAdapter:
    """The adapter of a node."""

    def __init__(self, broker: RabbitMQ, name: str) -> None:
        self.faults, self.skipped = broker.directory / "faults", 0
        self.withhold(NOTHING)
        escript, original, *arguments = broker.adapter(name)
        copy = with_hooks(Path(original), broker.directory / "late", HOOKS % self.faults, {
            "erlang:monotonic_time(millisecond)": "test_time()", "erpc:send_request(": "test_request("})
        self.process = subprocess.Popen(
            [escript, copy, *arguments], env=broker.environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)

    def withhold(self, pattern: str, skip: int = 0) -> None:
        """Questions that match get no answer from now on. The clock advances by `skip` seconds."""
        self.skipped += skip
        self.faults.write_text(f'{{{self.skipped}, "{pattern}"}}.')

    def ask(self, request: Json) -> Json:
        assert self.process.stdin and self.process.stdout
        print(json.dumps(request), file=self.process.stdin, flush=True)
        return json.loads(self.process.stdout.readline())

    def look(self, fresh: bool = False) -> Json:
        return self.ask({"do": "look", "contract": 9, "fresh": fresh})

    def expires(self, what: str, pattern: str, limit: int, is_known: Callable[[Json], bool]) -> None:
        """Checks that a fact outlasts one late answer, and is unknown after `limit` seconds."""
        self.withhold(NOTHING)
        deadline = time.monotonic() + 60
        while not is_known(look := self.look(fresh=True)):
            if time.monotonic() > deadline:
                raise Failure(f"{what} should be known while all answers come: {look}")
        # Settings and free space are read again after 4 s.
        for skip, wanted in [(4, True), (limit, False)]:
            self.withhold(pattern, skip)
            if is_known(look := self.look()) != wanted:
                raise Failure(f"{what} should be {'known' if wanted else 'unknown'} after {skip} s without an answer: {look}")

    def recover(self) -> Json:
        """A fresh poll in which all nodes answer, and all members are in sync."""
        self.withhold(NOTHING)
        looks: list[Json] = []
        wait_until("all nodes to answer", lambda: looks.append(look := self.look(True)) or "late" not in look and all(
            set(members.values()) == {0} for _, members in states(look).values()), 60)
        return looks[-1]

    def lists_late(self, what: str, pattern: str, node: str) -> None:
        """Checks that earlier answers stay for as long as their node is listed as late."""
        before = states(self.recover())
        for fresh, skip in [(False, 61), (True, 3600)]:
            self.withhold(pattern, skip)
            look = self.look(fresh)
            expect(f"the late nodes and the groups without {what}", (look.get("late"), states(look)), ([node], before))


@contextmanager
def late_adapter(broker: RabbitMQ, name: str = "n1") -> Iterator[LateAdapter]:
    adapter = LateAdapter(broker, name)
    try:
        yield adapter
    finally:
        adapter.process.kill()
        adapter.process.communicate()


def states(look: Json) -> dict[str, tuple[str | None, Json]]:
    """The leader and the members of each group."""
    return {"/".join(group["key"]).lstrip("/"): (group["leader"], group["members"]) for group in look["groups"] + look["watched"]}


def check_late_node(broker: RabbitMQ, evaluate: Evaluate) -> None:
    """Needs three nodes. n1 leads a queue, and does not answer the adapter of n3."""
    queue, silence = "delayed", f"{N1},erlang,registered"
    channel = broker.connect("/")
    channel.queue_declare(queue, durable=True, arguments={
        "x-queue-type": "quorum", "x-queue-leader-locator": "client-local", "x-quorum-initial-group-size": 1})
    add = f'ok = rabbit_quorum_queue:add_member(<<"/">>, <<"{queue}">>, %s, 30000)'
    evaluate("n1", f"{add % N2}, {CHATTER}")
    with late_adapter(broker, "n3") as adapter:
        def look() -> Json:
            return adapter.look()

        adapter.withhold(silence)
        first = look()
        expect("the late nodes in a first poll", first.get("late"), [N1])
        expect("the queue by its record", states(first)[queue], (N1, {N1: 0, N2: 1}))
        expect("the groups that look damaged", [
            key for key, (leader, members) in states(first).items() if leader is None or None in members.values()], [])
        adapter.lists_late("the processes of n1", silence, N1)

        evaluate("n1", add % N3)
        group = next(group for group in look()["groups"] if group["key"][1] == queue)
        expect("a late leader's new replica", (group["members"], "position" in group), ({N1: 0, N2: 0, N3: 1}, True))
        evaluate("n2", f"ok = ra:stop_server(quorum_queues, {{'%2F_{queue}', node()}})")
        expect("a late leader's stopped replica", states(look())[queue], (N1, {N1: 0, N2: None, N3: 1}))

        adapter.withhold(NOTHING)
        expect("the late nodes just after an answer", look().get("late"), [N1])
        adapter.withhold(NOTHING, 5)
        expect("the late nodes 5 s later", look().get("late"), None)
    evaluate("n1", "exit(whereis(chatter), kill)")
    evaluate("n2", f"ok = ra:restart_server(quorum_queues, {{'%2F_{queue}', node()}})")
    channel.queue_delete(queue)
    channel.connection.close()
    print("a late node is listed, and neither looks dead nor hides a new replica or a stopped one", flush=True)


def check(broker: RabbitMQ) -> None:
    """Needs three nodes with fully replicated queues, and a stream."""
    broker.tool("rabbitmqctl", "n3", "eval", f"{CHATTER}.")
    with late_adapter(broker) as adapter:
        for what, call in [
            ("processes", "erlang,registered"), ("counters", "erl_eval"), ("streams", "lists,map"), ("quorums", "ra,local_query"),
            ("quorums' members", "ra,members"),
        ]:
            adapter.lists_late(f"the {what} of n3", f"{N3},{call}", N3)
        leader = next(group["leader"] for group in adapter.recover()["groups"] if group["leader"] != N1)
        adapter.lists_late("the leaders of queues", f"{leader}.*get_status", leader)
        excuses_busy_member_once(adapter)
        adapter.expires("the leaders of idle queues", "get_status", 60, lambda look: any(
            group["leader"] not in (None, *look.get("late", [])) for group in look["groups"]))
        adapter.expires("the state of Mnesia", "mnesia_sup|partitions", 30, lambda look: "Mnesia" not in str(look.get("unseen")))
        adapter.expires("the nodes", "rabbit_nodes,all", 60, lambda look: "nodes" in look)
        refuses_late_targets(adapter)
        adapter.expires("the free space", "os,cmd", 10, lambda look: "room" in look)
    broker.tool("rabbitmqctl", "n3", "eval", "exit(whereis(chatter), kill).")
    print("an answer that does not come is replaced by the last one only for a limited time, or while its node is late", flush=True)


def excuses_busy_member_once(adapter: LateAdapter) -> None:
    """The adapter's own node is never late."""
    adapter.recover()
    adapter.withhold(f"local_query,..rabbit_stream_coordinator,{N1}")
    expect("the lag of a member that does not respond, in two polls", [
        states(adapter.look())["stream coordinator"][1][N1] for _ in range(2)], [0, None])


def refuses_late_targets(adapter: LateAdapter) -> None:
    adapter.withhold(NOTHING)
    group = next(group for group in adapter.look(fresh=True)["groups"] if group["leader"] and len(group["members"]) == 3)
    target = next(node for node in group["members"] if node not in (group["leader"], "n1@localhost"))
    for pattern, reason in [
        (f"{target},erlang,nodes", f"{target} is not responding to n1@localhost"),
        ("ra,local_query", "its replica there is not responding"),
    ]:
        adapter.withhold(pattern)
        answer = adapter.ask({"do": "change", "key": group["key"], "now": list(group["members"]), "next": {"lead": target}})
        if answer != {"refused": reason}:
            raise Failure(f"a transfer to a late target should be refused with {reason!r}, and the answer is {answer}")
