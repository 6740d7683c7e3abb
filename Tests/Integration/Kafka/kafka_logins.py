"""A test of check-kafka with a real broker: what logs in with Kafka's own tools logs in with Muster."""
import json
import os
import secrets
import socket
import subprocess
import tempfile
from pathlib import Path

from foreign_brokers import ROOT, Failure

# isort: split
import kafka_properties
from children import Child, free_ports, stop, wait_for_port

# Like the module for Amazon's MSK, it is in no folder of Kafka, and takes its secret from a variable.
MODULE = """
import java.util.Map;
import javax.security.auth.Subject;
import javax.security.auth.callback.CallbackHandler;

public class VariableLogin extends org.apache.kafka.common.security.plain.PlainLoginModule {
    @Override
    public void initialize(Subject subject, CallbackHandler handler, Map<String, ?> state, Map<String, ?> options) {
        String user = System.getenv().getOrDefault("AWS_USER", "ann");
        super.initialize(subject, handler, state, Map.of("username", user, "password", System.getenv("AWS_SECRET")));
    }
}
"""


class Broker:
    """One broker and controller, which demands a password. Only ann has all rights."""

    def __init__(self, folder: Path) -> None:
        self.folder, self.home, self.password = folder, Path(os.environ["KAFKA_HOME"]), secrets.token_hex()
        self.port, self.tls, self.controller = free_ports(socket.SOCK_STREAM, 3)
        subprocess.run(
            ["keytool", "-genkeypair", "-keyalg", "EC", "-dname", "CN=kafka", "-keystore", folder / "keys", "-storepass", self.password],
            check=True, capture_output=True)
        listeners = {"SASL_PLAINTEXT": self.port, "SSL": self.tls, "CONTROLLER": self.controller}
        addresses = ",".join(f"{name}://127.0.0.1:{port}" for name, port in listeners.items())
        sample = kafka_properties.shipped(self.home, "broker,controller")
        for key in ("advertised.listeners", "controller.quorum.bootstrap.servers"):
            sample.pop(key, None)
        kafka_properties.write(settings := folder / "server.properties", sample | {
            "node.id": "1007", "controller.quorum.voters": f"1007@127.0.0.1:{self.controller}", "listeners": addresses,
            "log.dirs": f"{folder}/data", "ssl.keystore.location": f"{folder}/keys", "ssl.keystore.password": self.password,
            "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer", "super.users": "User:ann;User:ANONYMOUS",
            "inter.broker.listener.name": "SASL_PLAINTEXT", "sasl.enabled.mechanisms": "PLAIN",
            "sasl.mechanism.inter.broker.protocol": "PLAIN",
            "listener.name.sasl_plaintext.plain.sasl.jaas.config":
                'org.apache.kafka.common.security.plain.PlainLoginModule required username="ann" '
                f'password="{self.password}" user_ann="{self.password}" user_bob="{self.password}";'})
        environment = os.environ | {"KAFKA_HEAP_OPTS": "-Xmx512m", "LOG_DIR": str(folder)}
        subprocess.run(
            [self.home / "bin/kafka-storage.sh", "format", "-t", "MusterDemonstration0AA", "-c", settings], env=environment, check=True,
            stdout=subprocess.DEVNULL)
        self.child = Child([self.home / "bin/kafka-run-class.sh", "kafka.Kafka", settings], folder / "output.log", environment)


def try_logins(muster: Path, broker: Broker) -> None:
    folder, address = broker.folder, f"127.0.0.1:{broker.port}"

    def expect(words: str, command: list[str | Path], **variables: str) -> None:
        environment = os.environ | {"MUSTER_ADAPTERS": str(folder / "adapters"), "LOG_DIR": str(folder)} | variables
        result = subprocess.run(command, env=environment, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=180)
        if words not in result.stdout:
            raise Failure(f"{command} does not say {words!r}:\n{result.stdout}")

    (folder / "VariableLogin.java").write_text(MODULE)
    subprocess.run(["javac", "-cp", f"{broker.home}/libs/*", "-d", folder / "module", folder / "VariableLogin.java"], check=True)
    subprocess.run([ROOT / "Sources/Adapters/kafka/build", folder / "adapters"], check=True)
    subprocess.run([muster, "keys", "generate", folder / "keyring.json"], check=True, capture_output=True)
    (client := folder / "client.properties").write_text(
        "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.jaas.config=VariableLogin required;\n")
    (folder / "muster.yaml").write_text(json.dumps({
        "cluster": {"name": "logins"}, "node": {"name": "n1", "bind": "127.0.0.1:7946", "state_directory": "state"},
        "security": {"keyring": "keyring.json"}, "api": {"socket": "api.sock"},
        "driver": {"kind": "kafka", "kafka": {"bootstrap": [address], "command_config": client.name}}}))
    wait_for_port(broker.child, broker.port, "Kafka", 120, "127.0.0.1")
    login = {"CLASSPATH": str(folder / "module"), "AWS_SECRET": broker.password}
    trial: list[str | Path] = [muster, "agent", "--config", folder / "muster.yaml", "--check"]
    expect("Cluster ID", [broker.home / "bin/kafka-cluster.sh", "cluster-id", "--bootstrap-server", address, "--config", client], **login)
    expect("the adapter has everything it needs to move replicas", trial, **login)
    expect("VariableLogin", trial, AWS_SECRET=broker.password)
    expect("Invalid username or password", trial, **login | {"AWS_SECRET": "wrong"})
    print("a login module on CLASSPATH logs in with Muster, as with Kafka's tools", flush=True)
    inspect: list[str | Path] = [muster, "inspect", "--driver-kafka-bootstrap"]
    expect("1007  127.0.0.1", [*inspect, address, "--driver-kafka-command-config", client], **login)
    expect("is a controller listener", [*inspect, f"127.0.0.1:{broker.controller}"])
    print("muster inspect names a broker's host, and a controller's port", flush=True)
    # As from another host: with a broker's process in sight, `inspect` reads the listeners from its properties.
    remotely: list[str | Path] = ["unshare", *["--map-root-user"] * bool(os.geteuid()), "--pid", "--kill-child", "--mount-proc", *inspect]
    expect("requires a SASL login", [*remotely, address])
    expect("requires TLS", [*remotely, f"127.0.0.1:{broker.tls}"])
    bob = login | {"AWS_USER": "bob"}
    expect("quorum, for lack of the Describe ACL", [*inspect, address, "--driver-kafka-command-config", client], **bob)
    grant = ["--add", "--allow-principal=User:bob", "--cluster", "--operation=Alter", "--operation=DescribeConfigs"]
    expect("Adding ACLs", [broker.home / "bin/kafka-acls.sh", "--bootstrap-server", address, "--command-config", client, *grant], **login)
    expect("AlterConfigs on the cluster\nthe adapter can move replicas, but", trial, **bob)
    print("a missing login, TLS setting or ACL is named", flush=True)


def check(muster: Path) -> None:
    with tempfile.TemporaryDirectory(prefix="muster-logins.") as folder:
        broker = Broker(Path(folder))
        try:
            try_logins(muster, broker)
        finally:
            stop([broker.child])
