"""The Pods of a cluster, as a Service and its clients know them."""
import subprocess
import threading
from dataclasses import dataclass

from cluster import Cluster
from hosts import Hosts

FIELDS = (
    '{.type},{.object.metadata.name},{.object.metadata.uid},{.object.status.podIP},{.object.metadata.deletionTimestamp},'
    '{.object.status.conditions[?(@.type=="Ready")].status}{"\\n"}')


@dataclass(frozen=True)
class Pod:
    identity: str
    address: str
    serves: bool
    """Whether an ordinary Service sends new clients to it."""


class Pods(Hosts):
    """Follows the API server."""

    def __init__(self, cluster: Cluster) -> None:
        super().__init__(cluster.folder)
        self.cluster = cluster
        self.all: dict[str, Pod] = {}
        self.dropped: list[str] = []
        """The Pods that left their Service although they were not deleted."""
        threading.Thread(target=self.follow, daemon=True).start()

    def follow(self) -> None:
        command = self.cluster.kubectl_command("get", "pods", "--watch", "--output-watch-events", f"--output=jsonpath={FIELDS}")
        while True:     # the server ends a watch after some time
            with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as watch:
                for line in watch.stdout or []:
                    self.note(*line.strip().split(","))

    def note(self, event: str, name: str, identity: str, address: str, deleted: str, ready: str) -> None:
        former, others = self.all.get(name), {other: pod for other, pod in self.all.items() if other != name}
        if former and former.serves and former.identity == identity and not deleted and ready != "True":
            self.dropped.append(name)
        self.all = others if event == "DELETED" else others | {name: Pod(identity, address, ready == "True" and not deleted)}

    def serving(self, prefix: str) -> list[str]:
        return sorted(name for name, pod in self.all.items() if pod.serves and name.startswith(prefix))

    def address(self, name: str) -> str:
        if not (pod := self.all.get(name)) or not pod.address:
            raise ConnectionError(f"{name} has no address")
        return pod.address
