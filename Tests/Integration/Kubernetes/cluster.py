"""A Kubernetes on this machine: real control plane, kubelets and containerd, each host in a network of its own."""
import json
import socket
import subprocess
import time
from collections.abc import Callable
from pathlib import Path

from machine import make_control_group

ADDRESS: str = "10.0.0.1"
ETCD: str = "http://127.0.0.1:2379"
# The cache remembers for half a minute that a name did not exist, as in many clusters. It keeps addresses for a second: a broker
# that is given a Pod's former address waits in vain, for a time that depends on chance.
NAMES: str = """.:53 {
    bind %s
    errors
    kubernetes cluster.local {
        kubeconfig %s
        ttl 30
    }
    cache 30 {
        success 9984 1 1
    }
}
"""


def until(holds: Callable[[], bool], what: str, seconds: float = 120, pause: float = 0.3, errors: tuple = ()) -> None:
    """Waits until something is so. A command that fails meanwhile says that it is not yet."""
    end: float = time.monotonic() + seconds
    while True:
        failure: str = ""
        try:
            if holds():
                return
        except (RuntimeError, *errors) as error:
            failure = f" ({error})"
        if time.monotonic() > end:
            raise TimeoutError(f"not within {seconds:.0f} s: {what}{failure}")
        time.sleep(pause)


def install_from_conda(prefix: Path, program: str, packages: list[str]) -> None:
    """Does nothing if the program is there."""
    if not (prefix / "bin" / program).exists():
        subprocess.run(
            ["micromamba", "create", "--yes", "--quiet", "--prefix", prefix, "--channel", "conda-forge", *packages], check=True,
            stdout=subprocess.DEVNULL)


class Cluster:
    """Keeps everything in one folder. Ends with the machine that it runs on."""

    def __init__(self, folder: Path, programs: Path, version: str, group: str) -> None:
        self.folder: Path = folder
        self.version: str = version
        self.bin: Path = programs / "bin"
        self.plugins: Path = programs / "lib/cni"
        self.group: str = group
        self.certificates: Path = folder / "pki"
        self.processes: dict[str, subprocess.Popen[bytes]] = {}
        self.hosts: list[str] = []
        (folder / "log").mkdir(parents=True, exist_ok=True)

    def start(self, name: str, *command: str | Path, network: str | None = None) -> None:
        """Starts one process, in the network of a host if that is said."""
        enter: list[str] = ["nsenter", f"--net=/run/netns/{network}"] if network else []
        with open(self.folder / "log" / f"{name}.log", "ab") as log:
            self.processes[name] = subprocess.Popen(
                [*enter, *map(str, command)], stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def run(self, *command: str | Path, text: str | None = None) -> str:
        """Runs a command to its end. What it says is in the error if it fails."""
        result = subprocess.run(list(map(str, command)), text=True, input=text, stdout=subprocess.PIPE, stderr=subprocess.PIPE)
        if result.returncode:
            raise RuntimeError(f"{' '.join(map(str, command))}: {result.stdout}{result.stderr}")
        return result.stdout

    def kubectl_command(self, *words: str | Path) -> list[str | Path]:
        return [self.bin / "kubectl", "--kubeconfig", self.folder / "admin.conf", "--cache-dir", self.folder / "cache", *words]

    def kubectl(self, *words: str | Path, text: str | None = None) -> str:
        return self.run(*self.kubectl_command(*words), text=text)

    def apply(self, objects: list[dict]) -> None:
        # Not as a list: kubectl would fetch all schemas to check that itself.
        self.kubectl("apply", "--filename", "-", text="".join(f"---\n{json.dumps(each)}\n" for each in objects))

    def get(self, *words: str) -> list[dict]:
        """The objects of a kind."""
        return json.loads(self.kubectl("get", "--output", "json", *words))["items"]

    # The control plane

    def start_control_plane(self) -> None:
        for command in (
            "link set lo up", "link add fabric type bridge", f"addr add {ADDRESS}/24 dev fabric", "link set fabric up",
            # Nothing leads out of here. A program that asks for the way out is to get an answer all the same.
            "route add default via 10.0.0.254",
        ):
            self.run("ip", *command.split())
        self.run("sysctl", "-qw", "net.ipv4.ip_forward=1")
        self.make_certificates()
        self.start(
            "etcd", self.bin / "etcd", "--data-dir", self.folder / "etcd", "--unsafe-no-fsync", "--listen-client-urls", ETCD,
            "--advertise-client-urls", ETCD)
        keys: Path = self.certificates
        self.start(
            "apiserver", self.bin / "kube-apiserver", "--etcd-servers", ETCD, "--advertise-address", ADDRESS, "--bind-address", ADDRESS,
            "--authorization-mode", "Node,RBAC", "--enable-admission-plugins", "NodeRestriction",
            "--kubelet-preferred-address-types", "InternalIP", "--service-cluster-ip-range", "10.96.0.0/16",
            "--client-ca-file", keys / "ca.crt", "--tls-cert-file", keys / "apiserver.crt", "--tls-private-key-file", keys / "apiserver.key",
            "--kubelet-client-certificate", keys / "apiserver-kubelet-client.crt",
            "--kubelet-client-key", keys / "apiserver-kubelet-client.key",
            "--service-account-key-file", keys / "sa.pub", "--service-account-signing-key-file", keys / "sa.key",
            "--service-account-issuer", "https://kubernetes.default.svc.cluster.local")
        until(lambda: self.kubectl("get", "--raw", "/readyz") == "ok", "the API server answers")
        self.start(
            "controller-manager", self.bin / "kube-controller-manager", "--kubeconfig", self.folder / "controller-manager.conf",
            "--service-account-private-key-file", keys / "sa.key", "--root-ca-file", keys / "ca.crt",
            "--use-service-account-credentials", "--leader-elect=false")
        self.start(
            "scheduler", self.bin / "kube-scheduler", "--kubeconfig", self.folder / "scheduler.conf", "--leader-elect=false")
        (self.folder / "names").write_text(NAMES % (ADDRESS, self.folder / "names.conf"))
        self.start("names", self.bin / "coredns", "-conf", self.folder / "names")
        self.kubectl(
            "create", "clusterrolebinding", "kubelets", "--clusterrole=system:kubelet-api-admin",
            "--user=kube-apiserver-kubelet-client")

    def make_certificates(self) -> None:
        settings: Path = self.folder / "kubeadm.yaml"
        interface: str = "v1beta4" if int(self.version.split(".")[1]) >= 31 else "v1beta3"
        settings.write_text("\n---\n".join(json.dumps({"apiVersion": f"kubeadm.k8s.io/{interface}", **part}) for part in (
            {"kind": "InitConfiguration", "localAPIEndpoint": {"advertiseAddress": ADDRESS},
             "nodeRegistration": {"name": "control", "criSocket": "unix:///none"}},
            {"kind": "ClusterConfiguration", "kubernetesVersion": f"v{self.version}.0", "controlPlaneEndpoint": f"{ADDRESS}:6443",
             "certificatesDir": str(self.certificates), "networking": {"serviceSubnet": "10.96.0.0/16"}})))
        self.run(self.bin / "kubeadm", "init", "phase", "certs", "all", "--config", settings)
        for name, user, organization in (
            ("admin", "kubernetes-admin", "system:masters"),
            ("controller-manager", "system:kube-controller-manager", None),
            ("scheduler", "system:kube-scheduler", None),
            ("names", "system:coredns", "system:masters"),
        ):
            self.write_access(name, user, organization)

    def write_access(self, name: str, user: str, organization: str | None) -> None:
        words: list[str] = ["--org", organization] if organization else []
        (self.folder / f"{name}.conf").write_text(self.run(
            self.bin / "kubeadm", "kubeconfig", "user", "--config", self.folder / "kubeadm.yaml", "--client-name", user, *words))

    # Hosts

    def add_host(self, name: str, images: list[Path]) -> None:
        """A host with containerd and a kubelet, with images that it need not pull."""
        self.hosts.append(name)
        folder: Path = self.folder / name
        (folder / "cni").mkdir(parents=True)
        address: str = self.address(name)
        self.run("ip", "netns", "add", name)
        self.run("ip", "link", "add", f"to-{name}", "type", "veth", "peer", "name", "eth0", "netns", name)
        self.run("ip", "link", "set", f"to-{name}", "master", "fabric", "up")
        for command in (
            "link set lo up", f"addr add {address}/24 dev eth0", "link set eth0 up", f"route add default via {ADDRESS}",
        ):
            self.run("ip", "-n", name, *command.split())
        self.run("nsenter", f"--net=/run/netns/{name}", "sysctl", "-qw", "net.ipv4.ip_forward=1")
        self.run("ip", "route", "add", self.pods(name), "via", address)
        self.start_containerd(name)
        for image in images:
            self.run("ctr", "--address", folder / "containerd.sock", "--namespace", "k8s.io", "images", "import", image)
        self.start_kubelet(name)

    def address(self, host: str) -> str:
        return f"10.0.0.{11 + self.hosts.index(host)}"

    def pods(self, host: str) -> str:
        """The addresses of a host's Pods."""
        return f"10.244.{1 + self.hosts.index(host)}.0/24"

    def start_containerd(self, name: str) -> None:
        folder: Path = self.folder / name
        (folder / "containerd.toml").write_text(f"""version = 2
root = "{folder}/root"
state = "/run/{name}"
[grpc]
address = "{folder}/containerd.sock"
[ttrpc]
address = "{folder}/ttrpc.sock"
[plugins."io.containerd.internal.v1.opt"]
path = "{folder}/opt"
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "localhost/muster/pause:1"
restrict_oom_score_adj = true
cni.bin_dir = "{self.plugins}"
cni.conf_dir = "{folder}/cni"
""")
        network: dict = {
            "type": "bridge", "bridge": "pods", "isGateway": True, "hairpinMode": True,
            "ipam": {
                "type": "host-local", "dataDir": f"/run/{name}/addresses", "ranges": [[{"subnet": self.pods(name)}]],
                "routes": [{"dst": "0.0.0.0/0"}]}}
        (folder / "cni/pods.conflist").write_text(json.dumps({"cniVersion": "1.0.0", "name": "pods", "plugins": [network]}))
        self.start(f"{name}-containerd", "containerd", "--config", folder / "containerd.toml", network=name)
        # The socket of a lost host is still there.
        until(lambda: bool(self.run("ctr", "--address", folder / "containerd.sock", "version")), f"containerd of {name} answers")

    def start_kubelet(self, name: str) -> None:
        folder: Path = self.folder / name
        address: str = self.address(name)
        group: str = f"{self.group}/{name}"
        make_control_group(group)
        self.write_access(name, f"system:node:{name}", "system:nodes")
        (folder / "resolv.conf").touch()
        (folder / "kubelet.yaml").write_text(json.dumps({
            "apiVersion": "kubelet.config.k8s.io/v1beta1", "kind": "KubeletConfiguration", "address": address,
            "authentication": {"anonymous": {"enabled": False}, "x509": {"clientCAFile": str(self.certificates / "ca.crt")}},
            "cgroupDriver": "cgroupfs", "cgroupRoot": f"/{group}", "failCgroupV1": False, "failSwapOn": False,
            "enforceNodeAllocatable": [], "containerRuntimeEndpoint": f"unix://{folder}/containerd.sock",
            "clusterDNS": [ADDRESS], "clusterDomain": "cluster.local", "resolvConf": str(folder / "resolv.conf"),
            "podLogsDir": str(folder / "logs"),
            "evictionHard": {"memory.available": "50Mi", "nodefs.available": "0%", "imagefs.available": "0%", "nodefs.inodesFree": "0%"},
            "imageGCHighThresholdPercent": 100}))
        command: list[str | Path] = [
            self.bin / "kubelet", "--config", folder / "kubelet.yaml", "--kubeconfig", self.folder / f"{name}.conf",
            "--hostname-override", name, "--node-ip", address, "--root-dir", folder / "kubelet", "--cert-dir", folder / "pki",
            "--node-labels", f"topology.kubernetes.io/zone=zone-{name}"]
        self.start(f"{name}-kubelet", *command, network=name)

        def serves() -> bool:
            """A kubelet ends if containerd is still recovering its containers. On a real host systemd starts it again."""
            if self.processes[f"{name}-kubelet"].poll() is not None:
                self.start(f"{name}-kubelet", *command, network=name)
            socket.create_connection((address, 10250), 1).close()
            return True

        until(serves, f"the kubelet of {name} answers", errors=(OSError,))
