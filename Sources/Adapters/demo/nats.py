"""NATS servers with JetStream on loopback."""
import base64
import json
import secrets
import socket
import time
from collections.abc import Iterator
from pathlib import Path

from broker import Broker, Key, Publisher
from children import Child, Failure, free_ports, wait_for_port
from nats_client import Message, Server


class NATS(Broker):
    """Servers n1 and so on, with two accounts for applications."""

    title, kind = "NATS", "streams"
    errors = (OSError,)
    queues = [("SHOP", name) for name in ("orders", "payments", "invoices-eu", "carts", "stock", "returns")] + [
        ("AUDIT", name) for name in ("orders", "y2026", "Aufträge")]
    later = [("SHOP", "refunds")]

    def __init__(self, directory: Path, names: list[str], muster: Path) -> None:
        """The adapter is the program `muster-nats` beside the program `muster`."""
        super().__init__(directory, names)
        self.program = muster.with_name("muster-nats")
        if not self.program.exists():
            raise Failure(f"{self.program} is missing: swift build --product muster-nats")
        ports = free_ports(socket.SOCK_STREAM, 2 * len(names))
        self.ports = dict(zip(names, ports))
        self.routes = dict(zip(names, ports[len(names):]))
        self.password = secrets.token_hex()
        self.accounts = list(dict.fromkeys(account for account, _ in self.queues))

    def address(self, account: str, name: str) -> str:
        """For the user of an account. Both have the same name."""
        return f"nats://{account}:{self.password}@127.0.0.1:{self.ports[name]}"

    def configuration(self, name: str) -> str:
        user = f'users: [{{user: "%s", password: "{self.password}"}}]'
        accounts = "\n".join(f"  {account} {{ jetstream: enabled, {user % account} }}" for account in self.accounts)
        # Since 2.11 JetStream begins only with all servers that are named here, and the last one comes late.
        routes = ", ".join(f'"nats://127.0.0.1:{self.routes[name]}"' for name in self.names[:-1])
        return f"""\
server_name: {name}
server_tags: ["node:{name}"]
listen: "127.0.0.1:{self.ports[name]}"
jetstream {{ store_dir: "{self.directory}/{name}" }}
cluster {{ name: demo, listen: "127.0.0.1:{self.routes[name]}", routes: [{routes}] }}
accounts {{
  SYS {{ {user % "SYS"} }}
{accounts}
}}
system_account: SYS
"""

    def start(self, name: str) -> None:
        configuration = self.directory / f"{name}.conf"
        configuration.write_text(self.configuration(name))
        users = self.directory / f"{name}.users"
        users.write_text("\n".join([
            self.address("SYS", name), *(f"{account} {self.address(account, name)}" for account in self.accounts)]))
        self.children[name] = Child(
            ["nats-server", "-c", configuration], self.directory / f"{name}.server.log",
            self.environment | {"PATH": f"{self.environment['PATH']}:/usr/sbin"})

    def wait(self, name: str) -> None:
        wait_for_port(self.children[name], self.ports[name], f"NATS on {name}", 30)
        server, deadline = Server(self.address("SYS", name)), time.monotonic() + 30
        while time.monotonic() < deadline:
            answer = server.ask(f"$SYS.REQ.SERVER.{server.info['server_id']}.JSZ", {})
            if answer.get("data", {}).get("meta_cluster", {}).get("leader"):
                return server.close()
            time.sleep(0.1)
        raise Failure(f"JetStream on {name} finds no leader")

    def adapter(self, name: str) -> list[str]:
        return [str(self.program), str(self.directory / f"{name}.users")]

    def connect(self, account: str, first: int = 0) -> Server:
        """A connection to the first server that answers, from some server on."""
        names = list(self.children)
        for attempt in range(300):
            try:
                return Server(self.address(account, names[(first + attempt) % len(names)]))
            except OSError:
                time.sleep(0.1)
        raise Failure("no NATS server takes connections")

    def declare(self, queues: list[Key]) -> None:
        for account, name in queues:
            server, wish = self.connect(account), {"name": name, "subjects": [name], "num_replicas": 3, "storage": "file"}
            for _ in range(30):         # a server that has just come is not counted on at once
                answer = server.ask(f"$JS.API.STREAM.CREATE.{name}", wish)
                if "error" not in answer:
                    break
                time.sleep(0.5)
            else:
                raise Failure(f"NATS does not create {name}: {answer}")

    def publisher(self, queue: Key, first: int) -> Publisher:
        return Connection(self.connect(queue[0], first), queue[1])

    def read(self, queue: Key, expected: int) -> Iterator[int]:
        server = self.connect(queue[0])
        for _ in range(20):             # a new leader may still be applying its log
            state = server.ask(f"$JS.API.STREAM.INFO.{queue[1]}", {})["state"]
            if state["messages"] >= expected:
                break
            time.sleep(0.5)
        sequences = range(state["first_seq"], state["last_seq"] + 1)
        server.subscribe("_INBOX.read.*")
        for batch in (sequences[start:start + 200] for start in range(0, len(sequences), 200)):
            yield from self.read_batch(server, queue[1], set(batch))

    @staticmethod
    def read_batch(server: Server, stream: str, missing: set[int]) -> Iterator[int]:
        """The numbers in some of a stream's messages. What a server cannot hand out now, because it has just come or lost its
        leader, is asked for again."""
        problem: Message = {}
        for _ in range(30):
            for sequence in sorted(missing):
                request = b'{"seq":%d}' % sequence
                server.send(
                    b"PUB $JS.API.STREAM.MSG.GET.%s _INBOX.read.%d %d" % (stream.encode(), sequence, len(request)), request)
            refused: set[int] = set()
            while missing - refused:
                try:
                    subject, data = server.message(3)
                except TimeoutError:
                    break
                prefix, _, number = subject.rpartition(".")
                if prefix != "_INBOX.read" or int(number) not in missing:
                    continue
                answer = json.loads(data)
                if "message" in answer:
                    missing.remove(int(number))
                    yield json.loads(base64.b64decode(answer["message"]["data"]))["number"]
                elif answer.get("error", {}).get("code") == 404:    # nothing has this number: one that was confirmed is missed
                    missing.remove(int(number))
                else:
                    refused.add(int(number))
                    problem = answer
            if not missing:
                return
            time.sleep(0.5)
        raise Failure(f"NATS does not hand out {len(missing)} messages of {stream}: {problem or 'no answer'}")


class Connection(Publisher):
    """Publishes to a stream, and waits for each acknowledgement."""

    def __init__(self, server: Server, name: str) -> None:
        self.server = server
        self.name = name

    def publish(self, number: int, body: bytes) -> None:
        answer = self.server.ask(self.name, {"number": number, "body": body.decode()}, 3)
        if "error" in answer:
            raise OSError(answer["error"])

    def close(self) -> None:
        self.server.close()
