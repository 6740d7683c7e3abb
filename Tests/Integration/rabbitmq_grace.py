"""Tests of check-rabbitmq: the adapter uses an earlier answer only for a limited time.

The nodes are real. A copy of the adapter has a clock that a test can advance, and gets no answer to the questions that the test names.
"""
import json
import subprocess
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

from foreign_brokers import Failure
from rabbitmq import RabbitMQ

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


class LateAdapter:
    """The adapter of n1."""

    def __init__(self, broker: RabbitMQ) -> None:
        self.faults, self.skipped = broker.directory / "faults", 0
        self.withhold(NOTHING)
        escript, original, *arguments = broker.adapter("n1")
        with open(original) as file:
            text = file.read().replace("erlang:monotonic_time(millisecond)", "test_time()")
        text = text.replace("erpc:send_request(Node,", "test_request(Node,")
        (copy := broker.directory / "late.escript").write_text(text + HOOKS % self.faults)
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
        return self.ask({"do": "look", "contract": 6, "fresh": fresh})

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


@contextmanager
def late_adapter(broker: RabbitMQ) -> Iterator[LateAdapter]:
    adapter = LateAdapter(broker)
    try:
        yield adapter
    finally:
        adapter.process.kill()
        adapter.process.communicate()


def is_led(look: Json, name: str) -> bool:
    return any(group["key"][-1] == name and set(group["members"].values()) == {0} for group in look["watched"])


def check(broker: RabbitMQ) -> None:
    """Needs three nodes with fully replicated queues, and a stream."""
    # Packets keep coming from n3, as they do during a copy.
    chatter = "register(chatter, spawn(fun Send() -> {nobody, n1@localhost} ! hello, timer:sleep(50), Send() end))."
    broker.tool("rabbitmqctl", "n3", "eval", chatter)
    with late_adapter(broker) as adapter:
        adapter.expires("the processes of n3", "n3@localhost,erlang,registered", 30, lambda look: any(
            group["members"].get("n3@localhost") == 0 for group in look["groups"]))
        adapter.expires("the leaders of idle queues", "get_status", 60, lambda look: any(group["leader"] for group in look["groups"]))
        adapter.expires("the stream coordinator", "ra,local_query", 10, lambda look: is_led(look, "stream coordinator"))
        adapter.expires("the stream coordinator's members", "ra,members", 10, lambda look: is_led(look, "stream coordinator"))
        adapter.expires("the state of Mnesia", "mnesia_sup|partitions", 30, lambda look: "Mnesia" not in str(look.get("unseen")))
        adapter.expires("the nodes", "rabbit_nodes,all", 60, lambda look: "nodes" in look)
        refuses_late_targets(adapter)
        adapter.expires("the free space", "os,cmd", 10, lambda look: "room" in look)
    broker.tool("rabbitmqctl", "n3", "eval", "exit(whereis(chatter), kill).")
    print("an answer that does not come is replaced by the last one only for a limited time", flush=True)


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
