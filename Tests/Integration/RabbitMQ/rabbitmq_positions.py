"""Tests of rabbitmq_followers.py: a replica's own position rises while it receives a log or a snapshot, and only then."""
import os
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from itertools import pairwise
from typing import Any

from foreign_brokers import Failure
from children import wait_until
from rabbitmq import RabbitMQ
from rabbitmq_changes import expect
from rabbitmq_shell import Evaluate

Json = dict[str, Any]
Ask = Callable[[dict[str, object]], Json]
Hang = Callable[[str, list[str]], AbstractContextManager[None]]
QUEUE, RA, RECEIVER = "copied", "'%2F_copied'", "n3@localhost"
# Erlang: a slow link. A relay takes the replica's name, and passes on as many messages with entries or a snapshot as it has steps.
RELAY = f"""
    Replica = whereis({RA}),
    persistent_term:put(replica, Replica),
    IsData = fun IsData(Message) ->
        case is_tuple(Message) andalso element(1, Message) of
            false -> false;
            install_snapshot_rpc -> true;
            append_entries_rpc -> element(tuple_size(Message), Message) =/= [];
            _ -> IsData(element(tuple_size(Message), Message))
        end
    end,
    Relay = fun Relay(Steps) ->
        put(steps, Steps),
        receive
            {{steps, New, From}} -> put(steps, New), From ! stepping, Relay(New);
            {{system, _, _}} = Message -> Replica ! Message, Relay(Steps);
            Message when Steps =/= 0 -> Replica ! Message, Relay(case IsData(Message) of true -> Steps - 1; false -> Steps end)
        end
    end,
    unregister({RA}),
    register({RA}, spawn(fun() -> Relay(0) end))"""
REPLICA = "persistent_term:get(replica)"


class Positions:
    """n1 leads a queue, and its follower on n3 has to catch up."""

    def __init__(self, broker: RabbitMQ, evaluate: Evaluate, ask: Ask) -> None:
        self.evaluate, self.ask = evaluate, ask
        self.channel = broker.connect("/")
        self.channel.queue_declare(QUEUE, durable=True, arguments={"x-queue-type": "quorum", "x-queue-leader-locator": "client-local"})

    def group(self) -> Json:
        return next(group for group in self.ask({"do": "look", "contract": 9})["groups"] if group["key"][1] == QUEUE)

    def publish(self, count: int, size: int = 100) -> None:
        wanted = self.channel.queue_declare(QUEUE, passive=True).method.message_count + count
        for _ in range(count):
            self.channel.basic_publish("", QUEUE, os.urandom(size))
        wait_until("the messages", lambda: self.channel.queue_declare(QUEUE, passive=True).method.message_count >= wanted, 60)

    def holds(self, node: str, condition: str) -> bool:
        try:
            self.evaluate(node, f"true = {condition}")
        except Failure:
            return False
        return True

    @contextmanager
    def copy(self, write: Callable[[], None]) -> Iterator[None]:
        """The follower misses some writes, and then receives them step by step."""
        self.evaluate("n3", f"ok = ra:stop_server(quorum_queues, {{{RA}, node()}})")
        before = self.group()["position"]
        write()
        expect("the position of a member without a process", self.group()["position"], before)
        self.evaluate("n1", f"ok = sys:suspend({RA})")
        self.evaluate("n3", f"ok = ra:restart_server(quorum_queues, {{{RA}, node()}}), {RELAY}")
        self.evaluate("n1", f"ok = sys:resume({RA})")
        yield
        self.allow(-1)
        wait_until("the follower to be in sync", lambda: self.group()["members"][RECEIVER] == 0, 60)
        expect("the keys of a replica that is in sync", self.group().keys() & {"position", "stored"}, set())
        self.evaluate("n3", f"Relay = whereis({RA}), unregister({RA}), register({RA}, {REPLICA}), exit(Relay, kill)")

    def allow(self, steps: int) -> None:
        self.evaluate("n3", f"{RA} ! {{steps, {steps}, self()}}, receive stepping -> ok end")

    def step(self) -> Json:
        """The queue after the follower has taken one more message, and its WAL writer has responded."""
        self.allow(1)
        self.evaluate("n3", f"""
            (fun Wait() ->
                lists:member({{steps, 0}}, element(2, process_info(whereis({RA}), dictionary))) orelse timer:sleep(10) =:= ok andalso Wait()
            end)(),
            timer:sleep(50), [sys:statistics(Process, get) || Process <- [{REPLICA}, ra_log_wal, ra_log_wal, {REPLICA}]]""")
        return self.group()

    def rises_with_log(self, hung: Hang) -> None:
        with self.copy(lambda: self.publish(2000)):
            # The leader's first guesses at what the follower has are wrong.
            first = self.group()["position"]
            wait_until("the first entries", lambda: self.step()["position"] > first, 60)
            groups = [self.group()]
            for _ in range(3):
                wait_until("further entries", lambda: self.step()["position"] != groups[-1]["position"], 60)
                groups.append(self.group())
            for key in ("position", "stored"):
                expect_rise(f"`{key}` during a log copy", [group[key] for group in groups])
            expect("whether a part of the queue is stored", 0 < groups[-1]["stored"] < groups[-1]["bytes"], True)
            for process in (REPLICA, "whereis(ra_log_wal)"):
                before = self.step()["position"]
                with hung("n3", [process]):
                    self.allow(2)
                    self.publish(10)
                    expect(f"the position while {process} hangs", [self.group()["position"] for _ in range(2)], [before] * 2)

    def make_snapshot(self) -> None:
        """Consumers' arguments make it five chunks long. RabbitMQ 4.3 first sends the messages that are still needed, 16 at a time."""
        self.channel.queue_purge(QUEUE)
        if self.holds("n1", "erlang:function_exported(ra_log, write_sparse, 3)"):
            self.publish(48)
            for _ in range(48):
                self.channel.basic_get(QUEUE)
        for _ in range(45):
            self.channel.basic_consume(QUEUE, lambda *_: None, auto_ack=True, arguments={"padding": os.urandom(50_000).hex()})
        self.evaluate("n1", f"{{ok, {{{{Index, _}}, _}}, _}} = ra:local_query({RA}, fun(_) -> ok end), persistent_term:put(padded, Index)")

        def has_snapshot() -> bool:
            for _ in range(1000):
                self.channel.basic_publish("", QUEUE, bytes(10_000))
            self.channel.connection.sleep(0.5)
            return self.holds("n1", f"""lists:any(fun(Row) -> element(2, Row) > persistent_term:get(padded) end,
                ets:lookup(ra_log_snapshot_state, ra_directory:uid_of(quorum_queues, {RA})))""")

        wait_until("the leader's snapshot", has_snapshot, 120)
        self.channel.connection.sleep(2)

    def rises_with_snapshot(self) -> None:
        def is_receiving() -> bool:
            return self.holds("n3", f"ets:lookup_element(ra_state, {RA}, 2) =:= receive_snapshot")

        with self.copy(self.make_snapshot):
            wait_until("the snapshot to begin", lambda: self.step() and is_receiving(), 60)
            positions = [self.group()["position"]]
            expect("the position while no chunk is stored", self.group()["position"], positions[0])
            # After the last chunk it may be in sync.
            while is_receiving() and "position" in (group := self.step()):
                positions.append(group["position"])
            expect(f"whether the snapshot came in parts, in {positions}", len(positions) >= 4, True)
            expect_rise("the position during a snapshot copy", positions)


def expect_rise(what: str, values: list[int]) -> None:
    expect(f"whether {what} rises in {values}", all(before < after for before, after in pairwise(values)), True)


def check(broker: RabbitMQ, evaluate: Evaluate, ask: Ask, hung: Hang) -> None:
    """`ask` is the adapter of n3."""
    positions = Positions(broker, evaluate, ask)
    wait_until("the new queue", lambda: set(positions.group()["members"].values()) == {0}, 60)
    positions.rises_with_log(hung)
    positions.rises_with_snapshot()
    positions.channel.queue_delete(QUEUE)
    positions.channel.connection.close()
    print("a replica's position rises with each part of a log or a snapshot, and stands still while it hangs", flush=True)
