"""NATS servers with JetStream."""
import base64
import contextlib
import hashlib
import http.client
import json
import secrets
import socket
import time
from collections.abc import Generator, Iterator
from pathlib import Path

from broker import TIMEOUT, Broker, Key, Publisher, Report, View
from children import Child, Failure, free_ports
from nats_client import Message, NoResponders, Server

NO_SUCH_SERVER, NO_SUCH_STREAM = 10044, 10059


def peer_id(name: str) -> str:
    """What Raft calls a server."""
    digits = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
    return "".join(digits[byte % len(digits)] for byte in hashlib.sha256(name.encode()).digest()[:8])


def is_in_sync(peer: Message) -> bool:
    """NATS denies `current` also while an entry is merely on its way."""
    return bool(peer["current"] or not peer.get("offline") and peer.get("lag", 0) <= 2 and 0 < peer["active"] < 10**9)


class NATS(Broker):
    """Servers n1 and so on, with two accounts for applications."""

    title, kind = "NATS", "streams"
    errors = (OSError, http.client.HTTPException)
    queues = [("SHOP", name) for name in ("orders", "payments", "invoices-eu", "carts", "stock", "returns")] + [
        ("AUDIT", name) for name in ("orders", "y2026", "Aufträge")]
    later = [("SHOP", "refunds")]
    two_looks, failover = 7, 20
    moves_elect = moves_end_early = True

    def set_up(self) -> None:
        ports = iter(free_ports(socket.SOCK_STREAM, 3 * len(self.names)))
        self.ports, self.routes, self.monitors = ({name: next(ports) for name in self.names} for _ in range(3))
        self.program = self.adapters / "nats"
        self.password = secrets.token_hex()
        self.accounts = list(dict.fromkeys(account for account, _ in self.queues))
        self.admitted: set[str] = set()
        self.zones: dict[str, str] = {}
        """By server. NATS then puts each replica of a stream in another one."""

    def pack(self, muster: Path | None) -> None:
        """The adapter is the program `muster-nats` beside the program `muster`."""
        if not muster or not muster.with_name("muster-nats").exists():
            raise Failure(f"muster-nats is missing next to {muster}: swift build --product muster-nats")
        self.program = muster.with_name("muster-nats")
        (self.adapters / "nats").symlink_to(self.program)

    def address(self, account: str, name: str) -> str:
        """For the user of an account. Both have the same name."""
        return f"nats://{account}:{self.password}@{self.hosts.address(name)}:{self.ports[name]}"

    def client(self, account: str, name: str, seconds: float = 5, fails_fast: bool = False) -> Server:
        """A connection of that user to a server."""
        return Server(self.address(account, name), seconds=seconds, fails_fast=fails_fast)

    def agent_address(self, account: str, name: str) -> str:
        """The line for an account in an agent's file of users."""
        return self.address(account, name) if account == "SYS" else f"{account} {self.address(account, name)}"

    def configuration(self, name: str) -> str:
        user = f'users: [{{user: "%s", password: "{self.password}"}}]'
        accounts = "\n".join(f"  {account} {{ jetstream: enabled, {user % account} }}" for account in self.accounts)
        # Since 2.11 JetStream begins only with all servers that are named here, and the last one comes late.
        routes = ", ".join(f'"nats://{self.hosts.address(name)}:{self.routes[name]}"' for name in self.names[:-1])
        host = self.hosts.address(name)
        zone, unique = (f', "az:{self.zones[name]}"', ', unique_tag: "az:"') if self.zones else ("", "")
        return f"""\
server_name: {name}
server_tags: ["node:{name}"{zone}]
listen: "{host}:{self.ports[name]}"
http: "{host}:{self.monitors[name]}"
jetstream {{ store_dir: "{self.hosts.disk(name)}"{unique} }}
cluster {{ name: demo, listen: "{host}:{self.routes[name]}", routes: [{routes}] }}
accounts {{
  SYS {{ {user % "SYS"} }}
{accounts}
}}
system_account: SYS
"""

    def start(self, name: str) -> None:
        (self.directory / f"{name}.users").write_text("\n".join(self.agent_address(account, name) for account in ["SYS", *self.accounts]))
        self.children[name] = self.launch(name)

    def launch(self, name: str) -> Child:
        configuration = self.directory / f"{name}.conf"
        configuration.write_text(self.configuration(name))
        return Child(
            [*self.hosts.enter(name), "nats-server", "-c", configuration], self.directory / f"{name}.server.log",
            self.environment | {"PATH": f"{self.environment['PATH']}:/usr/sbin"})

    def wait(self, name: str) -> None:
        """In a new cluster, 2.10 sometimes leaves a server out of the meta group until that server restarts."""
        for _ in range(3):
            super().wait(name)
            leader = self.meta_leader(name)
            if name in self.admitted or leader == name or self.lists(leader, name):
                return self.admitted.add(name)
            self.children[name].kill()
            self.start(name)
        raise Failure(f"the meta group does not admit {name}")

    def meta_leader(self, name: str) -> str:
        """Waits until a server knows the leader of the meta group."""
        server, deadline = self.client("SYS", name), time.monotonic() + 30
        self.names_leaders = self.moves_safely = [int(part) for part in server.info["version"].split(".")[:2]] >= [2, 11]
        while time.monotonic() < deadline:
            answer = server.ask(f"$SYS.REQ.SERVER.{server.info['server_id']}.JSZ", {})
            if leader := answer.get("data", {}).get("meta_cluster", {}).get("leader"):
                server.close()
                return str(leader)
            time.sleep(0.1)
        raise Failure(f"JetStream on {name} has no leader")

    def lists(self, leader: str, name: str) -> bool:
        """Whether the leader of the meta group lists a server within five seconds."""
        for _ in range(50):
            with contextlib.suppress(*self.errors):
                if any(peer["name"] == name for peer in self.monitor(leader)["meta_cluster"].get("replicas") or []):
                    return True
            time.sleep(0.1)
        return False

    def adapter(self, name: str) -> list[str]:
        return [str(self.program), str(self.directory / f"{name}.users")]

    def driver(self, name: str) -> dict[str, object]:
        return {"kind": "nats", "nats": {"users": str(self.directory / f"{name}.users")}}

    def connect(self, account: str, first: int = 0) -> Server:
        """A connection to the first server that answers, from some server on."""
        for attempt in range(300):
            try:
                return self.client(account, self.turn(first + attempt))
            except OSError:
                time.sleep(0.1)
        raise Failure("no NATS server accepts connections")

    def request_at(self, node: str, account: str, subject: str, request: Message, *tolerated: int) -> None:
        """Sends one request to JetStream. Throws if it is refused, except with the tolerated codes."""
        with self.client(account, node, seconds=1) as server:
            error = server.ask(f"$JS.API.{subject}", request, TIMEOUT).get("error")
        if error and error.get("err_code") not in tolerated:
            raise OSError(error)

    def declare(self, queues: list[Key]) -> None:
        for queue in queues:
            deadline = time.monotonic() + 60
            while True:
                try:
                    self.create_at(self.turn(0), queue)
                    break
                except OSError as error:    # a server that has just come is not counted on at once, and an election drops requests
                    if time.monotonic() > deadline:
                        raise Failure(f"NATS did not create {queue[1]}: {error}") from error
                    time.sleep(0.5)

    def spare(self, name: str) -> Key:
        return "SHOP", name

    def wish(self, queue: Key) -> Message:
        """The settings of a new stream."""
        return {"name": queue[1], "subjects": [queue[1]], "num_replicas": self.sizes.get(queue, 3), "storage": "file"}

    def create_at(self, node: str, queue: Key) -> None:
        self.request_at(node, queue[0], f"STREAM.CREATE.{queue[1]}", self.wish(queue))

    def delete_at(self, node: str, queue: Key) -> None:
        self.request_at(node, queue[0], f"STREAM.DELETE.{queue[1]}", {}, NO_SUCH_STREAM)

    def forget(self, name: str, at: str) -> None:
        # Servers that restarted after the node's end know only its id.
        self.request_at(at, "SYS", "SERVER.REMOVE", {"peer": name, "peer_id": peer_id(name)}, NO_SUCH_SERVER)

    def monitor(self, name: str, page: str = "jsz?accounts=true&streams=true&config=true") -> Message:
        """What a server says of itself; by default of its JetStream and its streams."""
        monitor = http.client.HTTPConnection(self.hosts.address(name), self.monitors[name], timeout=self.report_seconds)
        with contextlib.closing(monitor):
            monitor.request("GET", f"/{page}")
            data: Message = json.load(monitor.getresponse())
        return data

    def group_settings(self, node: str) -> dict[str, str]:
        """NATS keeps notes of its own in `metadata`."""
        return {
            f"{account['name']}/{stream['name']}": str(sorted(each for each in stream["config"].items() if each[0] != "metadata"))
            for name, child in self.children.items() if child.process.poll() is None
            for account in self.monitor(name).get("account_details") or [] for stream in account.get("stream_detail") or []}

    def report(self, name: str) -> Report:
        data = self.monitor(name)
        names, views = {peer_id(each): each for each in self.ports}, {}
        for account in data.get("account_details") or []:
            for stream in account.get("stream_detail") or []:
                cluster, wants = stream.get("cluster") or {}, stream["config"]["num_replicas"]
                peers = {names[peer["peer"]]: is_in_sync(peer) for peer in cluster.get("replicas") or []} | {name: True}
                needs = max(wants, len(peers)) // 2 + 1     # the target of a move votes at once
                views[account["name"], stream["name"]] = View(
                    cluster.get("leader"), sorted(peers), sorted(peer for peer in peers if peers[peer]), wants, needs)
        # A server that has run out of room switches JetStream off, and deletes what it could not finish.
        return Report(views, (data.get("meta_cluster") or {}).get("leader") == name, is_full=data.get("disabled", False))

    def publisher(self, node: str, queue: Key) -> Publisher:
        return Connection(self.client(queue[0], node, seconds=1, fails_fast=True), queue[1])

    def consume(self, node: str, queue: Key) -> Generator[int | None, None, None]:
        account, name = queue
        wish = {"stream_name": name, "config": {"durable_name": "reader", "ack_policy": "explicit"}}
        self.request_at(node, account, f"CONSUMER.DURABLE.CREATE.{name}.reader", wish)
        pull = json.dumps({"batch": 100, "expires": 10**9}).encode()
        with self.client(account, node, seconds=1) as server:
            heard = time.monotonic()
            while time.monotonic() - heard < 2 * TIMEOUT:
                server.send(b"PUB $JS.API.CONSUMER.MSG.NEXT.%s.reader %s.pull %d" % (name.encode(), server.inbox.encode(), len(pull)), pull)
                until = time.monotonic() + 1
                with contextlib.suppress(TimeoutError):
                    while True:
                        if data := server.message(until - time.monotonic())[1]:
                            heard = time.monotonic()
                            yield json.loads(data)["number"]
                            server.send(b"PUB %s 0" % server.reply, b"")
                yield None

    def read(self, queue: Key, expected: int) -> Iterator[int]:
        server = self.connect(queue[0])
        for _ in range(20):             # a new leader may still be applying its log
            state = server.ask(f"$JS.API.STREAM.INFO.{queue[1]}", {})["state"]
            if state["messages"] >= expected:
                break
            time.sleep(0.5)
        sequences = range(state["first_seq"], state["last_seq"] + 1)
        server.subscribe("_INBOX.read.*")
        for batch in (sequences[start:start + 20] for start in range(0, len(sequences), 20)):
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
        raise Failure(f"NATS did not deliver {len(missing)} messages of {stream}: {problem or 'no answer'}")


class Connection(Publisher):
    """Publishes to a stream, and waits for each acknowledgement."""

    def __init__(self, server: Server, name: str) -> None:
        self.server = server
        self.name = name

    def publish(self, number: int, body: bytes) -> None:
        answer = self.send({"number": number, "body": body.decode()})
        if "error" in answer:
            raise OSError(answer["error"])

    def send(self, message: Message) -> Message:
        """No server listens while the leader changes. NATS's client for Go then tries twice more, after the same pauses."""
        for _ in range(2):
            try:
                return self.server.ask(self.name, message, TIMEOUT)
            except NoResponders:
                time.sleep(0.25)
        return self.server.ask(self.name, message, TIMEOUT)

    def close(self) -> None:
        self.server.close()
