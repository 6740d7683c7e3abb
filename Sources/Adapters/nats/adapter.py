#!/usr/bin/env python3
"""Speaks for the JetStream streams of a NATS server: the program for Muster's driver `nats`.

    adapter.py FILE      one request per line in, one answer per line out, both JSON

FILE begins with the address of a user of the system account on the server beside the agent. Each further line has an account's name and
the address of one of its users: only they can change the leader of a stream, or replace a server that NATS has forgotten.

    nats://USER:PASSWORD@HOST:PORT      a user with a password; nats://TOKEN@HOST with a token
    nats://HOST?creds=FILE              a user with a JWT; ?nkey=FILE with an NKEY seed
    tls://HOST?ca=FILE&cert=FILE&key=FILE    encrypted; each of the files is optional

Every server needs the tag `node:` with its name, for example `server_tags: ["node:n1"]`.
"""
import base64
import binascii
import ctypes
import ctypes.util
import hashlib
import itertools
import json
import pathlib
import re
import secrets
import socket
import ssl
import sys
import time
import urllib.parse
from collections.abc import Callable, Iterator
from typing import Any, Self

Message = dict[str, Any]
Key = tuple[str, str]


class Server:
    """A connection to a server, in NATS's own protocol."""

    def __init__(self, url: str) -> None:
        parts = urllib.parse.urlsplit(url.strip())
        files = dict(urllib.parse.parse_qsl(parts.query))
        host = parts.hostname or "127.0.0.1"
        self.buffer = bytearray()
        self.heard: list[tuple[str, bytes]] = []
        """What has come to the subscriptions, other than answers."""
        self.inbox = f"_INBOX.{secrets.token_hex(8)}"
        self.numbers = itertools.count()
        deadline = time.monotonic() + 5
        self.socket = socket.create_connection((host, parts.port or 4222), 5)
        try:
            self.info: Message = json.loads(self.line(deadline).removeprefix(b"INFO "))
            if parts.scheme == "tls" or self.info.get("tls_required"):
                context = ssl.create_default_context(cafile=files.get("ca"))
                if "cert" in files:
                    context.load_cert_chain(files["cert"], files.get("key"))
                self.socket = context.wrap_socket(self.socket, server_hostname=host)
            self.send(b"CONNECT " + json.dumps(identity(parts, files, self.info.get("nonce", ""))).encode(), b"PING")
            while self.line(deadline) != b"PONG":
                pass
            self.subscribe(f"{self.inbox}.*")
        except BaseException:
            self.close()
            raise

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    @property
    def name(self) -> str:
        return self.info["server_name"]

    def close(self) -> None:
        self.socket.close()

    def send(self, *lines: bytes) -> None:
        self.socket.settimeout(5)
        self.socket.sendall(b"".join(line + b"\r\n" for line in lines))

    def subscribe(self, subject: str) -> None:
        self.send(b"SUB %s %d" % (subject.encode(), next(self.numbers)))

    def receive(self, deadline: float) -> None:
        self.socket.settimeout(max(0, deadline - time.monotonic()))
        try:
            data = self.socket.recv(1 << 20)
        except (BlockingIOError, ssl.SSLWantReadError):
            raise TimeoutError("nothing has come") from None
        if not data:
            raise ConnectionError("the server closed the connection")
        self.buffer += data

    def line(self, deadline: float) -> bytes:
        """The next line. What is of no concern to others is dealt with here."""
        while True:
            while (end := self.buffer.find(b"\r\n")) < 0:
                self.receive(deadline)
            line = bytes(self.buffer[:end])
            del self.buffer[:end + 2]
            if line == b"PING":
                self.send(b"PONG")
            elif line.startswith(b"-ERR"):
                raise ConnectionError(line[5:].decode(errors="replace").strip("'"))
            elif line.startswith(b"INFO ") and hasattr(self, "info"):
                self.info = json.loads(line[5:])        # the cluster has changed, or this server ends soon
                self.heard.append(("", b""))
            else:
                return line

    def message(self, seconds: float) -> tuple[str, bytes]:
        """The next message that comes in time: its subject, and what is in it."""
        deadline = time.monotonic() + seconds
        while True:
            words = self.line(deadline).split()
            if words[0] == b"MSG":
                size = int(words[-1])
                while len(self.buffer) < size + 2:
                    self.receive(time.monotonic() + 5)
                data = bytes(self.buffer[:size])
                del self.buffer[:size + 2]
                return words[1].decode(), data

    def listen(self) -> None:
        """Reads what has come meanwhile. A server disconnects clients that never answer PING."""
        try:
            while True:
                self.heard.append(self.message(0))
        except TimeoutError:
            pass

    def answers(self, subject: str, request: Message, patience: Callable[[], float]) -> Iterator[Message]:
        """The answers to a request, until none comes for so many seconds."""
        inbox, data = f"{self.inbox}.{next(self.numbers)}", json.dumps(request).encode()
        self.send(b"PUB %s %s %d" % (subject.encode(), inbox.encode(), len(data)), data)
        deadline = time.monotonic() + patience()
        while True:
            try:
                address, answer = self.message(deadline - time.monotonic())
            except TimeoutError:
                return
            if address == inbox:
                yield json.loads(answer)
                deadline = time.monotonic() + patience()
            elif not address.startswith(self.inbox):        # else it comes too late
                self.heard.append((address, answer))

    def ask(self, subject: str, request: Message, seconds: float = 5) -> Message:
        """The one answer to a request."""
        for answer in self.answers(subject, request, lambda: seconds):
            return answer
        raise TimeoutError(f"no answer to {subject}")


# MARK: - Users


def identity(parts: urllib.parse.SplitResult, files: dict[str, str], nonce: str) -> Message:
    """What a server wants to know of its client."""
    user, password = (urllib.parse.unquote(part or "") for part in (parts.username, parts.password))
    options: Message = {"verbose": False, "pedantic": False, "protocol": 1, "lang": "python", "version": "1", "name": "muster"}
    if user:
        options |= {"user": user, "pass": password} if parts.password is not None else {"auth_token": user}
    if "creds" in files:
        found = re.findall(r"-{3,}BEGIN [^-]+-{3,}\s*(\S+)\s*-{3,}END", pathlib.Path(files["creds"]).read_text())
        if len(found) != 2:
            raise ValueError(f"{files['creds']} has no JWT and seed")
        options |= {"jwt": found[0], "sig": sign(found[1], nonce)[1]}
    elif "nkey" in files:
        options["nkey"], options["sig"] = sign(pathlib.Path(files["nkey"]).read_text().strip(), nonce)
    return options


def sign(seed: str, nonce: str) -> tuple[str, str]:
    """The public key of an NKEY, and its signature under the server's challenge."""
    try:
        raw = base64.b32decode(seed + "=" * (-len(seed) % 8))
    except binascii.Error:
        raw = b""
    if len(raw) != 36 or binascii.crc_hqx(raw[:34], 0) != int.from_bytes(raw[34:], "little"):
        raise ValueError("that is no NKEY seed")
    sodium = ctypes.CDLL(ctypes.util.find_library("sodium") or "libsodium.so.23")
    public, private, signature = (ctypes.create_string_buffer(size) for size in (32, 64, 64))
    sodium.crypto_sign_seed_keypair(public, private, raw[2:34])
    message = nonce.encode()
    sodium.crypto_sign_detached(signature, None, message, ctypes.c_ulonglong(len(message)), private)
    key = bytes([(raw[0] & 7) << 5 | raw[1] >> 3]) + public.raw         # both begin with what kind of key it is
    key += binascii.crc_hqx(key, 0).to_bytes(2, "little")
    return base64.b32encode(key).decode().rstrip("="), base64.urlsafe_b64encode(signature.raw).decode().rstrip("=")


# MARK: - Looking

MOVE = "$JS.API.ACCOUNT.STREAM.MOVE."
UNKNOWN_SERVER = 10044
SILENCE = 10_000_000_000
"""After so many nanoseconds without a word, a leader does not reach another server."""
FORGOTTEN = "Server name unknown"
DIGITS = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"


def peer_id(name: str) -> str:
    """What NATS's Raft groups call a server: the first 8 bytes of its name's SHA-256, each as one of 62 digits."""
    return "".join(DIGITS[byte % 62] for byte in hashlib.sha256(name.encode()).digest()[:8])


def states(server: Server, request: Message) -> dict[str, Message]:
    """What all servers with JetStream say of it, by their names."""
    answers: dict[str, Message] = {}
    expected, has_answered = sys.maxsize, server.info.get("ldm", False)     # one that is about to end is silent
    # With thousands of streams a busy server takes its time. Others may be away.
    for answer in server.answers("$SYS.REQ.SERVER.PING.JSZ", request, lambda: 1 if has_answered else 6):
        teller, data = answer["server"], answer["data"]
        has_answered |= teller["name"] == server.name
        if not data.get("disabled") and teller.get("domain") == server.info.get("domain"):
            answers[teller["name"]] = answer
            # Only the leader of JetStream's own group knows all servers, and which are away.
            meta = data.get("meta_cluster")
            if not meta:
                expected = 1
            elif meta.get("leader") == teller["name"]:
                expected = 1 + sum(peer["active"] < SILENCE for peer in meta.get("replicas") or [])
        if has_answered and len(answers) >= expected:
            break
    if not has_answered:
        raise TimeoutError(f"{server.name} does not say how JetStream is")
    return answers


def siblings(name: str) -> set[str]:
    """A name, and those that differ from it in one number: servers are numbered as a rule."""
    names = {name}
    for found in re.finditer(r"\d+", name):
        start, end = found.span()
        for number in range(100):
            names |= {name[:start] + text + name[end:] for text in (str(number), str(number).zfill(end - start))}
    return names


class Lookout:
    """All streams, as their leaders see them, and what each server holds."""

    def __init__(self, url: str) -> None:
        self.url = url
        self.server: Server | None = None
        self.seen: set[str] = set()
        """The servers that have answered."""
        self.names: dict[str, str] = {}
        """The names that servers have, had or may have had, by what Raft calls them: a program that starts after a server's death
        has never seen it."""
        self.wants: dict[Key, int] = {}
        """How many replicas each stream should have."""
        self.ends: dict[Key, int] = {}
        """The last message of each stream at the last look."""
        self.leaving: dict[Key, str] = {}
        """The servers that NATS was asked to move replicas away from."""
        self.answer: Message = {}
        self.second_contract: Message = {}
        """The same answer for agents that know the keys `cancels` and `relays`: earlier ones refuse them."""
        self.is_whole = False
        self.taken = self.cost = self.rests_until = 0.0

    def look(self, request: Message) -> Message:
        """What is. A look at thousands of streams costs the servers, too: while nothing happens, the last one counts for longer."""
        try:
            server = self.connect()
            if time.monotonic() < self.rests_until and not server.info.get("ldm"):
                raise TimeoutError(f"{server.name} did not say in time how JetStream is, and is left alone for a while")
            patience = self.cost * (200 if self.is_whole and not server.heard else 20)
            if request.get("fresh") or time.monotonic() > self.taken + min(10, patience):
                now, began = time.monotonic(), time.process_time()
                # The configurations are half of all that servers say. A stream with another number of replicas has other servers soon.
                if self.is_whole:
                    self.ask(server, has_configurations=False)
                if not self.is_whole:
                    self.ask(server, has_configurations=True)
                self.taken, self.cost = now, time.process_time() - began
            return self.second_contract if request.get("contract", 1) >= 2 else self.answer
        except TimeoutError:
            # To ask an overloaded server again makes it worse. The connection stays: a server that is about to end does so at once when
            # its last client has gone.
            if time.monotonic() > self.rests_until:
                self.rests_until = time.monotonic() + 5
            raise
        except OSError:
            if self.server:
                self.server.close()
            self.server, self.taken = None, 0
            raise

    def connect(self) -> Server:
        """The connection, or a new one if it has ended."""
        if self.server:
            try:
                self.server.listen()
                return self.server
            except ConnectionError:
                self.server.close()
        self.taken = 0
        self.server = Server(self.url)
        self.server.subscribe("$JS.EVENT.ADVISORY.STREAM.>")
        self.server.subscribe(f"{MOVE}*.*")
        return self.server

    def ask(self, server: Server, has_configurations: bool) -> None:
        heard, server.heard = server.heard, []
        for subject, data in heard:
            if subject.startswith(MOVE) and (wish := re.search(rb'"server": *"([^"\\]+)"', data)):
                account, _, stream = subject.removeprefix(MOVE).partition(".")
                self.leaving[account, stream] = wish[1].decode(errors="replace")
        answers = states(
            server, {"accounts": True, "streams": True, "config": has_configurations, "limit": 1_000_000})
        for name in answers.keys() - self.seen:
            self.names |= {peer_id(sibling): sibling for sibling in siblings(name)}
        self.seen |= answers.keys()
        copies = {
            teller: {
                (account["id"], stream["name"]): stream for account in answer["data"].get("account_details") or []
                for stream in account.get("stream_detail") or []}
            for teller, answer in answers.items()}
        groups: dict[Key, Message] = {}
        for teller, streams in copies.items():
            for key, stream in streams.items():
                leads = (stream.get("cluster") or {"leader": teller}).get("leader") == teller
                if leads or key not in groups:
                    groups[key] = self.group(key, stream, teller, leads, copies)
        for group in groups.values():
            # A leader that is cut off from the majority steps down only after 10 to 20 s. The others may have elected another one.
            members = group["members"]
            if group["leader"] == server.name and 2 * sum(lag is not None for lag in members.values()) <= min(len(members), group["wants"]):
                group |= {"leader": None, "members": dict.fromkeys(members)}
        self.ends = {key: group.pop("end") for key, group in groups.items()}
        self.wants = {key: group["wants"] for key, group in groups.items()}
        self.is_whole = all(
            group["leader"] and list(group["members"].values()) == [0] * group["wants"] for group in groups.values())
        is_leaving, has_replicas = server.info.get("ldm", False), any(server.name in group["members"] for group in groups.values())
        if server.name not in answers and has_replicas and not is_leaving:
            raise ValueError(f"JetStream is off on {server.name}, which has replicas")
        # Always in the same order: the agent reads only the groups that have changed.
        self.answer = {"node": server.name, "groups": [groups[key] for key in sorted(groups)]}
        if is_leaving or server.name not in answers:
            self.answer["drained"] = True
        self.second_contract = self.answer | {"cancels": True, "relays": True}

    def group(self, key: Key, stream: Message, teller: str, leads: bool, copies: dict[str, dict[Key, Message]]) -> Message:
        """A stream as one server sees it. Only its leader knows which servers it reaches. Each server says how much it holds."""
        end = stream["state"]["last_seq"]
        members: dict[str, int | None] = {teller: 0 if leads else None}
        cluster = stream.get("cluster") or {}
        for peer in cluster.get("replicas") or []:
            name, behind = self.name(peer), None
            # `active` is the time since the leader heard from a replica; 0 if it never did.
            if leads and name in copies and (peer["current"] or peer["active"] < SILENCE):
                copy = copies[name].get(key)
                held = copy["state"]["last_seq"] if copy else 0
                has_joined = copy and (peer["current"] or peer["active"] > 0)
                # What came since the last look may be on its way.
                behind = 0 if has_joined and held >= min(end, self.ends.get(key, end)) else max(1, end - held)
            members[name] = behind
        wants = stream["config"]["num_replicas"] if "config" in stream else self.wants.get(key, 0)
        group = {
            "key": key, "wants": wants, "leader": teller if leads else None, "bytes": stream["state"]["bytes"],
            "members": dict(sorted(members.items())), "end": end}
        # Since 2.15 NATS says where a stream moves. Before that, only a program that has heard the request knows.
        desired = cluster.get("desired") or {}
        if desired.get("replicas") and desired.get("origin", {}).get("replicas") == wants:
            group["becomes"] = sorted(map(self.name, desired["replicas"]))
            coming = {name: max(1, end) if leads and name in copies else None for name in group["becomes"]}
            group["members"] = dict(sorted((coming | members).items()))
        elif len(members) == wants + 1 and self.leaving.get(key) in members:
            group["becomes"] = sorted(members.keys() - {self.leaving[key]})
        return group

    def name(self, peer: Message) -> str:
        """A server's name. Others know it only as long as they run, or have seen that one since."""
        if not peer["name"].startswith(FORGOTTEN):
            self.names[peer["peer"]] = peer["name"]
        return self.names.get(peer["peer"], peer["name"])


# MARK: - Changing


class Changes:
    """Begins changes. Each has a connection of its own, for there may be hours between two."""

    def __init__(self, file: str, url: str, accounts: dict[str, str]) -> None:
        self.file = file
        self.url = url
        self.accounts = accounts

    def change(self, request: Message) -> Message:
        """Moves one replica, or the leader. NATS does all steps of a move by itself."""
        if request["next"].get("cancel"):
            return self.cancel(request)
        (account, stream), now, goal = request["key"], request["now"], request["replicas"]
        coming, going = [name for name in goal if name not in now], [name for name in now if name not in goal]
        if "lead" in request["next"]:
            return self.lead(account, stream, request["next"]["lead"])
        if set(request.get("becomes") or []) - set(goal):
            # The server that a replica is on its way to has died: NATS would wait for it.
            return self.cancel(request)
        if going and coming:
            return self.move(account, stream, request.get("replaces") or going[0], coming[0])
        if going:
            return {}           # that is the end of a move, and NATS comes to it by itself
        return {"refused": "a stream has as many replicas as its num_replicas says"}

    def cancel(self, request: Message) -> Message:
        """Stops the move that the agent has seen. NATS removes the new replica."""
        account, stream = request["key"]
        lookout = Lookout(self.url)
        with lookout.connect() as server:
            group = next((group for group in lookout.look({})["groups"] if group["key"] == (account, stream)), None)
            if group is None or ("becomes" not in group and len(group["members"]) <= group["wants"]):
                return {}
            if group["members"].keys() - set(request["now"]):
                return {"refused": f"its replicas are on {', '.join(group['members'])} now"}
            if "becomes" in group and group["becomes"] != sorted(request.get("becomes") or []):
                return {"refused": f"it is being moved to {', '.join(group['becomes'])} now"}
            answer = server.ask(f"$JS.API.ACCOUNT.STREAM.CANCEL_MOVE.{account}.{stream}", {})
        return {} if "not in progress" in answer.get("error", {}).get("description", "") else result(answer)

    def move(self, account: str, stream: str, going: str, coming: str) -> Message:
        with Server(self.url) as server:
            # NATS takes a target that has just died, and drops the old replica as soon as a majority of the new set is current.
            if refusal := absence(server, coming):
                return refusal
            answer = server.ask(f"{MOVE}{account}.{stream}", {"server": going, "tags": [f"node:{coming}"]})
            if answer.get("error", {}).get("err_code") != UNKNOWN_SERVER:
                return result(answer)
            newcomer = states(server, {}).get(coming)
        # The server that decides has forgotten the name. It can still remove that replica, and chooses the new place itself. If it
        # finds none, the stream has one replica less for good: so there has to be one.
        if newcomer is None:
            return {"refused": f"JetStream is off on {coming}"}
        if account not in self.accounts:
            return self.nobody(account, f"replace {going}, which NATS has forgotten")
        with Server(self.accounts[account]) as server:
            placement = server.ask(f"$JS.API.STREAM.INFO.{stream}", {}).get("config", {}).get("placement") or {}
            tags = {tag.lower() for tag in newcomer["server"].get("tags") or []}
            if missing := [tag for tag in placement.get("tags") or [] if tag.lower() not in tags]:
                return {"refused": f"{coming} lacks the tag {missing[0]}"}
            return result(server.ask(f"$JS.API.STREAM.PEER.REMOVE.{stream}", {"peer": going}))

    def lead(self, account: str, stream: str, name: str) -> Message:
        """Sends the leader away until the right one leads: before 2.11, NATS lets no client choose."""
        if account not in self.accounts:
            return self.nobody(account, "change the leader")
        # NATS lets a leader step down for a server that is dead, too, and elects another one each time.
        with Server(self.url) as server:
            if refusal := absence(server, name):
                return refusal
        with Server(self.accounts[account]) as server:
            can_choose = version(server) >= (2, 11)
            deadline, former = time.monotonic() + 15, None
            while time.monotonic() < deadline:
                about = server.ask(f"$JS.API.STREAM.INFO.{stream}", {})
                if "error" in about:
                    return result(about)
                leader = about["cluster"].get("leader")
                if leader == name:
                    return {}
                if leader and leader != former:         # it takes a moment until it has gone
                    wish = {"placement": {"preferred": name}} if can_choose else {}
                    if refusal := result(server.ask(f"$JS.API.STREAM.LEADER.STEPDOWN.{stream}", wish)):
                        return refusal
                    former = leader
                time.sleep(0.2)
        return {"refused": f"NATS elects others than {name}"}

    def nobody(self, account: str, deed: str) -> Message:
        return {"refused": f"{self.file} has no user of the account {account}, and only such a user can {deed}"}


def absence(server: Server, name: str) -> Message:
    """A refusal if another server does not answer."""
    # The filter lets every server answer whose name contains this one.
    answers = server.answers("$SYS.REQ.SERVER.PING.JSZ", {"server_name": name}, lambda: 2)
    is_there = any(answer["server"]["name"] == name for answer in answers)
    return {} if is_there else {"refused": f"{name} does not answer {server.name}"}


def version(server: Server) -> tuple[int, ...]:
    return tuple(map(int, re.findall(r"\d+", server.info["version"])[:2]))


def result(answer: Message) -> Message:
    """What the server's answer to a change means for Muster."""
    return {"refused": answer["error"]["description"]} if "error" in answer else {}


# MARK: - Describing


def describe(url: str) -> Message:
    """Which server this is, and where the others are."""
    with Server(url) as server:
        places: dict[str, str] = {}         # each server as the others reach it
        for answer in server.answers("$SYS.REQ.SERVER.PING.ROUTEZ", {}, lambda: 0.5):
            places |= {route["remote_id"]: route["ip"] for route in answer["data"].get("routes") or []}
        settings = server.ask(f"$SYS.REQ.SERVER.{server.info['server_id']}.VARZ", {})["data"]
    names = {address(url): url.rpartition(":")[0] for url in settings.get("cluster", {}).get("urls") or []}
    prefix = settings.get("jetstream", {}).get("config", {}).get("unique_tag")
    racks = [tag.removeprefix(prefix) for tag in settings.get("tags") or [] if prefix and tag.startswith(prefix)]
    answer = {
        "broker": f"NATS {server.info['version']}", "node": server.name,
        "hosts": sorted({names.get(place, place) for place in places.values()})}
    return answer | ({"rack": racks[0]} if racks else {})


def address(place: str) -> str:
    """The IP address of a place that the configuration names, or nothing."""
    try:
        return socket.gethostbyname(place.rpartition(":")[0])
    except OSError:
        return ""


def main() -> None:
    first, *others = pathlib.Path(sys.argv[1]).read_text().split("\n")
    lookout = Lookout(first)
    changes = Changes(sys.argv[1], first, dict(line.split(maxsplit=1) for line in others if line.strip()))
    answers = {"look": lookout.look, "change": changes.change, "describe": lambda _: describe(first)}
    former, text = None, ""
    for line in sys.stdin:
        request = json.loads(line)
        try:
            answer = answers[request["do"]](request)
        except (OSError, ValueError) as error:
            answer = {"failed": " ".join(str(error).split())}
        if answer is not former:
            former, text = answer, json.dumps(answer)
        print(text, flush=True)


if __name__ == "__main__":
    try:
        main()
    except (OSError, ValueError) as error:
        sys.exit(f"{sys.argv[1]}: {error}")
