"""usage: rabbitmq_followers.py: checks that the adapter reports a hung follower within two polls, and no follower that is merely late.
It also checks positions, zones, sizes, changes and leftovers, because starting another cluster would take longer than these checks.

It starts three nodes of the RabbitMQ in PATH, and needs no build of Muster. All processes end with this one.
"""
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any

import pika

sys.path.insert(1, str(Path(__file__).resolve().parents[1] / "Shared"))

# The first import says where the others are.
from foreign_brokers import Check, Failure
import rabbitmq_changes
import rabbitmq_grace
import rabbitmq_late_peer
import rabbitmq_positions
import rabbitmq_sizes
import rabbitmq_strays
import rabbitmq_zones
from children import wait_until
from rabbitmq import RabbitMQ
from rabbitmq_shell import shell

# n1 leads them. There are two of each, so that the adapter's periodic query cannot find all by chance.
QUEUES, STREAMS, COORDINATOR = ["orders", "payments"], ["journal", "audit"], "stream coordinator"
CLASSIC = "postbox"
Lags = dict[str, int | None]


def replica(name: str) -> str:
    """Erlang: the process of a queue's or a stream's member on the node."""
    if name == CLASSIC:
        return f'amqqueue:get_pid(element(2, rabbit_amqqueue:lookup(rabbit_misc:r(<<"/">>, queue, <<"{name}">>))))'
    if name in QUEUES:
        return f"whereis('%2F_{name}')"
    return f'hd([P || {{Id, P, _, _}} <- supervisor:which_children(osiris_server_sup), string:find(Id, "{name}") =/= nomatch])'


class Cluster(RabbitMQ):
    queues = [("/", name) for name in QUEUES]


class FollowersCheck(Check):
    broker: Cluster

    def __init__(self, directory: Path) -> None:
        directory.mkdir()
        self.broker = Cluster(directory, ["n1", "n2", "n3"])
        self.broker.environment["MUSTER_RABBITMQ_RACK"] = rabbitmq_zones.HOST

    def start(self) -> None:
        self.broker.start_all(self.broker.names)
        # A node that is still starting would get no replicas.
        with shell(self.broker) as evaluate:
            for name in self.broker.names:
                evaluate(name, "ok = rabbit:await_startup()")
        self.broker.declare(self.broker.queues)
        channel = self.broker.connect("/")
        for name in STREAMS:
            channel.queue_declare(name, durable=True, arguments={"x-queue-type": "stream"})
        channel.connection.close()

    def run(self) -> None:
        with shell(self.broker) as self.evaluate, self.program("n1") as self.adapter:
            self.publish(QUEUES + STREAMS)
            rabbitmq_zones.check(self.adapter, self.evaluate, QUEUES[0])
            self.finds_stalled_followers()
            self.finds_stalled_majority()
            self.finds_hung_wals()
            self.finds_hung_processes()
            self.finds_hung_classic_queue()
            self.wait_until_in_sync()
            rabbitmq_grace.check_late_node(self.broker, self.evaluate)
            with self.program("n3") as receiver:
                rabbitmq_positions.check(self.broker, self.evaluate, receiver, self.hung)
                rabbitmq_strays.deletes_removed_replica(self.broker, self.evaluate, receiver)
            rabbitmq_strays.explains_wrong_names(self.broker)
            self.waits_for_data_in_flight()
            self.waits_for_new_leader()
            self.waits_for_deletion()
            rabbitmq_sizes.check(self.broker, self.adapter)
            rabbitmq_changes.check(self.broker, self.evaluate, QUEUES)
            self.finds_stopped_raft_system()
            self.removes_stream_member()

    def finds_stalled_followers(self) -> None:
        for fresh in (False, True):
            self.wait_until_in_sync()
            with self.stalled("n3", QUEUES + STREAMS):
                self.publish(QUEUES + STREAMS)
                self.expect_lag("a stalled follower", QUEUES + STREAMS, ["n3"], fresh)
        print("a stalled follower of a queue or a stream lags in the second poll, and in a fresh one", flush=True)

    def finds_stalled_majority(self) -> None:
        self.wait_until_in_sync()
        with self.stalled("n2", QUEUES), self.stalled("n3", QUEUES):
            for name in QUEUES:
                self.evaluate("n1", f"ra:pipeline_command({{'%2F_{name}', node()}}, rabbit_fifo:make_purge(), no_correlation, normal)")
            self.expect_lag("a stalled majority", QUEUES, ["n2", "n3"], fresh=True)
        print("followers lag although nothing is committed without them", flush=True)

    def finds_hung_wals(self) -> None:
        for fresh in (False, True):
            self.wait_until_in_sync()
            with self.hung("n3", ["whereis(ra_log_wal)", "whereis(ra_coordination_log_wal)"]):
                self.expect_lag("a hung WAL", [*QUEUES, COORDINATOR], ["n3"], fresh)
        self.wait_until_in_sync()
        with self.hung("n1", ["whereis(ra_log_wal)"]):
            self.expect_lag("a leader's hung WAL", QUEUES, ["n1"], fresh=False)
        print("the members on a node whose WAL hangs lag, although nothing is written", flush=True)

    def finds_hung_processes(self) -> None:
        self.wait_until_in_sync()
        groups = self.adapter({"do": "look", "contract": 9})["watched"]
        leader = next(group["leader"] for group in groups if group["key"] == [COORDINATOR])
        follower = "n2" if leader == "n3@localhost" else "n3"
        with self.hung(follower, ["whereis(rabbit_stream_coordinator)"]):
            self.expect_lag("a hung member", [COORDINATOR], [follower], fresh=False)
        self.wait_until_in_sync()
        for fresh in (False, True):
            with self.hung("n3", [replica(name) for name in QUEUES + STREAMS]):
                self.expect_lag("an idle follower that hangs", QUEUES + STREAMS, ["n3"], fresh)
                self.expect_lag("the same follower afterwards", QUEUES + STREAMS, ["n3"], fresh=False)
            self.wait_until_in_sync()
        with self.hung("n1", [replica(name) for name in QUEUES + STREAMS]):
            self.expect("an idle leader that hangs", QUEUES + STREAMS, [False, False], lambda lags: lags["n1"] != 0)
        print("a member whose process hangs lags in the second poll, although nothing is written", flush=True)

    def finds_hung_classic_queue(self) -> None:
        channel = self.broker.connect("/")
        channel.queue_declare(CLASSIC, durable=True, arguments={"x-queue-type": "classic"})
        channel.confirm_delivery()
        channel.basic_publish("", CLASSIC, b"text", pika.BasicProperties(delivery_mode=2))
        channel.connection.close()
        self.expect_in_sync("a new classic queue", [CLASSIC], fresh=False)
        home = next(iter(self.poll()[CLASSIC]))

        # The process answers nothing in either case. It waits in a call, or it computes.
        self.evaluate(home, f"""
            Until = erlang:monotonic_time(millisecond) + 6000,
            Work = fun Work(State) -> case erlang:monotonic_time(millisecond) < Until of true -> Work(State); false -> State end end,
            spawn(sys, replace_state, [{replica(CLASSIC)}, Work])""")
        self.expect("a busy classic queue", [CLASSIC], [False, False], lambda lags: lags == {home: 0})
        self.evaluate(home, f"sys:statistics({replica(CLASSIC)}, get, 60000)")
        self.evaluate(home, f"spawn(sys, replace_state, [{replica(CLASSIC)}, fun(_) -> timer:sleep(infinity) end])")
        self.expect("a hung classic queue", [CLASSIC], [False, False], lambda lags: lags == {home: None})

        self.follow("no-leader", "classic queue", {"{1} {2}": f"/ {CLASSIC}"})
        self.expect_in_sync("the replaced classic queue", [CLASSIC], fresh=False)
        channel = self.broker.connect("/")
        rabbitmq_changes.expect("its messages", channel.queue_delete(CLASSIC).method.message_count, 1)
        channel.connection.close()
        print("a hung classic queue is unavailable in the second poll, a busy one is not, and the advised command mends it", flush=True)

    def follow(self, when: str, kind: str, values: dict[str, str]) -> None:
        """Runs the command of a procedure."""
        answer: dict[str, Any] = self.adapter({"do": "look", "contract": 9})
        command = next(each["command"] for each in answer["recovery"] if (each["when"], each.get("kind")) == (when, kind))
        for placeholders, value in values.items():
            command = command.replace(placeholders, value)
        environment = self.broker.environment | {
            "PATH": f"{self.broker.server.parent}:{self.broker.environment['PATH']}", "RABBITMQ_CONF_ENV_FILE": "/dev/null",
            "RABBITMQ_CTL_ERL_ARGS": self.broker.flags("n1")}
        subprocess.run(command, shell=True, env=environment, check=True, timeout=120)

    def waits_for_data_in_flight(self) -> None:
        for names in (QUEUES, STREAMS):
            self.wait_until_in_sync()
            with self.stalled("n3", names):
                self.publish(names)
                self.resume_soon("n3", names)
                self.expect_in_sync("data in flight", names, fresh=True)
        print("a fresh poll waits for data in flight", flush=True)

    def waits_for_new_leader(self) -> None:
        """A new leader knows nothing of a follower until that one has answered it."""
        name = QUEUES[0]
        self.wait_until_in_sync()
        with self.stalled("n3", [name]):
            self.evaluate("n1", f"ok = ra:transfer_leadership({{'%2F_{name}', node()}}, {{'%2F_{name}', n2@localhost}})")
            self.evaluate("n2", f"""
                (fun Wait() ->
                    {{ok, Q}} = rabbit_amqqueue:lookup(rabbit_misc:r(<<"/">>, queue, <<"{name}">>)),
                    element(2, amqqueue:get_pid(Q)) =:= node() orelse timer:sleep(10) =:= ok andalso Wait()
                end)()""")
            self.resume_soon("n3", [name])
            self.expect_in_sync("a leadership transfer", [name], fresh=False)
        print("a leadership transfer makes no follower lag", flush=True)

    def waits_for_deletion(self) -> None:
        """A queue's replicas stop before its record is deleted."""
        self.broker.declare([("/", "brief")])
        self.wait_until_in_sync()
        self.evaluate("n1", """
            Name = rabbit_misc:r(<<"/">>, queue, <<"brief">>),
            {ok, Q} = rabbit_amqqueue:lookup(Name),
            [ok = ra:stop_server(quorum_queues, {'%2F_brief', N}) || N <- nodes() ++ [node()]],
            Subject = case rabbit_misc:version() of "3." ++ _ -> Name; _ -> Q end,
            timer:apply_after(300, rabbit_amqqueue, internal_delete, [Subject, <<"check">>])""")
        if lags := self.poll(fresh=True).get("brief"):
            raise Failure(f"a queue that is being deleted is reported as {lags}")
        print("a queue that is being deleted is not reported as damaged", flush=True)

    def finds_stopped_raft_system(self) -> None:
        self.evaluate("n1", "ok = supervisor:terminate_child(ra_systems_sup, quorum_queues)")
        answer: dict[str, Any] = self.adapter({"do": "look", "contract": 9, "fresh": True})
        if not any(alarm in answer["remedies"] for alarm in answer["alarms"]):
            raise Failure(f"a node without a Raft system has the alarms {answer['alarms']}")
        print("a node whose Raft system has stopped has an alarm with a remedy", flush=True)

    def removes_stream_member(self) -> None:
        """It stops n3, so it comes last."""
        name = STREAMS[0]
        self.evaluate("n3", "ok = rabbit:stop()")
        wait_until("the stream coordinator to have a leader", lambda: self.poll()[COORDINATOR]["n1"] == 0, 60)
        self.follow("member-lost", "stream", {"{1} {2} {nodes}": f"/ {name} n3@localhost"})
        wait_until("the stream to lose its member", lambda: self.poll()[name] == {"n1": 0, "n2": 0}, 60)
        answer: dict[str, Any] = self.adapter({"do": "look", "contract": 9})
        if [group.get("wants") for group in answer["watched"] if group["key"][-1] == name] != [3]:
            raise Failure("a stream that has lost a member does not want another one")
        print("the advised command removes a stream's member on a stopped node, and the stream wants another one", flush=True)

    @contextmanager
    def stalled(self, node: str, names: list[str]) -> Iterator[None]:
        """The members replicate nothing, but answer system messages."""
        with ExitStack() as stack:
            for name in names:
                self.evaluate(node, f"ok = sys:suspend({replica(name)})")
                stack.callback(self.evaluate, node, f"ok = sys:resume({replica(name)})")
            yield

    def resume_soon(self, node: str, names: list[str]) -> None:
        self.evaluate(node, f"[timer:apply_after(150, sys, resume, [P]) || P <- [{', '.join(map(replica, names))}]]")

    @contextmanager
    def hung(self, node: str, processes: list[str]) -> Iterator[None]:
        """The processes do not run, as on a stalled disk. They stay suspended for as long as the one that has suspended them lives."""
        self.evaluate(node, f"""
            Caller = self(),
            register(holder, spawn(fun() ->
                [erlang:suspend_process(P) || P <- [{', '.join(processes)}]], Caller ! held, timer:sleep(infinity)
            end)),
            receive held -> ok end""")
        try:
            yield
        finally:
            self.evaluate(node, "exit(whereis(holder), kill)")

    def publish(self, names: list[str]) -> None:
        channel = self.broker.connect("/")
        channel.confirm_delivery()
        for name in names * 3:
            channel.basic_publish("", name, b"text")
        channel.connection.close()

    def poll(self, fresh: bool = False) -> dict[str, Lags]:
        answer: dict[str, Any] = self.adapter({"do": "look", "contract": 9, "fresh": fresh})
        return {
            group["key"][-1]: {node.partition("@")[0]: lag for node, lag in group["members"].items()}
            for group in answer["groups"] + answer["watched"]}

    def wait_until_in_sync(self) -> None:
        wanted = dict.fromkeys(self.broker.names, 0)
        wait_until("all members to be in sync", lambda: all(
            lags.get(name) == wanted for lags in [self.poll(fresh=True)] for name in [*QUEUES, *STREAMS, COORDINATOR]), 60)

    def expect(self, what: str, names: list[str], polls: list[bool], is_right: Callable[[Lags], bool]) -> None:
        """`polls` says which of the polls are fresh. Only the last one counts."""
        lags = [self.poll(fresh) for fresh in polls][-1]
        if wrong := {name: lags[name] for name in names if not is_right(lags[name])}:
            raise Failure(f"{what}: {'a fresh poll' if polls[-1] else f'poll {len(polls)}'} reports {wrong}")

    def expect_lag(self, what: str, names: list[str], nodes: list[str], fresh: bool) -> None:
        self.expect(what, names, [True] if fresh else [False, False], lambda lags: all(
            lag is not None and (lag > 0) == (node in nodes) for node, lag in lags.items()))

    def expect_in_sync(self, what: str, names: list[str], fresh: bool) -> None:
        self.expect(what, names, [fresh], lambda lags: set(lags.values()) == {0})


def check(directory: Path) -> None:
    rabbitmq_late_peer.check()
    with FollowersCheck(directory / "followers").running() as nodes:
        nodes.run()


if __name__ == "__main__":
    start = time.monotonic()
    with tempfile.TemporaryDirectory(prefix="muster-followers.", ignore_cleanup_errors=True) as folder:
        try:
            check(Path(folder))
        except Failure as failure:
            sys.exit(f"rabbitmq_followers: {failure}")
    print(f"done after {time.monotonic() - start:.0f} s")
