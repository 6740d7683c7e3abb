"""usage: rabbitmq_learners.py: checks that a member can be added first while another one is dead, and votes only once it has caught up.

It starts four nodes of the RabbitMQ in PATH, and needs no build of Muster. All processes end with this one.
"""
import sys
import tempfile
import time
from pathlib import Path
from typing import Any

sys.path.insert(1, str(Path(__file__).resolve().parents[1] / "Shared"))

# The first import says where the others are.
from foreign_brokers import Check, Failure
from children import wait_until
from rabbitmq import RabbitMQ
from rabbitmq_changes import expect
from rabbitmq_shell import shell

REPAIRED, IDLE, ABANDONED = "repaired", "idle", "abandoned"
N1, N2, N3, N4 = (f"n{number}@localhost" for number in range(1, 5))


class Cluster(RabbitMQ):
    queues = [("/", name) for name in (REPAIRED, IDLE, ABANDONED)]


class LearnersCheck(Check):
    broker: Cluster

    def __init__(self, directory: Path) -> None:
        directory.mkdir()
        self.broker = Cluster(directory, ["n1", "n2", "n3", "n4"])

    def start(self) -> None:
        with shell(self.broker) as evaluate:
            for names in (["n1", "n2", "n3"], ["n4"]):
                self.broker.start_all(names)
                for name in names:
                    evaluate(name, "ok = rabbit:await_startup()")
                self.broker.declare(self.broker.queues)

    def run(self) -> None:
        with shell(self.broker) as self.evaluate, self.program("n1") as self.adapter, self.program("n2") as self.follower:
            version = tuple(map(int, self.broker.tool("rabbitmqctl", "n1", "version").split(".")[:2]))
            expect("the votes", self.group(REPAIRED).get("votes"), "after-copy" if version >= (3, 13) else None)
            if version < (3, 13):
                return
            self.broker.children["n3"].kill()
            self.promotes_after_backlog()
            if version >= (4, 2):
                self.promotes_in_idle_queue()
            self.drops_dead_learner()

    def promotes_after_backlog(self) -> None:
        self.add_slowly(REPAIRED)
        expect("the learners that a follower reports", self.group(REPAIRED, at_leader=False).get("learners"), [N4])
        earlier = self.ask("n2", {"do": "look", "contract": 9})["groups"]
        expect("the new keys in contract 9", [group for group in earlier if group.keys() & {"votes", "learners"}], [])

        # n4 gets the entry that added it, which is all that RabbitMQ waits for, and then nothing more.
        self.evaluate("n4", f"ok = sys:resume('%2F_{REPAIRED}')")
        time.sleep(7)
        self.evaluate("n4", "ok = sys:suspend(ra_log_wal)")
        self.publish(REPAIRED)
        expect("the learners while n4 lags", [self.group(REPAIRED, fresh=True).get("learners") for _ in range(2)], [[N4], [N4]])
        self.evaluate("n4", "ok = sys:resume(ra_log_wal)")
        self.replaces_dead_member(REPAIRED)
        print("a new member votes only once it has caught up, so writes go on beside a dead one", flush=True)

    def take_snapshot(self) -> None:
        """A checkpoint becomes a snapshot once the empty queue's log has grown beyond it."""
        self.evaluate("n1", f"""
            Server = {{'%2F_{IDLE}', node()}},
            (fun Try(Left) when Left > 0 ->
                ra:cast_aux_command(Server, force_checkpoint),
                timer:sleep(1000),
                [{{ok, _, _}} = ra:process_command(Server, rabbit_fifo:make_purge()) || _ <- lists:seq(1, 40)],
                {{ok, #{{log := #{{snapshot_index := Index}}}}, _}} = ra:member_overview(Server),
                is_integer(Index) orelse Try(Left - 1)
            end)(30)""")

    def promotes_in_idle_queue(self) -> None:
        self.take_snapshot()
        self.add_slowly(IDLE)
        self.evaluate("n4", f"ok = sys:resume('%2F_{IDLE}')")
        self.replaces_dead_member(IDLE)
        print("a new member of an idle queue is promoted, although it begins with a snapshot", flush=True)

    def drops_dead_learner(self) -> None:
        self.add_slowly(ABANDONED)
        self.broker.children["n4"].kill()
        wait_until("the learner to be dead", lambda: self.group(ABANDONED)["members"] == {N1: 0, N2: 0, N3: None, N4: None}, 60)
        expect("the leader and the learners", [self.group(ABANDONED).get(key) for key in ("leader", "learners")], [N1, [N4]])
        self.publish(ABANDONED)
        self.change(ABANDONED, "drop", N4)
        wait_until("the drop of the learner", lambda: self.group(ABANDONED)["members"] == {N1: 0, N2: 0, N3: None}, 60)
        self.publish(ABANDONED)
        print("a dead learner is dropped while another member is dead", flush=True)

    def add_slowly(self, name: str) -> None:
        """The replica on n4 is suspended before it has stored anything. Its start waits for the WAL."""
        self.evaluate("n4", f"""
            ok = sys:suspend(ra_log_wal),
            spawn(fun Wait() ->
                case whereis('%2F_{name}') of
                    undefined -> timer:sleep(10), Wait();
                    Replica -> timer:apply_after(200, sys, resume, [ra_log_wal]), sys:suspend(Replica, 60000)
                end
            end)""")
        self.change(name, "add", N4)
        wait_until("the learner", lambda: self.group(name).get("learners") == [N4], 60)
        time.sleep(3)

    def replaces_dead_member(self, name: str) -> None:
        wait_until("the promotion", lambda: self.group(name)["members"].get(N4) == 0, 60)
        expect("the learners after the promotion", self.group(name).get("learners"), None)
        self.change(name, "drop", N3)
        wait_until("the drop", lambda: self.group(name)["members"] == {N1: 0, N2: 0, N4: 0}, 60)
        self.publish(name)

    def change(self, name: str, what: str, node: str) -> None:
        request = {"do": "change", "key": ["/", name], "now": list(self.group(name)["members"]), "next": {what: node}}
        expect(f"the answer to {request}", self.adapter(request), {})

    def group(self, name: str, at_leader: bool = True, fresh: bool = False) -> dict[str, Any]:
        answer: dict[str, Any] = (self.adapter if at_leader else self.follower)({"do": "look", "contract": 10, "fresh": fresh})
        return next(group for group in answer["groups"] if group["key"][1] == name)

    def publish(self, name: str) -> None:
        try:
            link = self.broker.publisher("n1", ("/", name))
            link.publish(1, b"text")
            link.close()
        except self.broker.errors as error:
            raise Failure(f"{name} takes no writes: {error!r}") from None


def check(directory: Path) -> None:
    with LearnersCheck(directory / "learners").running() as nodes:
        nodes.run()


if __name__ == "__main__":
    with tempfile.TemporaryDirectory(prefix="muster-learners.", ignore_cleanup_errors=True) as folder:
        try:
            check(Path(folder))
        except Failure as failure:
            sys.exit(f"rabbitmq_learners: {failure}")
