"""Runs the manifests and the agent's image on a real Kubernetes on this machine.

Without --broker, `demo`, `daemonset` and `base` run with the example broker on three hosts. Pods are deleted, updated, drained and lost;
meanwhile it is measured how long partitions are without a leader. With --broker, Muster is added to a real broker on one host, and removed
again, while applications publish.
Needs root, Debian and micromamba. Nothing that it starts or changes on this machine remains, but for Debian's packages.
"""
import argparse
import importlib
import os
import shutil
import signal
import sys
import time
from pathlib import Path

ROOT: Path = Path(__file__).resolve().parents[3]
sys.path[1:1] = [str(ROOT / "Sources/Adapters/demo"), *(str(ROOT / "Tests/Integration" / name) for name in ("Shared", "NATS", "RabbitMQ"))]

import images
import machine
from broker_trial import BrokerTrial, new_keyring
from cluster import Cluster, install_from_conda, until
from deployment import MANIFESTS, Deployment
from monitor import Monitor
from overlays import host_paths, write_overlay

BUILD: Path = ROOT / ".build"
NEWEST: str = "1.34"
# The modules and classes. Each module needs its broker's client library.
DEPLOYMENTS: dict[str, tuple[str, str]] = {
    "nats": ("nats_chart", "Chart"), "rabbitmq": ("rabbitmq_operator", "Operator"), "kafka": ("kafka_set", "KafkaSet"),
    "kafka-apart": ("kafka_set", "KafkaApart")}
# The voters of `daemonset`.
HOSTS: list[str] = ["host-a", "host-b", "host-c"]
PODS: list[str] = ["muster-0", "muster-1", "muster-2"]


def make_disks(cluster: Cluster, count: int) -> None:
    """Volumes that every host can mount: all of them are this machine."""
    storage: dict = {
        "apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "provisioner": "kubernetes.io/no-provisioner",
        "volumeBindingMode": "WaitForFirstConsumer",
        "metadata": {"name": "disk", "annotations": {"storageclass.kubernetes.io/is-default-class": "true"}}}
    anywhere: dict = {"matchExpressions": [{"key": "kubernetes.io/os", "operator": "Exists"}]}
    objects: list[dict] = [storage]
    for name in (f"disk-{number}" for number in range(count)):
        path: Path = cluster.folder / name
        path.mkdir()
        objects.append({
            "apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": name}, "spec": {
                "capacity": {"storage": "10Gi"}, "accessModes": ["ReadWriteOnce"], "storageClassName": "disk",
                "local": {"path": str(path)}, "nodeAffinity": {"required": {"nodeSelectorTerms": [anywhere]}}}})
    cluster.apply(objects)


def set_key(cluster: Cluster) -> None:
    """The one command of the page."""
    cluster.kubectl("delete", "secret", "muster-keyring", "--ignore-not-found")
    cluster.kubectl("create", "secret", "generic", "muster-keyring", f"--from-literal=keyring.json={new_keyring()['keyring.json']}")


class Trial:
    """What happens to three Pods with brokers."""

    def __init__(self, cluster: Cluster, manifests: Path, kind: str, claim: str) -> None:
        """Applies the manifests. `claim` holds the brokers' files."""
        self.cluster: Cluster = cluster
        self.manifests: Path = manifests
        self.kind: str = kind
        start: float = time.monotonic()
        cluster.kubectl("apply", "--kustomize", manifests)
        self.settle()
        print(f"\n{manifests.name}: all partitions are placed {time.monotonic() - start:.0f} s after 'kubectl apply'")
        print("\n| event | took | a partition had no leader for | … no majority in sync for |\n|---|---|---|---|", flush=True)
        self.monitor: Monitor = Monitor(cluster.folder / cluster.kubectl("get", "pvc", claim, "--output", "jsonpath={.spec.volumeName}"))
        self.monitor.start()

    def muster(self, *words: str, pod: str) -> str:
        return self.cluster.kubectl("exec", pod, "--container", "muster", "--", "muster", *words)

    def ready(self) -> set[str]:
        """The Pods that are ready and are not being deleted."""
        return {
            pod["metadata"]["name"] for pod in self.cluster.get("pods") if "deletionTimestamp" not in pod["metadata"]
            and any(c["type"] == "Ready" and c["status"] == "True" for c in pod["status"].get("conditions", []))}

    def settle(self) -> None:
        """Waits until all Pods are ready and everything is placed. The command fails until then."""
        until(lambda: len(pods := self.ready()) == 3 and "healthy" in self.muster("health", pod=min(pods)), "three Pods are healthy")

    def update(self, *change: str) -> None:
        """A rolling update."""
        self.cluster.kubectl(*change)
        self.cluster.kubectl("rollout", "status", self.kind, "muster", "--timeout=10m")
        self.settle()

    def restart_and_delete(self) -> None:
        with self.monitor.watch("rolling restart"):
            self.update("rollout", "restart", self.kind, "muster")
        # Otherwise the last Pods would wait for the first to return.
        for pod in self.ready():
            self.cluster.kubectl("exec", pod, "--container", "muster", "--", "touch", "/run/muster/broker-may-stop")
        self.cluster.kubectl("delete", "--kustomize", self.manifests, "--wait=false")
        until(lambda: not self.cluster.get("pods,pvc"), "the Pods and their claims are gone")

    def refuse_key(self) -> None:
        """A rolling update with another key ends at its first Pod."""
        keyring: str = self.cluster.kubectl("get", "secret", "muster-keyring", "--output", "json")
        set_key(self.cluster)
        self.cluster.kubectl("rollout", "restart", "statefulset", "muster")
        until(lambda: "no answers are arriving from the other members" in self.status(PODS[2]), "the Pod with another key says what is wrong")
        time.sleep(15)
        if self.ready() != set(PODS[:2]):
            raise SystemExit(f"with a wrong key these Pods are ready: {sorted(self.ready())}")
        self.cluster.kubectl("replace", "--force", "--filename", "-", text=keyring)
        self.cluster.kubectl("delete", "pod", PODS[2], "--grace-period=5")
        self.cluster.kubectl("rollout", "status", "statefulset", "muster", "--timeout=10m")
        self.settle()

    def misspell(self) -> None:
        """The broker of a Pod whose agent cannot start runs, and stops without delay."""
        names: list[str] = self.cluster.kubectl("get", "configmaps", "--output", "name").split()
        file: str = next(name for name in names if name.startswith("configmap/muster-"))
        right: str = self.cluster.kubectl("get", file, "--output", "json")
        self.cluster.kubectl("replace", "--filename", "-", text=right.replace("expected_members", "expected_membres"))
        self.cluster.kubectl("delete", "pod", PODS[2])
        until(lambda: "expected_membres" in self.status(PODS[2]), "the sidecar says what is wrong")
        until(lambda: self.cluster.kubectl("exec", PODS[2], "--container", "broker", "--", "sleep", "0") == "", "the broker runs")
        self.cluster.kubectl("replace", "--force", "--filename", "-", text=right)
        self.cluster.kubectl("delete", "pod", PODS[2], "--timeout=25s")
        self.settle()

    def status(self, pod: str) -> str:
        """What an agent says, also if not all is well."""
        return self.cluster.kubectl("exec", pod, "--container", "muster", "--", "sh", "-c", "muster status 2>&1 || true")

    def drain(self, host: str) -> None:
        self.cluster.kubectl("drain", host, "--ignore-daemonsets", "--delete-emptydir-data", "--timeout=5m")
        self.settle()
        self.cluster.kubectl("uncordon", host)

    def host_of_one(self) -> str:
        """A host with one Pod: the others have a majority."""
        hosts: list[str] = [pod["spec"]["nodeName"] for pod in self.cluster.get("pods")]
        return next(host for host in hosts if hosts.count(host) == 1)

    def lose(self, host: str) -> None:
        """Everything on a host ends at once, as in a power cut."""
        groups: Path = next(machine.CONTROL_GROUPS.glob(f"**/{self.cluster.group}/{host}"))
        for name in ("kubelet", "containerd"):
            self.cluster.processes[f"{host}-{name}"].kill()
        for file in groups.rglob("cgroup.procs"):
            for process in file.read_text().split():
                os.kill(int(process), signal.SIGKILL)
        survivor: str = next(pod["metadata"]["name"] for pod in self.cluster.get("pods") if pod["spec"].get("nodeName") != host)
        until(lambda: " 1 dead" in self.status(survivor), "the others know that a member is dead")

    def bring_back(self, host: str) -> None:
        self.cluster.start_containerd(host)
        self.cluster.start_kubelet(host)
        self.settle()


def start_hosts(cluster: Cluster, hosts: list[str], archives: list[Path], disks: int) -> None:
    images.write_pause(cluster.folder / "pause.tar", "localhost/muster/pause:1")
    for host in hosts:
        cluster.add_host(host, [cluster.folder / "pause.tar", *archives])
    until(lambda: len(cluster.get("nodes")) == len(hosts), "the hosts have registered")
    cluster.kubectl("wait", "nodes", "--all", "--for=condition=Ready", "--timeout=60s")
    make_disks(cluster, disks)
    print(f"Kubernetes {cluster.version} runs", flush=True)


def try_broker(deployment: Deployment, archive: Path, is_quick: bool) -> None:
    start_hosts(deployment.cluster, HOSTS[:1], [archive, *deployment.images()], disks=16)
    trial: BrokerTrial = BrokerTrial(deployment)
    trial.run(compares=not is_quick)
    trial.end()


def try_example(cluster: Cluster, archive: Path) -> None:
    images.write_python(cluster.folder / "python.tar", "docker.io/library/python:3-slim")
    images.write_system(cluster.folder / "busybox.tar", "docker.io/library/busybox:stable", [], ["sh"])
    start_hosts(cluster, HOSTS, [cluster.folder / "python.tar", cluster.folder / "busybox.tar", archive], disks=12)
    set_key(cluster)
    cluster.kubectl("label", "nodes", "--all", "broker=yes")
    overlay: Path = write_overlay(cluster.folder / "daemonset", "daemonset", "DaemonSet", host_paths(cluster.folder))
    Trial(cluster, overlay, "daemonset", claim="daemonset").restart_and_delete()

    cluster.kubectl("label", "namespace", "default", "pod-security.kubernetes.io/enforce=restricted")
    Trial(cluster, MANIFESTS / "demo", "statefulset", claim="groups").restart_and_delete()

    trial: Trial = Trial(cluster, write_overlay(cluster.folder / "base", "base", "StatefulSet"), "statefulset", claim="base")
    monitor: Monitor = trial.monitor
    for brokers, lag in (("", ""), (", brokers lag behind", "1")):
        with monitor.watch(f"rolling update{brokers}"):
            trial.update("set", "env", "statefulset/muster", "--containers=broker", f"LAGS={lag}", f"ROUND={brokers}")
        with monitor.watch(f"a Pod is deleted{brokers}"):
            cluster.kubectl("delete", "pod", PODS[1])
            trial.settle()
        with monitor.watch(f"a host is drained{brokers}"):
            trial.drain(HOSTS[1])
        host: str = trial.host_of_one()
        # The example brokers elect another leader as soon as they look.
        with monitor.watch(f"a host is lost{brokers}", allowed=1):
            trial.lose(host)
        with monitor.watch(f"it is back{brokers}"):
            trial.bring_back(host)
    with monitor.watch("rolling update with another key, taken back"):
        trial.refuse_key()
    with monitor.watch("a misspelt setting, taken back"):
        trial.misspell()


def main() -> None:
    parser = argparse.ArgumentParser(prog="Tests/Integration/Kubernetes", description=__doc__)
    parser.add_argument("image", type=Path, help="an archive of `make image`")
    parser.add_argument("version", nargs="?", default=NEWEST)
    parser.add_argument("--broker", choices=DEPLOYMENTS)
    parser.add_argument("--quick", action="store_true", help="do not go through the events without Muster first")
    options = parser.parse_args()
    programs: Path = BUILD / f"kubernetes-{options.version}"
    name: str = options.broker or "example"
    folder, group = BUILD / f"run-{name}", f"muster-check-{name}"
    kind: type[Deployment] | None = None
    if options.broker:
        module, member = DEPLOYMENTS[options.broker]
        kind = getattr(importlib.import_module(module), member)
    if not os.environ.get(machine.INSIDE):
        if kind:
            kind.install()
        parts: list[str] = [f"kubernetes-{part}={options.version}" for part in ("server", "client", "node")]
        install_from_conda(programs, "prometheus", [*parts, "etcd", "cni-plugins", "coredns", "kubernetes-helm", "prometheus"])
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir(parents=True)
    machine.run_inside(group, folder)
    cluster: Cluster = Cluster(folder, programs, options.version, group)
    cluster.start_control_plane()
    try:
        if kind:
            try_broker(kind(cluster), options.image.resolve(), options.quick)
        else:
            try_example(cluster, options.image.resolve())
    except BaseException:
        print(cluster.kubectl("get", "pods", "--output", "wide"), *cluster.kubectl("events").splitlines()[-30:], sep="\n", file=sys.stderr)
        raise


main()
