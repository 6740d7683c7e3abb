"""RabbitMQ's own tools: `rabbitmq-queues grow` and `shrink`. They cannot name places, so `rabbitmqctl eval` does that."""
from broker import Key
from children import Failure
from own_tools import PATIENCE, Placement, Tools
from rabbitmq import RabbitMQ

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

    def replace(self, old: str, new: list[str]) -> None:
        for name in new:
            self.queues("grow", self.broker.full_name(name), "all")
        self.queues("shrink", self.broker.full_name(old))

    def drain(self, node: str, now: Placement) -> None:
        """Of four nodes, a queue that lacks one of the others has this one."""
        self.replace(node, [name for name in self.broker.names if name != node])

    def repair(self, dead: str, empty: str) -> None:
        self.replace(dead, [empty])
