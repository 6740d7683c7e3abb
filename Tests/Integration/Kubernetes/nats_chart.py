"""NATS from its official chart, if NATS_CHART names a copy; otherwise from a stand-in."""
import json
import os
from pathlib import Path

import yaml

import images
import nats_versions
from deployment import MANIFESTS, ROOT, Deployment
from nats import NATS
from nats_stand_in import StandIn

PROGRAMS = ROOT / ".build/nats-newest"
ACCOUNTS = ["SHOP", "AUDIT"]
CHART = os.environ.get("NATS_CHART")
VALUES = MANIFESTS / "nats/values.yaml"


class Chart(Deployment):
    name, protocol, port, program = "nats", NATS, 4222, "muster"

    @staticmethod
    def install() -> None:
        if not CHART:
            print("a stand-in takes the place of NATS's chart, because NATS_CHART is not set", flush=True)
        elif not Path(CHART, "Chart.yaml").exists():
            raise SystemExit("NATS_CHART names no chart; get one with: helm pull nats/nats --untar")
        nats_versions.VERSIONS["newest"](PROGRAMS)

    def images(self) -> list[Path]:
        server, reloader = self.cluster.folder / "nats.tar", self.cluster.folder / "reloader.tar"
        program = str(PROGRAMS / "usr/sbin/nats-server")
        # It has no shell, like the official image without `-alpine`.
        files = {"/bin/nats-server": program} | {path: path for path in images.libraries([program])}
        images.write_image(server, "localhost/nats:1", files, {}, ["nats-server"])
        # This one reloads nothing.
        images.write_system(reloader, "localhost/reloader:1", [], command=["sh", "-c", "trap exit TERM; sleep infinity & wait", "--"])
        return [server, reloader]

    def render(self) -> str:
        users = {account: {"users": [{"user": account, "password": self.password}]} for account in ["SYS", *ACCOUNTS]}
        for account in ACCOUNTS:
            users[account]["jetstream"] = "enabled"
        if self.has_muster:
            lines = [f"{account} nats://{account}:{self.password}@127.0.0.1".removeprefix("SYS ") for account in users]
            self.set_secret("muster-nats-users", {"nats-users": "\n".join(lines)})
        settings = {"system_account": "SYS", "accounts": users}
        if not CHART:
            return StandIn(self.cluster).render(settings, yaml.safe_load(VALUES.read_text()) if self.has_muster else None)
        values = self.cluster.folder / "values.json"
        values.write_text(json.dumps({
            "config": {
                "cluster": {"enabled": True, "replicas": self.replicas},
                "jetstream": {"enabled": True, "fileStore": {"pvc": {"size": "1Gi"}}},
                "merge": settings},
            "container": {"image": {"fullImageName": "localhost/nats:1"}},
            "reloader": {"image": {"fullImageName": "localhost/reloader:1"}},
            "natsBox": {"enabled": False}}))
        muster = ["--values", VALUES] if self.has_muster else []
        return self.cluster.run(self.cluster.bin / "helm", "template", "nats", CHART, "--skip-tests", "--values", values, *muster)

    def is_whole(self) -> bool:
        self.client.monitors = dict.fromkeys(self.names, 8222)
        led = {
            key for name, report in self.client.reports(self.serving()).items() for key, view in report.views.items()
            if view.leader == name and len(view.in_sync) == len(view.members) == view.wants}
        return led >= set(self.client.queues)

    def forget(self, pod: str) -> None:
        self.client.forget(pod, at=self.names[0])
