"""Servers that run alone, each with settings that a cluster seldom has: many accounts, encryption, and users of every kind."""
import json
import socket
import ssl
import subprocess
import tempfile
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path

from foreign_brokers import Failure, need  # it says where the others are
from children import Child, free_ports, plain_environment, wait_for_port
from nats_client import Message, Server
from nats_keys import ACCOUNT, OPERATOR, USER, claim, credentials, new_seed, sign


@contextmanager
def running(directory: Path, settings: str) -> Iterator[str]:
    """A server with these settings and its own JetStream. Yields where it listens."""
    directory.mkdir()
    port, = free_ports(socket.SOCK_STREAM, 1)
    configuration = directory / "nats.conf"
    configuration.write_text(
        f'server_name: alone\nlisten: "127.0.0.1:{port}"\njetstream {{ store_dir: "{directory}" }}\n{settings}\n')
    environment = plain_environment()
    child = Child(
        ["nats-server", "-c", configuration], directory / "log", environment | {"PATH": f"{environment['PATH']}:/usr/sbin"})
    try:
        wait_for_port(child, port, "nats-server", 30)
        yield f"127.0.0.1:{port}"
    finally:
        child.kill()


def ask(program: Path, users: str, request: str) -> Message:
    """What the adapter answers with these lines as its file of users."""
    with tempfile.NamedTemporaryFile("w") as file:
        print(users, file=file, flush=True)
        line = json.dumps({"do": request, "contract": 9})
        return json.loads(subprocess.run([program, file.name], input=line, text=True, capture_output=True, timeout=60, check=True).stdout)


def fails(program: Path, users: str, why: str) -> None:
    if why not in (answer := ask(program, users, "look")).get("failed", ""):
        raise Failure(f"with {users} the adapter should fail with '{why}', and says {answer}")


def has_stream(program: Path, server: Server, user: str, administrator: str, account: str) -> None:
    """Creates a stream in an account. The adapter sees it, and logs in as both users."""
    for _ in range(50):         # it listens before JetStream is there
        answer = server.ask("$JS.API.STREAM.CREATE.orders", {"name": "orders", "subjects": ["orders"]})
        if "error" not in answer:
            break
        time.sleep(0.1)
    else:
        raise Failure(f"no stream in {account}: {answer['error']}")
    server.close()
    look = ask(program, administrator, "look")
    if [(group["key"], group["members"]) for group in look.get("groups", [])] != [([account, "orders"], {"alone": 0})]:
        raise Failure(f"the adapter sees {look}")
    if problems := ask(program, f"{administrator}\n{account} {user}", "check")["problems"]:
        raise Failure(f"the adapter finds {problems}")


def many_accounts(directory: Path, program: Path) -> None:
    """More streams than a server lists unless a limit is given."""
    names = [f"A{number}" for number in range(1_100)]
    accounts = "\n".join(f'{name} {{ jetstream: enabled, users: [{{user: {name}, password: x}}] }}' for name in names)
    settings = f"accounts {{ SYS {{ users: [{{user: SYS, password: x}}] }}\n{accounts} }}\nsystem_account: SYS"
    with running(directory, settings) as place:
        def create(name: str) -> None:
            server = Server(f"nats://{name}:x@{place}")
            server.ask("$JS.API.STREAM.CREATE.s", {"name": "s", "subjects": ["s"], "storage": "memory"}, 30)
            server.close()

        with ThreadPoolExecutor(32) as threads:
            list(threads.map(create, names))
        seen = len(ask(program, f"nats://SYS:x@{place}", "look")["groups"])
        if seen != len(names):
            raise Failure(f"of {len(names)} accounts with a stream, the adapter sees {seen}")
    print(f"all of {len(names)} accounts are seen", flush=True)


def encrypted(directory: Path, program: Path) -> None:
    """TLS with a certificate on both sides, and users with NKEYs."""
    need("openssl", "it makes the certificates")
    directory.mkdir()
    certificate, key = directory / "certificate", directory / "key"
    subprocess.run(
        ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-days", "1", "-keyout",
         key, "-out", certificate, "-subj", "/CN=alone", "-addext", "subjectAltName=IP:127.0.0.1"], check=True, capture_output=True)
    seeds = {name: new_seed(USER) for name in ("SYS", "APP")}
    for name, seed in seeds.items():
        (directory / name).write_text(seed + "\n")
    users = {name: f"users: [{{nkey: {sign(seed, '')[0]}}}]" for name, seed in seeds.items()}
    settings = f"""\
tls {{ cert_file: "{certificate}", key_file: "{key}", ca_file: "{certificate}", verify: true }}
accounts {{ SYS {{ {users["SYS"]} }}, APP {{ jetstream: enabled, {users["APP"]} }} }}
system_account: SYS"""
    with running(directory / "server", settings) as place:
        files = f"ca={certificate}&cert={certificate}&key={key}"
        tls = ssl.create_default_context(cafile=certificate)
        tls.load_cert_chain(certificate, key)
        server = Server(f"tls://{place}", tls, lambda nonce: dict(zip(("nkey", "sig"), sign(seeds["APP"], nonce))))
        has_stream(program, server, f"tls://{place}?{files}&nkey={directory}/APP", f"tls://{place}?{files}&nkey={directory}/SYS", "APP")
        fails(program, f"tls://{place}?nkey={directory}/SYS", "certificate is not trusted")
    print("TLS with certificates, and users with NKEYs, work", flush=True)


def by_another_name(directory: Path, program: Path) -> None:
    """A certificate for a name and not for 127.0.0.1, from an authority without the extensions that strict clients demand."""
    directory.mkdir()
    new = "req -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes"
    (directory / "names").write_text("subjectAltName=DNS:nats.example\n")
    for command in (
            f"{new} -x509 -days 1 -keyout ca.key -out ca -subj /CN=ca", f"{new} -keyout key -out request -subj /CN=alone",
            "x509 -req -in request -CA ca -CAkey ca.key -days 1 -extfile names -out certificate"):
        subprocess.run(["openssl", *command.split()], cwd=directory, check=True, capture_output=True)
    files = f'cert_file: "{directory}/certificate", key_file: "{directory}/key"'
    accounts = "accounts { SYS { users: [{user: SYS, password: x}] } }\nsystem_account: SYS"
    options = f"ca={directory}/ca&tls_name=nats.example"
    with running(directory / "late", f"tls {{ {files} }}\n{accounts}") as place:
        fails(program, f"tls://SYS:x@{place}?ca={directory}/ca", "add tls_name=")
        fails(program, f"tls://SYS:x@{place}?ca={directory}/ca&tls_name=other.example", "is for another name")
        fails(program, f"tls://SYS:x@{place}?ca={directory}/missing", "No such file")
        # A server that requires TLS gets it with nats://, too.
        about = ask(program, f"nats://SYS:x@{place}?{options}", "describe")
        if about.get("node") != "alone":
            raise Failure(f"with the certificate's name the adapter says {about}")
    print("a self-made authority, and a name for the certificate, work", flush=True)
    if about["broker"].startswith("NATS 2.9."):
        return
    with running(directory / "first", f"tls {{ {files}, handshake_first: true }}\n{accounts}") as place:
        fails(program, f"tls://SYS:x@{place}?{options}", "handshake_first=true")
        if "groups" not in (look := ask(program, f"tls://SYS:x@{place}?{options}&handshake_first=true", "look")):
            raise Failure(f"with handshake_first the adapter says {look}")
    print("TLS before the greeting works", flush=True)


def with_few_rights(directory: Path, program: Path) -> None:
    """Each fault in a file of users is named, and no password."""
    settings = """\
accounts {
  SYS { users: [{user: sys, password: "se#cr/et?@"}] }
  APP { jetstream: enabled, users: [
    {user: app, password: secret},
    {user: reader, password: secret, permissions: {publish: {deny: ["$JS.API.STREAM.PEER.>", "$JS.API.CONSUMER.>"]}}}] }
}
system_account: SYS"""
    with running(directory, settings) as place:
        system, user = f"nats://sys:se#cr/et?@@{place}", f"nats://app:secret@{place}"
        has_stream(program, Server(user), user, system, "APP")
        for line, why in (
                ("", "has no user for the account APP"), (f"APP nats://app:secreT@{place}", "Authorization Violation"),
                (f"app {user}", "its user belongs to the account APP"), (f"APP {user}?cerds=secret", "an option that is ignored"),
                (f"APP nats://reader:secret@{place}", "$JS.API.STREAM.PEER.REMOVE.*, $JS.API.CONSUMER.LEADER.STEPDOWN.*.*")):
            problems = " ".join(ask(program, f"{system}\n{line}", "check")["problems"])
            if why not in problems or "secre" in problems:
                raise Failure(f"with '{line}' the adapter should find '{why}', and finds: {problems}")
    print("wrong users and missing rights are named", flush=True)


def with_tokens(directory: Path, program: Path) -> None:
    """A server without accounts accepts every client that has its token."""
    with running(directory, 'authorization { token: "a word/?" }') as place:
        # It is let in, but not to the system account.
        fails(program, f"nats://a%20word%2F%3F@{place}", "alone did not report its JetStream state")
        fails(program, f"nats://wrong@{place}", "Authorization Violation")
    print("tokens work", flush=True)


def with_credentials(directory: Path, program: Path) -> None:
    """Accounts and users whose JWTs an operator has signed."""
    operator, system, account = new_seed(OPERATOR), new_seed(ACCOUNT), new_seed(ACCOUNT)
    names = {seed: sign(seed, "")[0] for seed in (operator, system, account)}
    limits = dict.fromkeys(("subs", "data", "payload", "imports", "exports", "conn", "leaf"), -1) | {"wildcards": True}
    stores = dict.fromkeys(("mem_storage", "disk_storage", "streams", "consumer"), -1)
    accounts = {
        names[system]: claim(operator, names[system], "account", {"limits": limits}),
        names[account]: claim(operator, names[account], "account", {"limits": limits | stores})}
    preload = ", ".join(f'{name}: "{token}"' for name, token in accounts.items())
    settings = f"""\
operator: "{claim(operator, names[operator], "operator", {})}"
system_account: {names[system]}
resolver: MEMORY
resolver_preload {{ {preload} }}"""
    with running(directory, settings) as place:
        urls = []
        for issuer in (system, account):
            seed = new_seed(USER)
            token = claim(issuer, sign(seed, "")[0], "user", {"subs": -1, "data": -1, "payload": -1})
            file = directory / f"{names[issuer]}.creds"
            file.write_text(credentials(token, seed))
            urls.append(f"nats://{place}?creds={file}")
        server = Server(f"nats://{place}", sign=lambda nonce: {"jwt": token, "sig": sign(seed, nonce)[1]})
        has_stream(program, server, urls[1], urls[0], names[account])
    print("users with JWTs work", flush=True)


def check_alone(directory: Path, program: Path) -> None:
    for check in (many_accounts, encrypted, by_another_name, with_tokens, with_credentials, with_few_rights):
        check(directory / check.__name__, program)
