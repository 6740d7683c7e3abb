"""Servers that run alone, each with settings that a cluster seldom has: many accounts, encryption, and users of every kind."""
import base64
import binascii
import json
import secrets
import socket
import subprocess
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path

from foreign_brokers import Failure, need  # it says where the others are
from adapter import Lookout, Message, Server, sign
from children import Child, free_ports, plain_environment, wait_for_port

OPERATOR, ACCOUNT, USER = 14 << 3, 0, 20 << 3
"""What the keys begin with: O, A and U."""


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


def has_stream(user: str, administrator: str, account: str) -> None:
    """Creates a stream as a user of an account, and sees it as an administrator does."""
    server = Server(user)
    for _ in range(50):         # it listens before JetStream is there
        answer = server.ask("$JS.API.STREAM.CREATE.orders", {"name": "orders", "subjects": ["orders"]})
        if "error" not in answer:
            break
        time.sleep(0.1)
    else:
        raise Failure(f"no stream in {account}: {answer['error']}")
    server.close()
    groups = Lookout(administrator).look({})["groups"]
    if [group["key"] for group in groups] != [(account, "orders")] or groups[0]["members"] != {"alone": 0}:
        raise Failure(f"the adapter sees {groups}")


def many_accounts(directory: Path) -> None:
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
        seen = len(Lookout(f"nats://SYS:x@{place}").look({})["groups"])
        if seen != len(names):
            raise Failure(f"of {len(names)} accounts with a stream, the adapter sees {seen}")
    print(f"all of {len(names)} accounts are seen", flush=True)


def encrypted(directory: Path) -> None:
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
        has_stream(f"tls://{place}?{files}&nkey={directory}/APP", f"tls://{place}?{files}&nkey={directory}/SYS", "APP")
        try:
            Server(f"tls://{place}?nkey={directory}/SYS")
        except OSError:
            print("TLS with certificates, and users with NKEYs, work", flush=True)
        else:
            raise Failure("the adapter trusts a certificate without a known authority")


def with_tokens(directory: Path) -> None:
    """A server without accounts accepts every client that has its token."""
    with running(directory, 'authorization { token: "a word/?" }') as place:
        Server(f"nats://a%20word%2F%3F@{place}").close()
        try:
            Server(f"nats://wrong@{place}")
        except ConnectionError as error:
            if "Authorization Violation" not in str(error):
                raise Failure(f"a wrong token leads to: {error}") from None
    print("tokens work", flush=True)


def with_credentials(directory: Path) -> None:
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
        for issuer in (account, system):
            seed = new_seed(USER)
            token = claim(issuer, sign(seed, "")[0], "user", {"subs": -1, "data": -1, "payload": -1})
            file = directory / f"{names[issuer]}.creds"
            file.write_text(f"""\
-----BEGIN NATS USER JWT-----
{token}
------END NATS USER JWT------

************************* IMPORTANT *************************
-----BEGIN USER NKEY SEED-----
{seed}
------END USER NKEY SEED------
""")
            urls.append(f"nats://{place}?creds={file}")
        has_stream(urls[0], urls[1], names[account])
    print("users with JWTs work", flush=True)


def new_seed(kind: int) -> str:
    """The seed of a new NKEY."""
    raw = bytes([18 << 3 | kind >> 5, kind << 3 & 0xff]) + secrets.token_bytes(32)
    return base64.b32encode(raw + binascii.crc_hqx(raw, 0).to_bytes(2, "little")).decode().rstrip("=")


def claim(issuer: str, subject: str, kind: str, more: Message) -> str:
    """A JWT of a kind that NATS knows."""
    content = {
        "jti": secrets.token_hex(), "iat": int(time.time()), "iss": sign(issuer, "")[0], "name": kind, "sub": subject,
        "nats": {"type": kind, "version": 2, **more}}
    text = ".".join(
        base64.urlsafe_b64encode(json.dumps(part).encode()).decode().rstrip("=")
        for part in ({"typ": "JWT", "alg": "ed25519-nkey"}, content))
    return f"{text}.{sign(issuer, text)[1]}"


def check_alone(directory: Path) -> None:
    for check in (many_accounts, encrypted, with_tokens, with_credentials):
        check(directory / check.__name__)
