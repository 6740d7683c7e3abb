"""NATS with its features."""
import json
import re
import signal
import ssl
import time
from collections.abc import Callable, Iterator
from functools import partial

import certificates
from broker import TIMEOUT, Key
from children import wait_until
from features import OUTSIDERS
from history import Damage, Look, Messages
from nats import NATS
from nats_accounts import Accounts, SignedAccounts
from nats_client import Message, Server
from plan import JOINER, NODES
from set_up import Backlogs, Extra, SetUp
from traffic import BALLAST_MESSAGE, Application

WEST, (LEAF,) = OUTSIDERS["supercluster"], OUTSIDERS["leaf"]
# Each host has an address of its own, so these are free.
CLIENT_PORT, ROUTE_PORT, GATEWAY_PORT, LEAF_PORT, MONITOR_PORT = 4222, 6222, 7222, 7422, 8222
MB = 1_000_000

# Nine replicas of 12 MB leave room for one copy at a time. Three copies would stop the account's writes.
TIGHT, TIGHT_MEGABYTES, TIGHT_LIMIT = [("LOGS", name) for name in ("web", "mail", "jobs")], 12, 138 * MB
# A small server can reserve only one of these streams.
RESERVING, RESERVED, SMALL_SERVERS = [("SHOP", "images"), ("SHOP", "videos")], 1500 * MB, ["n2", JOINER]
RING, RING_MEGABYTES = ("SHOP", "ring"), 8
IN_MEMORY, EXPIRING, MAX_AGE, RESIDENT = ("SHOP", "sessions"), ("SHOP", "clicks"), 45, ("SHOP", "western")
WISHES: dict[Key, Message] = {
    **{queue: {"max_bytes": RESERVED} for queue in RESERVING}, RING: {"max_bytes": RING_MEGABYTES * MB},
    IN_MEMORY: {"storage": "memory"}, EXPIRING: {"max_age": MAX_AGE * 10**9}, RESIDENT: {"placement": {"cluster": "west"}}}
# The descriptions of these streams exceed `max_payload` together. A leaf node that is asked for them loses its connection.
LEAF_STREAMS, LEAF_NOTE = 12, "x" * 100_000


class Featured(SetUp, NATS):
    founders = NODES[:-1]
    """The servers that all routes name. JetStream starts only with all of them."""

    def set_up(self) -> None:
        super().set_up()
        has, hosts = self.features.__contains__, self.hosts
        for ports, port in ((self.ports, CLIENT_PORT), (self.routes, ROUTE_PORT), (self.monitors, MONITOR_PORT)):
            ports.update(dict.fromkeys(hosts.names, port))
        limits = dict.fromkeys(self.accounts, 30_000 * MB) | {"LOGS": TIGHT_LIMIT} if has("limits") else {}
        self.accounts = list(limits) or self.accounts
        self.users = (
            SignedAccounts(self.accounts, limits, has("few-rights"), self.directory) if has("operator")
            else Accounts(self.accounts, limits, has("few-rights"), self.password))
        self.files = certificates.issue(self.directory / "tls", list(map(hosts.address, hosts.names)), []) if has("tls") else None
        self.context = None
        if self.files:
            self.context = ssl.create_default_context(cafile=self.files.authority)
            self.context.load_cert_chain(self.files.certificate, self.files.key)
        if has("lame-duck"):
            self.stop_signal = signal.SIGUSR2
        if has("limits"):
            self.reason_to_forget = "of the account LOGS"
        self.link: Message | None = None
        """The leaf node's connection when it was last seen."""

    # Servers and users

    def configuration(self, name: str) -> str:
        """NATS reads JSON, too."""
        settings = self.leaf_settings() if name == LEAF else self.server_settings(name)
        settings["jetstream"]["store_dir"] = str(self.hosts.disk(name))
        own = {"server_name": name, "listen": self.place(name, CLIENT_PORT), "http": self.place(name, MONITOR_PORT)}
        return json.dumps(own | self.tls() | settings, indent=1)

    def place(self, name: str, port: int) -> str:
        return f"{self.hosts.address(name)}:{port}"

    def urls(self, names: list[str], port: int, login: str = "") -> list[str]:
        return [f"nats://{login}{self.place(name, port)}" for name in names]

    def tls(self) -> Message:
        if not (files := self.files):
            return {}
        return {"tls": {"ca_file": str(files.authority), "cert_file": str(files.certificate), "key_file": str(files.key), "verify": True}}

    def server_settings(self, name: str) -> Message:
        has, clusters = self.features.__contains__, {"demo": self.founders, "west": WEST}
        cluster = "west" if name in WEST else "demo"
        routes = self.urls(clusters[cluster], ROUTE_PORT)
        settings: Message = self.users.settings() | {
            "server_tags": [f"node:{name}"], "jetstream": {},
            "cluster": {"name": cluster, "listen": self.place(name, ROUTE_PORT), "routes": routes} | self.tls()}
        if has("supercluster"):
            gateways = [{"name": title, "urls": self.urls(names, GATEWAY_PORT)} for title, names in clusters.items()]
            settings["gateway"] = {"name": cluster, "listen": self.place(name, GATEWAY_PORT), "gateways": gateways} | self.tls()
        if has("leaf"):
            settings["leafnodes"] = {"listen": self.place(name, LEAF_PORT)} | self.tls()
        if has("unique-tag"):
            settings["server_tags"].append(f"az:{self.racks.get(name, name)}")
            settings["jetstream"]["unique_tag"] = "az:"
        if has("max-bytes"):
            settings["jetstream"]["max_file_store"] = RESERVED * (1 if name in SMALL_SERVERS else 2) + 800 * MB
        if has("domain"):
            settings["jetstream"]["domain"] = "hub"
        if has("lame-duck"):
            settings |= {"lame_duck_grace_period": "2s", "lame_duck_duration": "30s"}
        return settings

    def leaf_settings(self) -> Message:
        """It has a domain of its own, and shares the system account."""
        login, options = self.users.login("SYS", False)
        remote = {"urls": self.urls(NODES[:-1], LEAF_PORT, login), "account": "SYS"} | self.tls()
        remote |= {"credentials": str(options["creds"])} if options else {}
        accounts = Accounts(["EDGE"], {}, False, self.password)
        return accounts.settings() | {"jetstream": {"domain": "edge"}, "leafnodes": {"remotes": [remote]}}

    def client(self, account: str, name: str, seconds: float = 5, fails_fast: bool = False, is_agent: bool = False) -> Server:
        sign = None if name == LEAF else partial(self.users.identity, account, is_agent)
        return Server(self.address(account, name), self.context, sign, seconds, fails_fast)

    def agent_address(self, account: str, name: str) -> str:
        login, options = self.users.login(account, True)
        if self.files:
            options |= {"ca": self.files.authority, "cert": self.files.certificate, "key": self.files.key}
        query = "&".join(f"{key}={path}" for key, path in options.items())
        address = f"{self.urls([name], CLIENT_PORT, login)[0]}?{query}".rstrip("?")
        return address if account == "SYS" else f"{self.users.title(account)} {address}"

    def start_outsiders(self) -> None:
        self.outside = {name: self.launch(name) for name in self.outsiders}

    def leads_quorum_outside(self, name: str) -> bool:
        return name in WEST and self.monitor(name, "jsz").get("meta_cluster", {}).get("leader") == name

    # Streams

    def wish(self, queue: Key) -> Message:
        """In a supercluster, one account's streams name their cluster."""
        home = {"placement": {"cluster": "demo"}} if "supercluster" in self.features and queue[0] == "AUDIT" else {}
        return super().wish(queue) | home | WISHES.get(queue, {})

    def furnish(self) -> list[Extra]:
        added = {
            "limits": [Extra(queue, TIGHT_MEGABYTES) for queue in TIGHT], "max-age": [Extra(EXPIRING, 4)],
            "memory": [Extra(IN_MEMORY, 4, Messages([], is_volatile=True))],
            "max-bytes": [*(Extra(queue, 1) for queue in RESERVING), Extra(RING, RING_MEGABYTES + 1)]}
        extras = [extra for feature in self.features for extra in added.get(feature, [])]
        self.declare([extra.queue for extra in extras] + [RESIDENT] * ("supercluster" in self.features))
        for number in range(LEAF_STREAMS if "leaf" in self.features else 0):
            self.request_at(LEAF, "EDGE", f"STREAM.CREATE.s{number}", {"name": f"s{number}", "metadata": {"note": LEAF_NOTE}})
        return extras

    def due(self, application: Application) -> set[int]:
        if application.queue == EXPIRING:
            return {number for number in application.confirmed if application.attempts[number][0] > time.monotonic() - MAX_AGE + 2}
        if application.queue == RING:      # only its ballast makes way
            return set(sorted(application.confirmed)[(RING_MEGABYTES + 1) * MB // BALLAST_MESSAGE:])
        return application.confirmed

    def read(self, queue: Key, expected: int) -> Iterator[int]:
        return super().read(queue, 0 if queue in (EXPIRING, RING) else expected)

    def streams(self, name: str) -> dict[Key, Message]:
        """The replicas on a server."""
        accounts = self.monitor(name).get("account_details") or []
        return {(account["name"], stream["name"]): stream for account in accounts for stream in account.get("stream_detail") or []}

    def ask(self, account: str, subject: str) -> Message:
        with self.connect(account) as server:
            return server.ask(f"$JS.API.{subject}", {}, TIMEOUT)

    def setting(self, queue: Key, key: str) -> object:
        return self.ask(queue[0], f"STREAM.INFO.{queue[1]}").get("config", {}).get(key)

    def fullness(self) -> float:
        """The share of its limit that the tight account uses."""
        answer = self.ask("LOGS", "INFO")
        tier, replicas = (answer["tiers"]["R3"], 3) if "tiers" in answer else (answer, 1)
        return float(tier["storage"] / (replicas * tier["limits"]["max_storage"])) if "error" not in answer else 0

    def stop_replica(self, node: str, queue: Key) -> None:
        self.stop_member(node, queue[0], "STREAM", queue[1])

    def stop_member(self, node: str, account: str, kind: str, name: str) -> None:
        """Causes one write error in a follower of a STREAM or a CONSUMER: it cannot save its vote in an election."""
        cluster = self.ask(account, f"{kind}.INFO.{name}")["cluster"]
        group, others = cluster["raft_group"], [peer["name"] for peer in cluster["replicas"] if peer["name"] != node]
        obstacle = next(self.hosts.disk(node).glob(f"jetstream/*/_js_/{group}")) / "tav.idx"
        obstacle.unlink()
        obstacle.mkdir()
        wish = {"placement": {"preferred": others[0]}} if others and self.names_leaders else {}
        self.request_at(node, account, f"{kind}.LEADER.STEPDOWN.{name}", wish)
        wait_until(f"a write error on {node}", lambda: f"{group}] Critical write error" in self.log(node), 30)
        obstacle.rmdir()

    # What is in effect, and what is damaged

    def proofs(self) -> dict[str, Callable[[], bool]]:
        first = NODES[0]
        jetstream = partial(self.monitor, first, "jsz")
        return {
            "limits": lambda: 0.75 < self.fullness() < 0.95,
            "operator": lambda: "trusted_operators_jwt" in self.monitor(first, "varz"),
            "tls": lambda: all(self.monitor(first, "varz").get(key) for key in ("tls_required", "tls_verify")),
            "supercluster": lambda: all(RESIDENT in self.streams(name) for name in WEST),
            "leaf": lambda: bool(self.monitor(LEAF, "leafz")["leafs"]) and len(self.streams(LEAF)) == LEAF_STREAMS,
            "unique-tag": lambda: jetstream()["config"].get("unique_tag") == "az:",
            "memory": lambda: self.setting(IN_MEMORY, "storage") == "memory",
            "max-bytes": lambda: sum(self.monitor(name, "jsz")["reserved_storage"] for name in self.children) >= 6 * RESERVED,
            "max-age": lambda: self.setting(EXPIRING, "max_age") == MAX_AGE * 10**9,
            "few-rights": self.refuses_an_agent,
            "domain": lambda: jetstream()["config"].get("domain") == "hub",
            "lame-duck": lambda: any("Entering lame duck mode" in self.log(name) for name in self.children)}

    def log(self, name: str) -> str:
        return self.children[name].log.read_text(errors="replace")

    def refuses_an_agent(self) -> bool:
        with self.client("SHOP", NODES[0], is_agent=True) as server:
            try:
                server.ask("forbidden", {}, 1)
            except ConnectionError as error:
                return "Permissions Violation" in str(error)
        return False

    def damage(self, look: Look) -> Iterator[Damage]:
        yield from super().damage(look)
        if "unique-tag" in self.features:
            yield from self.lost_racks(look)
        for name in list(self.children) if "few-rights" in self.features else []:
            for subject in set(re.findall(r'Violation - .*Subject "(.*?)"', self.log(name))) - {"forbidden"}:
                yield Damage(f"an agent used the subject {subject}, which the manual does not name")
        for name in WEST if "supercluster" in self.features else []:
            for account, stream in self.streams(name).keys() ^ {RESIDENT}:
                yield Damage("it has left its cluster", f"{account}/{stream}")
        if "leaf" in self.features:
            before, self.link = self.link, next(iter(self.monitor(LEAF, "leafz")["leafs"]), None)
            if before and before.get("id") != (self.link or {}).get("id"):
                yield Damage(f"the leaf node has lost its connection to {before['name']}", None, [before["name"]])
        if "limits" in self.features and self.fullness() > 1:
            yield Damage("the account LOGS is over its limit")


class Backlogged(Backlogs, NATS):
    def wish(self, queue: Key) -> Message:
        return super().wish(queue) | {"retention": "workqueue"}
