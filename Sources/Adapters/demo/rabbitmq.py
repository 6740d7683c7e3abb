"""RabbitMQ nodes, with an epmd, a home and a cookie of their own."""
import contextlib
import json
import secrets
import shutil
import socket
import subprocess
import threading
import time
from collections.abc import Generator, Iterator
from pathlib import Path
from typing import Any

import pika
from pika.adapters.blocking_connection import BlockingChannel
from pika.adapters.utils.connection_workflow import AMQPConnectorException

from broker import ADAPTERS, TIMEOUT, Broker, Key, Publisher, Report, View
from children import Child, Failure, free_ports, output, wait_for_port

USER = "demo"
# Erlang: a hidden node that reads names of nodes from each line, has these nodes describe their Raft servers, and prints a line of JSON.
# A node that boots is asked nothing else, for that can hang its boot.
WITNESS = """
State = fun(Name) ->
    Status = lists:nth(5, element(4, sys:get_status(Name, 700))),
    Details = case lists:last(Status) of {data, [{"State", {_, Deeper}}]} -> Deeper; _ -> Status end,
    element(2, lists:keyfind(ra_server_state, 1, Details))
end,
View = fun(rabbit_quorum_queue, Queue) ->
    {resource, Host, queue, Name} = amqqueue:get_name(Queue),
    #{cluster := Cluster, commit_index := Commit} = Raft = State(element(1, amqqueue:get_pid(Queue))),
    Peers = [{Node, case Peer of #{voter_status := #{membership := Kind}} when Kind =/= voter -> -1; #{match_index := Has} -> Has end}
        || {{_, Node}, Peer} <- maps:to_list(Cluster)],
    Leader = case Raft of #{leader_id := {_, Node}} -> Node; _ -> null end,
    #{key => [Host, Name], leader => Leader, commit => Commit, peers => maps:from_list(Peers),
      term => maps:get(current_term, Raft, maps:get(term, Raft, 0))};
(Type, Queue) -> OtherView(Type, Queue)
end,
Report = fun() ->
    true = rabbit:is_running(),
    List = case erlang:function_exported(rabbit_amqqueue, list_durable, 0) of true -> list_durable; false -> list end,
    HasKhepri = (catch rabbit_khepri:is_enabled()) =:= true,
    iolist_to_binary(rabbit_json:encode(#{
        views => [Seen || Queue <- rabbit_amqqueue:List(), Seen <- [catch View(amqqueue:get_type(Queue), Queue)], is_map(Seen)],
        leads => not HasKhepri orelse ra_leaderboard:lookup_leader(rabbitmq_metadata) =:= {rabbitmq_metadata, node()},
        full => lists:keymember({resource_limit, disk, node()}, 1, rabbit_alarm:get_alarms())}))
end,
ok = io:setopts([binary, {encoding, latin1}]),
(fun Serve() ->
    Line = case file:read_line(standard_io) of {ok, Text} -> Text; _ -> halt() end,
    Asked = [erpc:send_request(binary_to_atom(Node), Report) || Node <- string:lexemes(Line, " \\n")],
    Deadline = erlang:monotonic_time(millisecond) + Patience,
    Answers = [try erpc:receive_response(Request, max(0, Deadline - erlang:monotonic_time(millisecond))) catch _:_ -> "null" end
        || Request <- Asked],
    ok = file:write(standard_io, ["[", lists:join(",", Answers), "]\\n"]),
    Serve()
end)().
"""


class RabbitMQ(Broker):
    """Nodes n1@localhost and so on. All but the first one join the first one. Their programs are those that PATH names."""

    title, kind = "RabbitMQ", "quorum queues"
    errors = (pika.exceptions.AMQPError, AMQPConnectorException, OSError)
    queues = [
        ("/", "orders"), ("/", "payments"), ("/", "invoices.eu"), ("/", "mail:retry"), ("/", "audit/2026"),
        ("/", "Kunden-Aufträge"), ("/", "$(reboot) \"'; {}"), ("shop/eu", "orders"), ("shop/eu", "carts"), ("shop/eu", "x" * 255),
        ("shop/eu", "注文")]
    later = [("/", "refunds"), ("shop/eu", "returns")]
    two_looks, failover = 9, 25
    reserve, keeps_consumed, full_disk_blocks_all, starters_win = 50_000_000, False, True, True
    other_view = "fun(_, _) -> none end"
    """Erlang: what the witness says of a queue that is no quorum queue, from its type and its record."""

    def set_up(self) -> None:
        directory = self.directory
        ports = iter(free_ports(socket.SOCK_STREAM, 2 * len(self.names) + 1))
        self.ports, self.distribution_ports = ({name: next(ports) for name in self.names} for _ in range(2))
        self.epmd_port = next(ports)
        self.epmds: dict[str, Child] = {}
        self.witness: subprocess.Popen[bytes] | None = None
        self.commits: dict[tuple[str, Key], int] = {}
        self.lock = threading.Lock()
        self.password = secrets.token_hex()
        self.cookie = directory / ".erlang.cookie"
        self.cookie.write_text(secrets.token_hex())
        self.cookie.chmod(0o400)
        # Packages put a script in PATH that changes the user. It is a link to the folder that has the program itself.
        self.server = self.program("rabbitmq-server").resolve().parent / "rabbitmq-server"
        self.escript = self.program("escript")
        self.environment |= {"HOME": str(directory), "ERL_EPMD_ADDRESS": "127.0.0.1", "ERL_EPMD_PORT": str(self.epmd_port)}
        # What an operator would do with rabbitmqctl, which takes seconds for each command.
        hosts = dict.fromkeys(host for host, _ in self.queues)
        (directory / "definitions.json").write_text(json.dumps({
            "users": [{"name": USER, "password": self.password, "tags": ""}],
            "vhosts": [{"name": host} for host in hosts],
            "permissions": [
                {"user": USER, "vhost": host, "configure": ".*", "write": ".*", "read": ".*"} for host in hosts]}))

    def pack(self, muster: Path | None) -> None:
        (self.adapters / "rabbitmq").symlink_to(ADAPTERS / "rabbitmq/adapter.escript")

    def program(self, name: str) -> Path:
        """Where a program is. Not everybody has /usr/sbin in PATH."""
        found = shutil.which(name, path=f"{self.environment['PATH']}:/usr/sbin")
        if not found:
            raise Failure(f"{name} is not in PATH")
        return Path(found)

    def full_name(self, name: str) -> str:
        return f"{name}@{self.hosts.hostname(name)}"

    def node(self, name: str) -> str:
        return next(node for node in self.names if self.full_name(node) == name)

    def configuration(self, name: str) -> str:
        """A node's rabbitmq.conf."""
        return f"""\
listeners.tcp.1 = {self.hosts.address(name)}:{self.ports[name]}
cluster_formation.peer_discovery_backend = classic_config
cluster_formation.classic_config.nodes.1 = {self.full_name(self.names[0])}
"""

    def could_not_write(self, name: str) -> bool:
        """Its reserve is enough, unless a copy was under way."""
        logs = (self.directory / name / "log").glob("*.log")
        return any("enospc" in log.read_text(errors="replace").rpartition("Starting RabbitMQ")[2] for log in logs)

    def start(self, name: str) -> None:
        home, address, is_first = self.directory / name, self.hosts.address(name), not self.children
        home.mkdir(exist_ok=True)
        if address not in self.epmds:
            self.epmds[address] = Child(
                [*self.hosts.enter(name), "epmd"], home / "epmd.log", self.environment | {"ERL_EPMD_ADDRESS": address})
            wait_for_port(self.epmds[address], self.epmd_port, "epmd", 10, address)
        definitions = f"load_definitions = {self.directory}/definitions.json\n" if is_first else ""
        (home / "rabbitmq.conf").write_text(self.configuration(name) + definitions)
        (home / "enabled_plugins").write_text("[].")
        self.children[name] = Child([*self.hosts.enter(name), self.server], home / "output.log", self.environment | {
            "RABBITMQ_NODENAME": self.full_name(name),
            "RABBITMQ_DIST_PORT": str(self.distribution_ports[name]),
            "RABBITMQ_CONF_ENV_FILE": "/dev/null",
            "RABBITMQ_CONFIG_FILE": str(home / "rabbitmq.conf"),
            "RABBITMQ_ENABLED_PLUGINS_FILE": str(home / "enabled_plugins"),
            "RABBITMQ_MNESIA_BASE": str(self.hosts.disk(name)),
            "RABBITMQ_LOG_BASE": str(home / "log"),
            "RABBITMQ_GENERATED_CONFIG_DIR": str(home / "generated"),
            "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS": f"+S 1:1 +SDio 4 +sbwt none +sbwtdcpu none +sbwtdio none {self.flags(name)}",
            "ERL_FLAGS": "",        # the node's helper for peer discovery would get them twice
            "detached": "1",        # the shell becomes the node, so that its process id is the node's
        })
        if is_first:
            self.wait(name)         # the others need somebody to join

    def tool(self, program: str, name: str, *arguments: str, seconds: float = 120) -> str:
        """Runs one of RabbitMQ's tools on a node's host. It listens only on that node's address."""
        return output(
            [*self.hosts.enter(name), self.server.with_name(program), "-n", self.full_name(name), *arguments],
            self.environment | {"RABBITMQ_CONF_ENV_FILE": "/dev/null", "RABBITMQ_CTL_ERL_ARGS": self.flags(name)}, seconds)

    def flags(self, name: str) -> str:
        """For the Erlang of a node and of its tools."""
        return f"-kernel inet_dist_use_interface {{{self.hosts.address(name).replace('.', ',')}}} {self.environment.get('ERL_FLAGS', '')}"

    def adapter(self, name: str) -> list[str]:
        return [str(self.escript), str(self.adapters / "rabbitmq"), self.full_name(name), str(self.cookie)]

    def driver(self, name: str) -> dict[str, object]:
        return {"kind": "rabbitmq", "rabbitmq": {"node": self.full_name(name), "cookie": str(self.cookie)}}

    def channel(self, node: str, host: str) -> BlockingChannel:
        connection = pika.BlockingConnection(pika.ConnectionParameters(
            self.hosts.address(node), self.ports[node], virtual_host=host, socket_timeout=1, stack_timeout=TIMEOUT,
            credentials=pika.PlainCredentials(USER, self.password)))
        with within(connection, TIMEOUT):
            return connection.channel()

    def connect(self, host: str, first: int = 0) -> BlockingChannel:
        """A channel to the first node that answers, from some node on."""
        for attempt in range(300):
            try:
                return self.channel(self.turn(first + attempt), host)
            except self.errors:
                time.sleep(0.1)
        raise Failure("no RabbitMQ node accepts connections")

    def arguments(self, queue: Key) -> dict[str, object]:
        size: dict[str, object] = {"x-quorum-initial-group-size": self.sizes[queue]} if queue in self.sizes else {}
        return {"x-queue-type": "quorum", **size}

    def declare(self, queues: list[Key]) -> None:
        for host, name in queues:       # all over the first node, which leads them therefore
            channel = self.connect(host)
            channel.queue_declare(name, durable=True, arguments=self.arguments((host, name)))
            channel.connection.close()

    def spare(self, name: str) -> Key:
        return "/", name

    def create_at(self, node: str, queue: Key) -> None:
        with contextlib.closing(Channel(self.channel(node, queue[0]), queue[1])) as link, within(link.connection, 2 * TIMEOUT):
            link.channel.queue_declare(queue[1], durable=True, arguments=self.arguments(queue))

    def delete_at(self, node: str, queue: Key) -> None:
        with contextlib.closing(Channel(self.channel(node, queue[0]), queue[1])) as link, within(link.connection, 2 * TIMEOUT):
            link.channel.queue_delete(queue[1])

    def forget(self, name: str, at: str) -> None:
        try:
            self.tool("rabbitmqctl", at, "forget_cluster_node", self.full_name(name), seconds=60)
        except (Failure, subprocess.TimeoutExpired) as error:
            if "not in the cluster" not in str(error):
                raise OSError(error) from None

    def empty(self, name: str, at: str) -> None:
        """RabbitMQ takes back a node without its data only as a new one."""
        self.forget(name, at)

    def report(self, name: str) -> Report:
        if report := self.reports([name]).get(name):
            return report
        raise TimeoutError(f"{name} is not responding")

    def reports(self, names: list[str]) -> dict[str, Report]:
        """One Erlang node asks all. It ends when its input does."""
        own_name = ["-name", "witness@127.0.0.1"] if "." in self.full_name(self.names[0]) else ["-sname", "witness@localhost"]
        with self.lock:
            self.witness = self.witness or subprocess.Popen(
                [self.escript.with_name("erl"), "-noshell", "+S", "1:1", "+sbwt", "none", "+sbwtdcpu", "none", "+sbwtdio", "none",
                    *own_name, "-dist_listen", "false", "-start_epmd", "false", "-kernel", "logger_level", "none",
                    "-eval", f"Patience = {self.report_seconds * 1000}, OtherView = {self.other_view}, {WITNESS}"],
                env=self.environment | {"ERL_CRASH_DUMP_SECONDS": "0"}, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
            assert self.witness.stdin and self.witness.stdout
            self.witness.stdin.write(" ".join(map(self.full_name, names)).encode() + b"\n")
            self.witness.stdin.flush()
            answers = zip(names, json.loads(self.witness.stdout.readline()), strict=True)
            return {
                name: Report(dict(self.view(name, view) for view in answer["views"]), answer["leads"], answer["full"])
                for name, answer in answers if answer}

    def view(self, name: str, raft: dict[str, Any]) -> tuple[Key, View]:
        """A member is in sync if it votes, and has what was committed when this node was asked before."""
        key = raft["key"][0], raft["key"][1]
        due, self.commits[name, key] = min(self.commits.get((name, key), 0), raft["commit"]), raft["commit"]
        names = {self.full_name(each): each for each in self.names}
        peers = {names[peer]: index for peer, index in raft["peers"].items()}
        in_sync = sorted(peer for peer in peers if peer == name or peers[peer] >= due)
        wants = self.sizes.get(key, 3)
        return key, View(names.get(raft["leader"]), sorted(peers), in_sync, wants, wants // 2 + 1, raft["term"])

    def publisher(self, node: str, queue: Key) -> Publisher:
        return Channel(self.channel(node, queue[0]), queue[1])

    def consume(self, node: str, queue: Key) -> Generator[int | None, None, None]:
        with contextlib.closing(Channel(self.channel(node, queue[0]), queue[1])) as link:
            while True:
                with within(link.connection, TIMEOUT):
                    method, _, body = link.channel.basic_get(queue[1])
                    if method:
                        yield int(body.partition(b":")[0])
                        link.channel.basic_ack(method.delivery_tag)
                if not method:
                    time.sleep(1)
                    yield None

    def read(self, queue: Key, expected: int) -> Iterator[int]:
        channel = self.connect(queue[0])
        channel.basic_qos(prefetch_count=1000)
        with within(channel.connection, 60):
            count = max(expected, channel.queue_declare(queue[1], passive=True).method.message_count)
        for number, (method, _, body) in enumerate(channel.consume(queue[1], inactivity_timeout=10) if count else [], 1):
            if method is None:
                break
            yield int(body.partition(b":")[0])
            if number >= count:
                break
            if number % 500 == 0:
                channel.basic_ack(method.delivery_tag, multiple=True)
        channel.connection.close()

    def everything(self) -> list[Child]:
        return [*super().everything(), *self.epmds.values()]


@contextlib.contextmanager
def within(connection: pika.BlockingConnection, seconds: float) -> Iterator[None]:
    """Breaks a connection whose calls take longer. pika's blocking calls have no timeout, and run none of its public timers."""
    inner = connection._impl

    def expire() -> None:
        if not inner.is_closed:     # it may have closed in the same turn of the loop
            inner._terminate_stream(pika.exceptions.AMQPConnectionError("no answer"))

    timer = inner.ioloop.call_later(seconds, expire)
    try:
        yield
    finally:
        if not connection.is_closed:
            inner.ioloop.remove_timeout(timer)


class Channel(Publisher):
    """An AMQP channel that waits for each confirm."""

    def __init__(self, channel: BlockingChannel, name: str) -> None:
        self.channel = channel
        self.connection = channel.connection
        self.name = name
        with within(self.connection, TIMEOUT):
            channel.confirm_delivery()

    def publish(self, number: int, body: bytes) -> None:
        with within(self.connection, TIMEOUT):
            self.channel.basic_publish("", self.name, b"%d:%s" % (number, body), pika.BasicProperties(delivery_mode=2), mandatory=True)

    def close(self) -> None:
        if self.connection.is_open:
            with contextlib.suppress(pika.exceptions.AMQPError), within(self.connection, 0.5):
                self.connection.close()
