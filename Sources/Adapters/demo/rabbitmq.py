"""RabbitMQ nodes on loopback, with an epmd, a home and a cookie of their own."""
import contextlib
import json
import secrets
import shutil
import socket
import time
from collections.abc import Iterator
from pathlib import Path

import pika
from pika.adapters.blocking_connection import BlockingChannel

from broker import ADAPTERS, Broker, Key, Publisher
from children import Child, Failure, free_ports, wait_for_port

USER = "demo"


class RabbitMQ(Broker):
    """Nodes n1@localhost and so on. All but the first one join the first one. Their programs are those that PATH names."""

    title, kind = "RabbitMQ", "quorum queues"
    errors = (pika.exceptions.AMQPError, OSError)
    queues = [
        ("/", "orders"), ("/", "payments"), ("/", "invoices.eu"), ("/", "mail:retry"), ("/", "audit/2026"),
        ("/", "Kunden-Aufträge"), ("/", "$(reboot) \"'; {}"), ("shop/eu", "orders"), ("shop/eu", "carts"), ("shop/eu", "x" * 255),
        ("shop/eu", "注文")]
    later = [("/", "refunds"), ("shop/eu", "returns")]

    def __init__(self, directory: Path, names: list[str]) -> None:
        super().__init__(directory, names)
        ports = free_ports(socket.SOCK_STREAM, 2 * len(names) + 1)
        self.ports = dict(zip(names, ports))
        self.distribution_ports = dict(zip(names, ports[len(names):]))
        self.password = secrets.token_hex()
        self.cookie = directory / ".erlang.cookie"
        self.cookie.write_text(secrets.token_hex())
        self.cookie.chmod(0o400)
        # Packages put a script in PATH that changes the user. It is a link to the folder that has the program itself.
        self.server = self.program("rabbitmq-server").resolve().parent / "rabbitmq-server"
        self.escript = self.program("escript")
        self.environment |= {"HOME": str(directory), "ERL_EPMD_ADDRESS": "127.0.0.1", "ERL_EPMD_PORT": str(ports[-1])}
        # What an operator would do with rabbitmqctl, which takes seconds for each command.
        hosts = dict.fromkeys(host for host, _ in self.queues)
        (directory / "definitions.json").write_text(json.dumps({
            "users": [{"name": USER, "password": self.password, "tags": ""}],
            "vhosts": [{"name": host} for host in hosts],
            "permissions": [
                {"user": USER, "vhost": host, "configure": ".*", "write": ".*", "read": ".*"} for host in hosts]}))
        self.epmd = Child(["epmd"], directory / "epmd.log", self.environment)
        wait_for_port(self.epmd, ports[-1], "epmd", 10)

    def program(self, name: str) -> Path:
        """Where a program is. Not everybody has /usr/sbin in PATH."""
        found = shutil.which(name, path=f"{self.environment['PATH']}:/usr/sbin")
        if not found:
            raise Failure(f"{name} is not in PATH")
        return Path(found)

    def start(self, name: str) -> None:
        home = self.directory / name
        home.mkdir()
        (home / "rabbitmq.conf").write_text(f"""\
listeners.tcp.1 = 127.0.0.1:{self.ports[name]}
cluster_formation.peer_discovery_backend = classic_config
cluster_formation.classic_config.nodes.1 = {self.names[0]}@localhost
load_definitions = {self.directory}/definitions.json
""")
        (home / "enabled_plugins").write_text("[].")
        self.children[name] = Child([self.server], home / "output.log", self.environment | {
            "RABBITMQ_NODENAME": f"{name}@localhost",
            "RABBITMQ_DIST_PORT": str(self.distribution_ports[name]),
            "RABBITMQ_CONF_ENV_FILE": "/dev/null",
            "RABBITMQ_CONFIG_FILE": str(home / "rabbitmq.conf"),
            "RABBITMQ_ENABLED_PLUGINS_FILE": str(home / "enabled_plugins"),
            "RABBITMQ_MNESIA_BASE": str(home / "data"),
            "RABBITMQ_LOG_BASE": str(home / "log"),
            "RABBITMQ_GENERATED_CONFIG_DIR": str(home / "generated"),
            "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS": "+S 1:1 +SDio 4 -kernel inet_dist_use_interface {127,0,0,1}",
            "detached": "1",        # the shell becomes the node, so that its process id is the node's
        })
        if name == self.names[0]:
            self.wait(name)         # the others need somebody to join

    def wait(self, name: str) -> None:
        wait_for_port(self.children[name], self.ports[name], f"RabbitMQ on {name}", 120)

    def adapter(self, name: str) -> list[str]:
        return [str(self.escript), str(ADAPTERS / "rabbitmq" / "adapter.escript"), f"{name}@localhost", str(self.cookie)]

    def connect(self, host: str, first: int = 0) -> BlockingChannel:
        """A channel to the first node that answers, from some node on."""
        ports = [self.ports[name] for name in self.children]
        for attempt in range(300):
            try:
                return pika.BlockingConnection(pika.ConnectionParameters(
                    "127.0.0.1", ports[(first + attempt) % len(ports)], virtual_host=host, heartbeat=10, socket_timeout=3,
                    blocked_connection_timeout=30, credentials=pika.PlainCredentials(USER, self.password))).channel()
            except self.errors:
                time.sleep(0.1)
        raise Failure("no RabbitMQ node takes connections")

    def declare(self, queues: list[Key]) -> None:
        for host, name in queues:       # all over the first node, which leads them therefore
            channel = self.connect(host)
            channel.queue_declare(name, durable=True, arguments={"x-queue-type": "quorum"})
            channel.connection.close()

    def publisher(self, queue: Key, first: int) -> Publisher:
        return Channel(self.connect(queue[0], first), queue[1])

    def read(self, queue: Key, expected: int) -> Iterator[int]:
        channel = self.connect(queue[0])
        channel.basic_qos(prefetch_count=1000)
        count = max(expected, channel.queue_declare(queue[1], passive=True).method.message_count)
        for number, (method, _, body) in enumerate(channel.consume(queue[1], inactivity_timeout=10), 1):
            if method is None:
                break
            yield int(body.partition(b":")[0])
            if number >= count:
                break
            if number % 500 == 0:
                channel.basic_ack(method.delivery_tag, multiple=True)
        channel.connection.close()

    def everything(self) -> list[Child]:
        return [*super().everything(), self.epmd]


class Channel(Publisher):
    """An AMQP channel that waits for each confirm."""

    def __init__(self, channel: BlockingChannel, name: str) -> None:
        self.channel = channel
        self.name = name
        channel.confirm_delivery()

    def publish(self, number: int, body: bytes) -> None:
        self.channel.basic_publish(
            "", self.name, b"%d:%s" % (number, body), pika.BasicProperties(delivery_mode=2), mandatory=True)

    def close(self) -> None:
        with contextlib.suppress(pika.exceptions.AMQPError):
            self.channel.connection.close()
