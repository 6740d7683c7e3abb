"""Kafka in a StatefulSet: with the component's sidecars, or with agents apart. KAFKA_HOME has its programs."""
import json
import os
import shutil
import struct
import subprocess
from pathlib import Path

import images
from deployment import MANIFESTS, Deployment
from kafka import Kafka, ask

PLAIN = Path(__file__).with_name("kafka.yaml")


class Client(Kafka):
    numbers = {f"kafka-{index}": number for index, number in enumerate([0, 1, 2, 6, 7])}
    controllers, offsets = {}, {}
    # With `min.insync.replicas` 1, a lost volume could lose confirmed messages whatever Muster does.
    two_replicas = set()

    def settings(self, *names: str) -> dict[str, object]:
        return super().settings(*names or [self.turn(0)])


class KafkaSet(Deployment):
    name, protocol, port = "kafka", Client, 9092

    @staticmethod
    def install() -> None:
        if not Path(os.environ.get("KAFKA_HOME", ""), "bin/kafka-run-class.sh").exists():
            raise SystemExit("set KAFKA_HOME to Kafka's folder, the one with bin and libs")

    def images(self) -> list[Path]:
        archive, home = self.cluster.folder / "kafka.tar", Path(os.environ["KAFKA_HOME"]).resolve()
        java = Path(shutil.which("java") or "java").resolve().parents[1]
        images.write_system(
            archive, "docker.io/apache/kafka:4.3.1", [home, java, *Path("/etc").glob("java-*")], ["sh"], {"PATH": f"{java}/bin:/bin"},
            links={} if home == Path("/opt/kafka") else {"/opt/kafka": str(home)}, user="appuser")
        return [archive]

    def render(self) -> str:
        if not self.has_muster:
            return PLAIN.read_text()
        folder = self.cluster.folder / "manifests"
        shutil.copytree(MANIFESTS / "kafka", folder / "muster", dirs_exist_ok=True)
        shutil.copy(PLAIN, folder)
        (folder / "kustomization.yaml").write_text(json.dumps({"resources": [PLAIN.name], "components": ["muster"]}))
        return self.cluster.kubectl("kustomize", folder)

    def is_whole(self) -> bool:
        views = {key: view for report in self.client.reports(self.serving()).values() for key, view in report.views.items()}
        return all(key in views and len(views[key].in_sync) == views[key].wants for key in self.client.queues)

    def forget(self, pod: str) -> None:
        if not self.has_muster and not self.is_whole():     # Kafka replaces no replica by itself
            for topic, index in self.client.queues:
                self.reassign(topic, int(index), [(int(index) + step) % 3 for step in range(3)])
        self.client.forget(pod, at=self.names[0])

    def reassign(self, topic: str, index: int, replicas: list[int]) -> None:
        """Sends AlterPartitionReassignments, which Python's client lacks."""
        body = struct.pack(f">xiBB{len(topic)}sBiB3ixxx", 10_000, 2, len(topic) + 1, topic.encode(), 2, index, 4, *replicas)
        ask(self.pods.address(self.names[0]), self.port, (45, 0), body, 10)


class KafkaApart(KafkaSet):
    has_sidecars = False

    def agent(self, pod: str) -> str:
        return f"muster-{Client.numbers[pod]}"

    def render(self) -> str:
        folder = MANIFESTS / "kafka-apart"
        agents = (folder / "agents.yaml").read_text()
        for index, pod in enumerate(self.names[3:], 3):
            further = subprocess.check_output([folder / "agents-for", str(Client.numbers[pod])], text=True)
            if self.has_muster and index < self.replicas:
                agents += further
            else:
                self.cluster.kubectl("delete", "--filename", "-", "--ignore-not-found", text=further)
        if self.has_muster:
            return f"{PLAIN.read_text()}\n---\n{agents}"
        self.cluster.kubectl("delete", "--filename", folder / "agents.yaml", "--ignore-not-found")
        return PLAIN.read_text()
