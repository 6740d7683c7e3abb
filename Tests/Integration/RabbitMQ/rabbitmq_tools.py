"""RabbitMQ's own tools: `rabbitmq-queues grow` and `shrink`. They cannot name places, so `rabbitmqctl eval` does that."""
import json
import time
from collections.abc import Callable, Collection
from contextlib import ExitStack
from functools import cached_property

from broker import Key, View
from children import Failure
from own_tools import PATIENCE, Placement, Tools
from rabbitmq import RabbitMQ
from rabbitmq_shell import Evaluate, shell

# Erlang: calls `Work` for each term in a file, in 8 processes. Raft refuses a change until the one before it has ended.
EACH = """
{ok, Terms} = file:consult("%s"),
Insist = fun Again(Call, Left) -> case Call() of ok -> ok; _ when Left > 0 -> timer:sleep(200), Again(Call, Left - 1); No -> No end end,
Work = %s,
Workers = [spawn_monitor(fun() -> [Work(Term) || Term <- Terms, erlang:phash2(Term, 8) =:= Part] end) || Part <- lists:seq(0, 7)],
[receive {'DOWN', Monitor, _, _, Reason} -> normal = Reason end || {_, Monitor} <- Workers].
"""
MOVE = """fun({Host, Name, Old, New}) ->
    ok = Insist(fun() -> rabbit_quorum_queue:add_member(Host, Name, New, voter, 30000) end, 100),
    ok = Insist(fun() -> rabbit_quorum_queue:delete_member(Host, Name, Old) end, 100)
end"""
LEAD = """fun({Host, Name, Node}) ->
    {ok, Queue} = rabbit_amqqueue:lookup(rabbit_misc:r(Host, queue, Name)),
    {Ra, _} = amqqueue:get_pid(Queue),
    ra:transfer_leadership({Ra, Node}, {Ra, Node})
end"""
# Erlang: writes each queue's virtual host, name, leader and members to a file.
RECORDS = """ok = file:write_file("%s", rabbit_json:encode([
    [Host, Name, element(2, amqqueue:get_pid(Queue)), maps:get(nodes, amqqueue:get_type_state(Queue))]
    || Queue <- rabbit_amqqueue:list(), {resource, Host, queue, Name} <- [amqqueue:get_name(Queue)]]))"""
# After so many seconds without a change, the records may only disagree with their Raft groups.
STANDSTILL = 15


def binary(text: str) -> str:
    """Any text in Erlang."""
    return f"<<{','.join(map(str, text.encode()))}>>"


def leave_files(broker: RabbitMQ, queue: Key, node: str) -> None:
    """Removes a queue's member while its node does not run, so that its files stay."""
    broker.tool("rabbitmqctl", node, "stop_app")
    removal = f"ok = rabbit_quorum_queue:delete_member({binary(queue[0])}, {binary(queue[1])}, {broker.full_name(node)})."
    broker.tool("rabbitmqctl", broker.names[0], "eval", removal)
    broker.tool("rabbitmqctl", node, "start_app")


class RabbitMQTools(Tools):
    broker: RabbitMQ

    @cached_property
    def evaluate(self) -> Evaluate:
        """The shell ends with this process."""
        self.resources = ExitStack()
        return self.resources.enter_context(shell(self.broker))

    def records(self) -> dict[Key, View]:
        """The queues according to the metadata store, which does not know who is in sync."""
        path = self.broker.directory / "records.json"
        self.evaluate(self.first, RECORDS % path)
        return {
            (host, name): View(self.broker.node(leader), members, members, wants=3, needs=2)
            for host, name, leader, nodes in json.loads(path.read_text()) for members in [[self.broker.node(node) for node in nodes]]}

    def wait_cheaply(self, keys: Collection[Key], is_done: Callable[[Key, View], bool]) -> None:
        """Asking 1,000 queues takes a second of CPU time. Only Muster would pay for that, because the tools return when they are done."""
        records, changed = self.records(), time.monotonic()
        while (left := sum(not is_done(key, records[key]) for key in keys)) and time.monotonic() - changed < STANDSTILL:
            time.sleep(min(3, 0.25 + left / 200))
            earlier, records = records, self.records()
            if records != earlier:
                changed = time.monotonic()

    def each(self, work: str, nodes: dict[Key, list[str]]) -> None:
        """Calls an Erlang function with each queue's virtual host, name and nodes."""
        path = self.broker.directory / "queues.terms"
        path.write_text("".join(
            "{" + ", ".join([*map(binary, key), *map(self.broker.full_name, names)]) + "}.\n"
            for key, names in nodes.items()))
        self.broker.tool("rabbitmqctl", self.first, "eval", EACH % (path, work), seconds=PATIENCE)

    def move(self, now: Placement, goal: Placement) -> None:
        self.each(MOVE, {key: [*({*now[key]} - {*new}), *({*new} - {*now[key]})] for key, new in goal.items()})

    def lead(self, goal: Placement) -> None:
        self.each(LEAD, {key: members[:1] for key, members in goal.items()})

    def queues(self, *arguments: str) -> None:
        """The command goes on if a queue refuses, and is then run again."""
        said = ""
        for _ in range(5):
            try:
                said = self.broker.tool("rabbitmq-queues", self.first, *arguments, "--errors-only", seconds=PATIENCE)
            except Failure as failure:
                said = f"error: {failure}"
            if "error" not in said:
                return
        raise Failure(f"rabbitmq-queues {' '.join(arguments)}: {said[-2000:]}")

    def drain(self, node: str, now: Placement) -> None:
        """Of four nodes, a queue that lacks one of the others has this one."""
        for name in self.broker.names:
            if name != node:
                self.queues("grow", self.broker.full_name(name), "all")
        self.queues("shrink", self.broker.full_name(node))

    def repair(self, dead: str, empty: str) -> None:
        """RabbitMQ 4.3 refuses to grow a queue that has a dead member, and to shrink a dead node. Forgetting the node shrinks it."""
        self.broker.forget(dead, self.first)
        self.queues("grow", self.broker.full_name(empty), "all")
