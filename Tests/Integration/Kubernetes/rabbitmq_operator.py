"""RabbitMQ in a StatefulSet like that of its Cluster Operator. The operator itself does not run."""
import json
from pathlib import Path

import yaml

import images
from broker import TIMEOUT
from deployment import MANIFESTS, ROOT, Deployment
from rabbitmq import USER, RabbitMQ
from rabbitmq_versions import VERSIONS

PROGRAMS = ROOT / ".build/rabbitmq-4.3"
ENVIRONMENT = {
    "PATH": f"{PROGRAMS}/bin:/bin", "HOME": "/var/lib/rabbitmq", "LANG": "C.UTF-8",
    "RABBITMQ_CONFIG_FILE": "/etc/rabbitmq/rabbitmq.conf", "RABBITMQ_ENABLED_PLUGINS_FILE": "/etc/rabbitmq/enabled_plugins",
    "RABBITMQ_MNESIA_BASE": "/var/lib/rabbitmq/mnesia", "RABBITMQ_LOG_BASE": "/var/log/rabbitmq", "RABBITMQ_LOGS": "-",
    "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS": "+S 1:1 +sbwt none +sbwtdcpu none +sbwtdio none",
    "RABBITMQ_CTL_ERL_ARGS": "+S 1:1 +sbwt none +sbwtdcpu none +sbwtdio none"}


class Client(RabbitMQ):
    queues = RabbitMQ.queues[:5]     # in the default virtual host, and with names in ASCII


class Operator(Deployment):
    name, protocol, port = "mq-server", Client, 5672
    creation_wait = 2 * TIMEOUT

    @staticmethod
    def install() -> None:
        VERSIONS["4.3"](PROGRAMS)

    def images(self) -> list[Path]:
        archive = self.cluster.folder / "rabbitmq.tar"
        folders = [PROGRAMS / "bin", PROGRAMS / "lib", PROGRAMS / "debian/usr/lib/rabbitmq/lib"]
        images.write_system(archive, "docker.io/library/rabbitmq:4.3-management", folders, ["rabbitmq-server"], ENVIRONMENT)
        return [archive]

    def render(self) -> str:
        self.set_secret("mq", {
            ".erlang.cookie": self.password, "enabled_plugins": "[rabbitmq_peer_discovery_k8s].",
            "rabbitmq.conf": f"cluster_formation.peer_discovery_backend = k8s\ndefault_user = {USER}\ndefault_pass = {self.password}\n"})
        service, pods = Path(__file__).with_name("rabbitmq.yaml").read_text().split("\n---\n")
        if self.has_muster:
            # The operator applies the override as a strategic merge patch, too.
            patch = yaml.safe_load((MANIFESTS / "rabbitmq/override.yaml").read_text())["spec"]["override"]["statefulSet"]
            pods = self.cluster.kubectl("patch", "--local", "--filename=-", "--output=yaml", "--patch", json.dumps(patch), text=pods)
        return f"{service}\n---\n{pods}"

    def tool(self, *words: str) -> str:
        return self.cluster.kubectl("exec", self.names[0], "--container", "rabbitmq", "--", *words)

    def is_whole(self) -> bool:
        queues = json.loads(self.tool("rabbitmqctl", "list_queues", "name", "members", "online", "--formatter", "json"))
        return all(len(queue["online"]) == len(queue["members"]) >= 3 for queue in queues if ("/", queue["name"]) in Client.queues)

    def forget(self, pod: str) -> None:
        self.tool("rabbitmqctl", "forget_cluster_node", f"rabbit@{pod}.mq-nodes.default")
        # Without Muster the queues have lost a member.
        if not self.has_muster and not self.is_whole():
            for name in self.serving():
                self.tool("rabbitmq-queues", "grow", f"rabbit@{name}.mq-nodes.default", "even")
