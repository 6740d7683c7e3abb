"""The accounts of NATS servers, in their configuration or signed by an operator. Each has a user for applications and one for agents."""
from pathlib import Path

from nats_client import Message
from nats_keys import ACCOUNT, OPERATOR, USER, claim, credentials, new_seed, sign

# The subjects that config/manual/nats.md tells an operator to allow.
SYSTEM_RIGHTS = {
    "publish": [
        "$SYS.REQ.SERVER.>", "$JS.API.ACCOUNT.STREAM.MOVE.*.*", "$JS.API.ACCOUNT.STREAM.CANCEL_MOVE.*.*", "$JS.API.META.LEADER.STEPDOWN"],
    "subscribe": ["_INBOX.>", "$JS.EVENT.ADVISORY.STREAM.>", "$JS.API.ACCOUNT.STREAM.MOVE.*.*"]}
ACCOUNT_RIGHTS = {
    "publish": [
        "$JS.API.STREAM.NAMES", "$JS.API.STREAM.INFO.*", "$JS.API.STREAM.LEADER.STEPDOWN.*", "$JS.API.STREAM.PEER.REMOVE.*",
        "$JS.API.CONSUMER.LEADER.STEPDOWN.*.*", "$JS.API.CONSUMER.NAMES.*", "$JS.API.CONSUMER.LIST.*", "$JS.API.INFO"],
    "subscribe": ["_INBOX.>"]}


class Accounts:
    """Accounts in the servers' configuration, whose users have a password."""

    def __init__(self, names: list[str], limits: dict[str, int], has_few_rights: bool, password: str) -> None:
        """`limits` has the bytes that some accounts may store in all replicas together."""
        self.names = ["SYS", *names]
        self.limits = limits
        self.has_few_rights = has_few_rights
        self.password = password

    def rights(self, account: str, is_agent: bool) -> dict[str, list[str]]:
        return (SYSTEM_RIGHTS if account == "SYS" else ACCOUNT_RIGHTS) if is_agent and self.has_few_rights else {}

    def settings(self) -> Message:
        """The keys of a server's configuration."""
        accounts: Message = {name: {"users": [self.user(name, False), self.user(name, True)]} for name in self.names}
        for name in self.names[1:]:
            accounts[name]["jetstream"] = {"max_file": self.limits[name], "max_mem": self.limits[name]} if self.limits else "enabled"
        return {"accounts": accounts, "system_account": "SYS"}

    def user(self, account: str, is_agent: bool) -> Message:
        rights = self.rights(account, is_agent)
        return {"user": account + "-agent" * is_agent, "password": self.password} | ({"permissions": rights} if rights else {})

    def title(self, account: str) -> str:
        """What a file of users calls an account."""
        return account

    def login(self, account: str, is_agent: bool) -> tuple[str, dict[str, Path]]:
        """What an address has before its host, and its options."""
        return f"{self.user(account, is_agent)['user']}:{self.password}@", {}

    def identity(self, account: str, is_agent: bool, nonce: str) -> Message:
        """What a client says to log in."""
        return {"user": self.user(account, is_agent)["user"], "pass": self.password}


class SignedAccounts(Accounts):
    """Operator mode. The limits are tiers, which count one replica."""

    def __init__(self, names: list[str], limits: dict[str, int], has_few_rights: bool, folder: Path) -> None:
        super().__init__(names, limits, has_few_rights, "")
        self.folder = folder
        self.operator = new_seed(OPERATOR)
        self.seeds = {name: new_seed(ACCOUNT) for name in self.names}
        self.tokens = {self.title(name): self.token(name) for name in self.names}
        self.users = {(name, is_agent): self.add_user(name, is_agent) for name in self.names for is_agent in (False, True)}

    def token(self, account: str) -> str:
        limits: Message = dict.fromkeys(("subs", "data", "payload", "imports", "exports", "conn", "leaf"), -1) | {"wildcards": True}
        size = self.limits[account] // 3 if account in self.limits else -1
        stores = {"mem_storage": size, "disk_storage": size, "streams": -1, "consumer": -1}
        if account != "SYS":
            limits |= {"tiered_limits": dict.fromkeys(("R1", "R2", "R3"), stores)} if self.limits else stores
        return claim(self.operator, self.title(account), "account", {"limits": limits}, account)

    def add_user(self, account: str, is_agent: bool) -> tuple[str, str]:
        seed, rights = new_seed(USER), {kind[:3]: {"allow": subjects} for kind, subjects in self.rights(account, is_agent).items()}
        token = claim(self.seeds[account], sign(seed, "")[0], "user", {"subs": -1, "data": -1, "payload": -1, **rights})
        self.login(account, is_agent)[1]["creds"].write_text(credentials(token, seed))
        return token, seed

    def settings(self) -> Message:
        return {
            "operator": claim(self.operator, sign(self.operator, "")[0], "operator", {}), "system_account": self.title("SYS"),
            "resolver": "MEMORY", "resolver_preload": self.tokens}

    def title(self, account: str) -> str:
        return sign(self.seeds[account], "")[0]

    def login(self, account: str, is_agent: bool) -> tuple[str, dict[str, Path]]:
        return "", {"creds": self.folder / f"{account}{'-agent' * is_agent}.creds"}

    def identity(self, account: str, is_agent: bool, nonce: str) -> Message:
        token, seed = self.users[account, is_agent]
        return {"jwt": token, "sig": sign(seed, nonce)[1]}
