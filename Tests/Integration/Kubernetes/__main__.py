"""usage: Tests/Integration/Kubernetes IMAGE [VERSION]

Runs the manifests and the agent's IMAGE, an archive of `make image`, on a real Kubernetes of three hosts on this machine. Pods are deleted,
updated, drained and lost; meanwhile it is measured how long partitions are without a leader. Needs root, Debian and micromamba. Nothing
that it starts or changes on this machine remains, but for Debian's packages.
"""
import json
import os
import secrets
import shutil
import signal
import subprocess
import sys
import time
from base64 import b64encode
from pathlib import Path

import images
import machine
from cluster import Cluster, until
from monitor import Monitor

ROOT: Path = Path(__file__).resolve().parents[3]
BUILD: Path = ROOT / ".build"
NEWEST: str = "1.34"
FOLDER: Path = BUILD / "kubernetes-run"
GROUP: str = "muster-check"
HOSTS: list[str] = ["h1", "h2", "h3"]
PODS: list[str] = ["muster-0", "muster-1", "muster-2"]
# The example broker. Where LAGS is set, it has lost what it had when it comes back, and copies for 16 s.
START: str = """
import os
source = open("/example/broker.py").read()
if os.environ["LAGS"]:
    for text, other in (
        ("160 << 10", "8 << 10"), ("ROOT.mkdir(exist_ok=True)", "[os.truncate(file, 0) for file in ROOT.glob('*/*/' + me)]"),
    ):
        assert text in source
        source = source.replace(text, other)
exec(source)
"""


def install(version: str, programs: Path) -> None:
    """What is missing, from Debian and conda-forge."""
    packages: dict[str, str] = {"containerd": "containerd", "runc": "runc", "busybox": "busybox", "ip": "iproute2"}
    if missing := [package for program, package in packages.items() if not shutil.which(program)]:
        subprocess.run(["apt-get", "install", "-q", "-y", "--no-install-recommends", *missing], check=True, stdout=subprocess.DEVNULL)
    if not (programs / "bin/kubelet").exists():
        parts: list[str] = [f"kubernetes-{part}={version}" for part in ("server", "client", "node")] + ["etcd", "cni-plugins", "coredns"]
        subprocess.run(
            ["micromamba", "create", "--yes", "--quiet", "--prefix", programs, "--channel", "conda-forge", *parts], check=True,
            stdout=subprocess.DEVNULL)


def write_manifests(folder: Path) -> None:
    """The demonstration with its Pods on different hosts, and with brokers that can lag."""
    folder.mkdir()
    spread: dict = {
        "maxSkew": 1, "topologyKey": "kubernetes.io/hostname", "whenUnsatisfiable": "DoNotSchedule", "nodeTaintsPolicy": "Honor",
        "labelSelector": {"matchLabels": {"app.kubernetes.io/name": "muster"}}}
    broker: dict = {"name": "broker", "command": ["python3", "-c", START, "/run/muster/api.sock", "/groups"], "env": [{"name": "LAGS", "value": ""}]}
    patch: dict = {
        "apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "muster"},
        "spec": {"template": {"spec": {"affinity": None, "topologySpreadConstraints": [spread], "containers": [broker]}}}}
    demo: str = os.path.relpath(ROOT / "config/kubernetes/demo", folder)
    (folder / "kustomization.yaml").write_text(json.dumps({"resources": [demo], "patches": [{"patch": json.dumps(patch)}]}))


def make_disks(cluster: Cluster) -> None:
    """Volumes that every host can mount: all of them are this machine."""
    storage: dict = {
        "apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "provisioner": "kubernetes.io/no-provisioner",
        "volumeBindingMode": "WaitForFirstConsumer",
        "metadata": {"name": "disk", "annotations": {"storageclass.kubernetes.io/is-default-class": "true"}}}
    anywhere: dict = {"matchExpressions": [{"key": "kubernetes.io/os", "operator": "Exists"}]}
    objects: list[dict] = [storage]
    for name in ("disk-1", "disk-2", "disk-3", "disk-4"):
        path: Path = cluster.folder / name
        path.mkdir()
        objects.append({
            "apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": name}, "spec": {
                "capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"], "storageClassName": "disk",
                "local": {"path": str(path)}, "nodeAffinity": {"required": {"nodeSelectorTerms": [anywhere]}}}})
    cluster.kubectl("apply", "--filename", "-", text=json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))


def set_key(cluster: Cluster) -> None:
    """The one command of the page."""
    keyring: dict = {"v": 1, "keys": [{"key": b64encode(secrets.token_bytes(32)).decode(), "state": "primary"}]}
    cluster.kubectl("delete", "secret", "muster-keyring", "--ignore-not-found")
    cluster.kubectl("create", "secret", "generic", "muster-keyring", f"--from-literal=keyring.json={json.dumps(keyring)}")


class Trial:
    """What happens to three Pods with brokers."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster: Cluster = cluster

    def muster(self, *words: str, pod: str = PODS[0]) -> str:
        return self.cluster.kubectl("exec", pod, "--container", "muster", "--", "muster", *words)

    def ready(self) -> set[str]:
        """The Pods that are ready and are not being deleted."""
        return {
            pod["metadata"]["name"] for pod in self.cluster.get("pods") if "deletionTimestamp" not in pod["metadata"]
            and any(c["type"] == "Ready" and c["status"] == "True" for c in pod["status"].get("conditions", []))}

    def settle(self) -> None:
        """Waits until all Pods are ready and everything is placed. The command fails until then."""
        until(lambda: self.ready() == set(PODS) and "healthy" in self.muster("health"), "three Pods are ready and all is well")

    def update(self, *change: str) -> None:
        """A rolling update."""
        self.cluster.kubectl(*change)
        self.cluster.kubectl("rollout", "status", "statefulset", "muster", "--timeout=10m")
        self.settle()

    def refuse_key(self) -> None:
        """A rolling update with another key ends at its first Pod."""
        keyring: str = self.cluster.kubectl("get", "secret", "muster-keyring", "--output", "json")
        set_key(self.cluster)
        self.cluster.kubectl("rollout", "restart", "statefulset", "muster")
        until(lambda: "no packets arrive from the other members" in self.status(PODS[2]), "the Pod with another key says what is wrong")
        time.sleep(15)
        if self.ready() != set(PODS[:2]):
            raise SystemExit(f"with a wrong key these Pods are ready: {sorted(self.ready())}")
        self.cluster.kubectl("replace", "--force", "--filename", "-", text=keyring)
        self.cluster.kubectl("delete", "pod", PODS[2], "--grace-period=5")
        self.cluster.kubectl("rollout", "status", "statefulset", "muster", "--timeout=10m")
        self.settle()

    def status(self, pod: str) -> str:
        """What an agent says, also if not all is well."""
        return self.cluster.kubectl("exec", pod, "--container", "muster", "--", "sh", "-c", "muster status || true")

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
        groups: Path = next(machine.CONTROL_GROUPS.glob(f"**/{GROUP}/{host}"))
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


def run(archive: Path, version: str, programs: Path) -> None:
    start: float = time.monotonic()
    cluster: Cluster = Cluster(FOLDER, programs, version, GROUP)
    images.write_pause(FOLDER / "pause.tar", "localhost/muster/pause:1")
    images.write_python(FOLDER / "python.tar", "docker.io/library/python:3-slim")
    cluster.start_control_plane()
    for host in HOSTS:
        cluster.add_host(host, [FOLDER / "pause.tar", FOLDER / "python.tar", archive])
    cluster.kubectl("wait", "nodes", "--all", "--for=condition=Ready", "--timeout=60s")
    cluster.kubectl("label", "namespace", "default", "pod-security.kubernetes.io/enforce=restricted")
    make_disks(cluster)
    write_manifests(FOLDER / "manifests")
    print(f"Kubernetes {version} runs after {time.monotonic() - start:.0f} s", flush=True)

    try:
        try_everything(cluster)
    except BaseException:
        print(cluster.kubectl("get", "pods", "--output", "wide"), cluster.kubectl("events"), file=sys.stderr)
        raise


def try_everything(cluster: Cluster) -> None:
    trial: Trial = Trial(cluster)
    set_key(cluster)
    start: float = time.monotonic()
    cluster.kubectl("apply", "--kustomize", FOLDER / "manifests")
    trial.settle()
    print(f"all partitions are placed {time.monotonic() - start:.0f} s after 'kubectl apply'", flush=True)

    volume: str = cluster.kubectl("get", "pvc", "groups", "--output", "jsonpath={.spec.volumeName}")
    monitor: Monitor = Monitor(FOLDER / volume)
    monitor.start()
    print("\n| event | took | a partition had no leader for | … no majority in sync for |\n|---|---|---|---|")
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


def main() -> None:
    if not 2 <= len(sys.argv) <= 3:
        sys.exit(__doc__)
    version: str = sys.argv[2] if len(sys.argv) == 3 else NEWEST
    programs: Path = BUILD / f"kubernetes-{version}"
    if not os.environ.get(machine.INSIDE):
        install(version, programs)
        shutil.rmtree(FOLDER, ignore_errors=True)
        FOLDER.mkdir(parents=True)
    machine.run_inside(GROUP, FOLDER)
    run(Path(sys.argv[1]).resolve(), version, programs)


main()
