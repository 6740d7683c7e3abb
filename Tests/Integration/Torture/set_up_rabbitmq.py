"""RabbitMQ with its features."""
import contextlib
import json
import subprocess
from collections.abc import Callable, Iterator
from dataclasses import replace
from typing import Any

import certificates
from broker import Key, View
from children import Failure, wait_until
from cluster import title
from history import Damage, Look, Messages
from plan import NODES, VOTERS
from rabbitmq import USER, RabbitMQ, within
from set_up import Backlogs, Extra, SetUp

# As Kubernetes names a Pod. The whole name is longer than an agent's may be.
DOMAIN = ".rabbitmq-nodes.messaging-production.svc.eu-west-1.cluster.test"
# Their queues have the same name, and get their type from the virtual host.
TENANTS = [(host, "orders") for host in ("tenant a", "tenant_a", "tenant/a", "арендатор")]
# One is declared with three members, and gets a fourth. The other one is declared with one, and gets two more and a policy.
GROWN, GROWN_TO, RULED = ("/", "grown"), 4, ("/", "grown-with-policy")
STREAMS = [("/", "events"), ("shop/eu", "clicks")]
# They are on nodes that keep their data.
CLASSIC = {("/", "reports"): VOTERS[1], ("shop/eu", "exports"): VOTERS[2]}
DISK_LIMIT = 2_000_000_000
# A member of a stream or a classic queue counts as in sync while it runs.
OTHER_VIEW = """fun(Type, Queue) ->
    {resource, Host, queue, Name} = Id = amqqueue:get_name(Queue),
    {Leader, Nodes, Epoch} = case {Type, amqqueue:get_type_state(Queue)} of
        {rabbit_classic_queue, _} -> true = is_process_alive(amqqueue:get_pid(Queue)), {node(), [node()], 0};
        {rabbit_stream_queue, #{leader_node := Named, replica_nodes := Replicas}} ->
            {Role, #{offset := _} = Counters} = rabbit_stream_queue:get_overview(Id),
            {if Role =:= writer -> node(); Named =:= node() -> null; true -> Named end, [Named | Replicas], maps:get(epoch, Counters, 0)}
    end,
    #{key => [Host, Name], leader => Leader, commit => 0, peers => maps:from_keys(Nodes, 0), term => Epoch}
end"""


class Featured(SetUp, RabbitMQ):
    other_view = OTHER_VIEW

    def domain(self) -> str:
        return DOMAIN * ("long-names" in self.features)

    def set_up(self) -> None:
        super().set_up()
        self.has_retired = False
        self.grown: list[str] = []
        """The members of the grown queue, until it has shrunk."""
        if "long-names" in self.features:
            self.environment["RABBITMQ_USE_LONGNAME"] = "true"
        if "disk-limit" in self.features:
            self.reserve = DISK_LIMIT
        if "tls" in self.features:
            self.encrypt()
        file = self.directory / "definitions.json"
        definitions = json.loads(file.read_text())
        for host, _ in TENANTS if "vhosts" in self.features else []:
            definitions["vhosts"].append({"name": host, "metadata": {"default_queue_type": "quorum"}})
            definitions["permissions"].append({"user": USER, "vhost": host, "configure": ".*", "write": ".*", "read": ".*"})
        if "grown" in self.features:
            definitions["policies"] = [
                {"vhost": "/", "name": "size", "pattern": f"^{RULED[1]}$", "apply-to": "queues", "definition": {"target-group-size": 3}}]
        file.write_text(json.dumps(definitions))

    def encrypt(self) -> None:
        """Nodes, tools, the witness and the agents get the same flags."""
        files = certificates.issue(self.directory / "tls", [], [self.hosts.hostname(name) for name in self.names])
        options = f'{{cacertfile, "{files.authority}"}}, {{certfile, "{files.certificate}"}}, {{keyfile, "{files.key}"}}'
        options += ", {verify, verify_peer}"
        file = self.directory / "tls/distribution.config"
        file.write_text(f"[{{server, [{options}, {{fail_if_no_peer_cert, true}}]}}, {{client, [{options}]}}].\n")
        self.environment["ERL_FLAGS"] = f"-proto_dist inet_tls -ssl_dist_optfile {file}"
        (self.directory / "adapter.env").write_text(f"ERL_FLAGS={self.environment['ERL_FLAGS']}\n")

    def driver(self, name: str) -> dict[str, object]:
        passed = {"adapter": {"environment_file": "adapter.env"}}
        return super().driver(name) | (passed if "tls" in self.features else {})

    def full_name(self, name: str) -> str:
        return f"rabbit@{self.hosts.hostname(name)}" if "long-names" in self.features else super().full_name(name)

    def configuration(self, name: str) -> str:
        return super().configuration(name) + f"disk_free_limit.absolute = {DISK_LIMIT}\n" * ("disk-limit" in self.features)

    # Queues

    def arguments(self, queue: Key) -> dict[str, object]:
        others: dict[Key, dict[str, object]] = {
            **{each: {} for each in TENANTS}, **{each: {"x-queue-type": "stream"} for each in STREAMS},
            **{each: {"x-queue-type": "classic"} for each in CLASSIC}, RULED: {"x-queue-type": "quorum", "x-quorum-initial-group-size": 1}}
        return others.get(queue, super().arguments(queue))

    def furnish(self) -> list[Extra]:
        added = {
            "vhosts": [Extra(queue) for queue in TENANTS], "grown": [Extra(GROWN, 1, Messages([], grown_to=GROWN_TO)), Extra(RULED, 1)],
            "streams": [Extra(queue, 1, Messages([], is_watched=True)) for queue in STREAMS],
            "classic": [Extra(queue, 0, Messages([], is_watched=True)) for queue in CLASSIC]}
        extras = [extra for feature in self.features for extra in added.get(feature, [])]
        for extra in extras:
            if extra.queue in CLASSIC:
                self.create_at(CLASSIC[extra.queue], extra.queue)
            else:
                self.declare([extra.queue])
        if "grown" in self.features:
            self.grow(GROWN, GROWN_TO)
            self.grow(RULED, 3)
        return extras

    def members(self, queue: Key) -> list[str]:
        """Nothing if no node tells."""
        views = [report.views[queue] for report in self.reports(list(self.children)).values() if queue in report.views]
        return views[0].members if views else []

    def grow(self, queue: Key, size: int) -> None:
        wait_until(f"the queue {queue[1]}", lambda: self.members(queue), 60)
        members = self.members(queue)
        for node in [node for node in reversed(self.children) if node not in members][:size - len(members)]:
            self.tool("rabbitmq-queues", NODES[0], "add_member", "--vhost", queue[0], queue[1], self.full_name(node))

    def view(self, name: str, raft: dict[str, Any]) -> tuple[Key, View]:
        key, view = super().view(name, raft)
        size = len(view.members)
        if key in STREAMS or key in CLASSIC:
            view = replace(view, wants=size, needs=size // 2 + 1)
        return key, replace(view, needs=min(size, GROWN_TO) // 2 + 1) if key == GROWN else view

    def read(self, queue: Key, expected: int) -> Iterator[int]:
        if queue not in STREAMS:
            yield from super().read(queue, expected)
            return
        channel = self.connect(queue[0])
        with within(channel.connection, 120):
            channel.basic_qos(prefetch_count=1000)
            for method, _, body in channel.consume(queue[1], arguments={"x-stream-offset": "first"}, inactivity_timeout=3):
                if method is None:
                    break
                yield int(body.partition(b":")[0])
                channel.basic_ack(method.delivery_tag)
        channel.connection.close()

    def stop_replica(self, node: str, queue: Key) -> None:
        """Kills the member's process until its supervisor gives up."""
        host, name = (f"list_to_binary({list(part.encode())})" for part in queue)
        crashes = (
            f"{{ok, Queue}} = rabbit_amqqueue:lookup(rabbit_misc:r({host}, queue, {name})), {{Name, _}} = amqqueue:get_pid(Queue), "
            "[begin catch exit(whereis(Name), kill), timer:sleep(200) end || _ <- lists:seq(1, 10)], whereis(Name)")
        wait_until(f"the member on {node} to stay down", lambda: self.evaluate(crashes, node) == "undefined", 60)

    # Nodes that go

    def retire(self, name: str, manner: str, at: str) -> None:
        has_replicas = any(name in view.members for report in self.reports(VOTERS).values() for view in report.views.values())
        self.tool("rabbitmqctl", name, "stop_app")
        if manner == "reset":
            self.tool("rabbitmqctl", name, "reset")
        else:
            self.forget(name, at)
        self.has_retired = has_replicas and self.full_name(name) not in self.evaluate("rabbit_nodes:list_members()", at)

    def forget(self, name: str, at: str) -> None:
        """A node that was reset stays in its streams. The command is the one that `muster status` shows."""
        for host, stream in [queue for queue in STREAMS if "reset" in self.features and name in self.members(queue)]:
            with contextlib.suppress(Failure, subprocess.TimeoutExpired):       # then the judge finds the member
                self.tool("rabbitmq-streams", at, "delete_replica", "--vhost", host, stream, self.full_name(name), seconds=60)
        super().forget(name, at)

    # What is in effect, and what is damaged

    def evaluate(self, expression: str, at: str = NODES[0]) -> str:
        return self.tool("rabbitmqctl", at, "eval", f"{expression}.").strip()

    def has_type(self, kind: str, queues: list[Key]) -> bool:
        count = f"length([Q || Q <- rabbit_amqqueue:list(), amqqueue:get_type(Q) =:= rabbit_{kind}_queue])"
        return all(map(self.members, queues)) and self.evaluate(count) == str(len(queues))

    def proofs(self) -> dict[str, Callable[[], bool]]:
        return {
            "long-names": lambda: self.evaluate("net_kernel:longnames()") == "true",
            "vhosts": lambda: all(len(self.members(queue)) == 3 for queue in TENANTS),
            "grown": lambda: (len(self.members(GROWN)), len(self.members(RULED))) == (GROWN_TO, 3),
            "streams": lambda: self.has_type("stream", STREAMS),
            "classic": lambda: self.has_type("classic", list(CLASSIC)),
            "reset": lambda: self.has_retired, "forgotten": lambda: self.has_retired,
            "disk-limit": lambda: self.evaluate("rabbit_disk_monitor:get_disk_free_limit()") == str(DISK_LIMIT),
            "tls": lambda: "inet_tls" in self.evaluate("init:get_argument(proto_dist)")}

    def damage(self, look: Look) -> Iterator[Damage]:
        if (view := look.groups.get(title(GROWN))) and view.leader:
            if self.grown and len(view.members) < GROWN_TO:
                gone = [node for node in self.grown if node not in view.members]
                yield Damage(f"it was grown by hand, and has shrunk to {' '.join(view.members)}", title(GROWN), gone)
            self.grown = view.members if len(view.members) >= GROWN_TO else []


class Backlogged(Backlogs, RabbitMQ):
    """A quorum queue drops acknowledged messages by itself."""
