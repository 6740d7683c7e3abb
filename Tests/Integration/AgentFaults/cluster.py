"""Four agents, an embedded member and a reverse proxy, on the loopback interface of a network namespace."""
import json
import secrets
import shutil
import signal
import subprocess
import urllib.request
import uuid
from dataclasses import dataclass
from pathlib import Path

from agents_on_loopback import WEB
from children import Child, Failure, plain_environment, stop, wait_for_port, wait_until
from debian_programs import unpacked

AGENTS = ["n1", "n2", "n3", "n4"]
EMBEDDED = "gateway"
MEMBERS = [*AGENTS, EMBEDDED]
# How many seconds anything may take that has no stated limit.
PATIENCE = 150
# The protocol period in seconds. Batched changes report the return of a dead member only after 60 of them.
PERIOD = 0.5
PROXY = "127.0.0.1:8080"
HOST = 'mount --bind "$1/boot_id" /proc/sys/kernel/random/boot_id; mount --bind "$1" /run; shift; exec "$@"'


@dataclass
class Programs:
    muster: Path
    subscriber: Path
    previous: Path | None


def gossip_port(name: str) -> int:
    return 21001 + MEMBERS.index(name)


def address(name: str) -> str:
    return f"127.0.0.1:{24001 + AGENTS.index(name)}"


class Cluster:
    def __init__(self, programs: Programs, folder: Path, driver: type) -> None:
        self.programs, self.folder, self.driver = programs, folder, driver(folder, AGENTS)
        self.members: dict[str, Child] = {}
        self.others: list[Child] = []
        self.token = secrets.token_hex(16)
        (folder / "api.token").touch(mode=0o600)
        (folder / "api.token").write_text(self.token)
        (folder / "api-read.token").touch(mode=0o600)
        (folder / "api-read.token").write_text(secrets.token_hex(16))
        subprocess.run([programs.muster, "keys", "generate", folder / "keyring.json"], check=True, capture_output=True)
        for name in MEMBERS:
            self.configure(name)
            self.boot(name)
        for command, name in [(self.driver.command(name), name) for name in AGENTS]:
            if command:
                self.spawn(f"broker-{name}", command)

    def configure(self, name: str) -> None:
        sections = {
            "cluster": {"name": "faults", "voters": AGENTS[:3], "expected_members": len(AGENTS)},
            "node": {
                "name": name, "bind": f"127.0.0.1:{gossip_port(name)}", "state_directory": f"{name}.state", "tags": {"service": name},
                "seeds": [f"127.0.0.1:{gossip_port(seed)}" for seed in AGENTS[:3]], "weight": 0 if name == EMBEDDED else 1},
            "security": {"keyring": "keyring.json"},
            "membership": {"probe_interval": f"{PERIOD * 1000:.0f}ms", "probe_timeout": f"{PERIOD * 500:.0f}ms"},
            "placement": {"stabilize": "1s", "act": "on-events", "flap_departures": 100, "maximum_bytes_per_second": "96KiB/s"}}
        if name != EMBEDDED:
            api = {"socket": f"{name}.sock", "listen": address(name), "token_file": "api.token", "read_token_file": "api-read.token"}
            sections |= self.driver.sections(name) | {"api": api}
        elif topics := self.driver.sections(AGENTS[0]).get("topics"):
            sections["topics"] = topics
        (self.folder / f"{name}.yaml").write_text("".join(f"{title}: {json.dumps(values)}\n" for title, values in sections.items()))

    def spawn(self, name: str, command: list) -> Child:
        """Starts a process that runs until the end. Its output goes to NAME.log."""
        self.others.append(Child(command, self.folder / f"{name}.log", plain_environment()))
        return self.others[-1]

    def start(self, *names: str, program: Path | None = None) -> None:
        for name in names:
            command = [self.programs.subscriber, "member"] if name == EMBEDDED else [program or self.programs.muster, "agent", "--config"]
            on_host = ["unshare", "--mount", "sh", "-ec", HOST, "sh", self.host(name)]
            file, log = self.folder / f"{name}.yaml", self.folder / f"{name}.log"
            self.members[name] = Child([*on_host, *command, file], log, plain_environment())

    def host(self, name: str) -> Path:
        """What a member sees as /run."""
        return self.folder / f"{name}.host"

    def boot(self, name: str) -> None:
        """The member's next process sees a new boot of its host."""
        shutil.rmtree(self.host(name), ignore_errors=True)
        (self.host(name) / "systemd/shutdown").mkdir(parents=True)
        (self.host(name) / "boot_id").write_text(f"{uuid.uuid4()}\n")

    def send(self, number: signal.Signals, *names: str) -> None:
        for name in names:
            self.members[name].check()
            self.members[name].process.send_signal(number)

    def stop(self, number: signal.Signals, *names: str) -> None:
        self.send(number, *names)
        wait_until(f"{', '.join(names)} to exit", lambda: all(self.members[name].process.poll() is not None for name in names), PATIENCE)

    def close(self) -> None:
        stop([*self.members.values(), *self.others])

    def start_proxy(self, name: str) -> None:
        """nginx with its defaults, in front of one agent."""
        temporary = " ".join(f"{kind}_temp_path {self.folder}/nginx;" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
        (self.folder / "nginx.conf").write_text(
            f"daemon off; master_process off; pid {self.folder}/nginx.pid; events {{}}\n"
            f"http {{ access_log off; {temporary} server {{ listen {PROXY}; location / {{ proxy_pass http://{address(name)}; }} }} }}\n")
        proxy = self.spawn("nginx", [unpacked("nginx") / "usr/sbin/nginx", "-e", "stderr", "-c", self.folder / "nginx.conf"])
        wait_for_port(proxy, int(PROXY.split(":")[1]), "nginx", PATIENCE)

    def cut_gossip(self, *names: str) -> None:
        ports = ", ".join(str(gossip_port(name)) for name in names)
        rules = f"udp sport {{ {ports} }} drop; udp dport {{ {ports} }} drop;"
        subprocess.run(["nft", f"table inet cut {{ chain in {{ type filter hook input priority 0; {rules} }}; }}"], check=True)

    def restore_gossip(self) -> None:
        subprocess.run(["nft", "delete", "table", "inet", "cut"], check=True)

    def socket(self, name: str) -> list[str]:
        """The options that reach an agent on its host."""
        return ["--socket", str(self.folder / f"{name}.sock")]

    def remote(self, *addresses: str) -> list[str]:
        return ["--address", ",".join(addresses), "--token-file", str(self.folder / "api.token")]

    def attempt(self, *arguments: str) -> subprocess.CompletedProcess:
        return subprocess.run(
            [self.programs.muster, *arguments], env=plain_environment(), stdin=subprocess.DEVNULL, capture_output=True, text=True,
            timeout=2 * PATIENCE)

    def run(self, *arguments: str, at: str) -> str:
        """Runs a command that has to succeed."""
        result = self.attempt(*arguments, *self.socket(at))
        if result.returncode != 0:
            raise Failure(f"muster {' '.join(arguments)} on {at} exited with {result.returncode}: {result.stdout}{result.stderr}")
        return result.stdout

    def get(self, path: str, at: str):
        """An agent's answer over HTTP, which takes much less time than a command."""
        request = urllib.request.Request(f"http://{address(at)}/v1/{path}", headers={"Authorization": f"Bearer {self.token}"})
        with WEB.open(request, timeout=PATIENCE) as answer:
            return json.load(answer)
