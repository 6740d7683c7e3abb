"""Tests of check-kafka: the client's file, and brokers that it does not reach."""
import codecs
from pathlib import Path

from kafka_stand_in import CARTS, Adapter, Cluster, Json, Partition, expect

POLL = {"do": "standalone", "contract": 9, "step": "poll"}


def ask_once(folder: Path, request: Json, *arguments: str) -> Json:
    adapter = Adapter(folder, "--bootstrap", "127.0.0.1:29091", *arguments)
    answer = adapter.ask(request)
    adapter.end()
    return answer


def reads_files_as_saved(folder: Path, cluster: Cluster) -> None:
    """a client file works as with Kafka's tools, also with a byte-order mark"""
    (file := folder / "Zugänge/client.properties").parent.mkdir()
    line = "password=pä\r\n"
    for what, content, password in [
        ("Latin-1", ("# für Kafka\n" + line).encode("latin-1"), "pä"), ("UTF-8, as the tools read it", line.encode(), "pÃ¤"),
        ("an escape", rb"password=p\u00e4", "pä"), ("a BOM", codecs.BOM_UTF8 + line.encode(), "pä"),
        ("UTF-16", line.encode("utf-16"), "pä"),
    ]:
        file.write_bytes(content)
        cluster.tell({"client.password": password.encode("unicode-escape").decode().replace("\\x", "\\u00")})
        expect(f"the failure with {what}", ask_once(folder, {"do": "look"}, "--command-config", str(file)).get("failed"), None)
    cluster.tell({"client.password": "other"})
    expect("a wrong password", ask_once(folder, {"do": "look"}, "--command-config", str(file)), {"failed": "Authentication failed"})
    file.write_bytes(line.encode())
    failure = ask_once(folder, {"do": "look"}, "--command-config", str(file))["failed"]
    expect("the cause with UTF-8", failure.partition("; ")[0] + failure.partition(file.name)[2], "Authentication failed "
        "has UTF-8 characters, but is read as Latin-1, as Kafka's tools read it: write them as \\uXXXX escapes")


def keeps_timeouts_of_commands(folder: Path, cluster: Cluster) -> None:
    """a command has the timeouts of its client file, and an agent its own"""
    file = folder / "timeouts.properties"
    for request, line, timeouts in [
        (POLL, "request.timeout.ms=60000", (60000, 60000)), (POLL, "default.api.timeout.ms=3000", (3000, 3000)),
        ({"do": "look"}, "request.timeout.ms=60000", (5000, 12000)),
    ]:
        file.write_text(line)
        cluster.tell(dict(zip(("client.request.timeout.ms", "client.default.api.timeout.ms"), timeouts, strict=True)))
        expect(f"the failure with {line}", ask_once(folder, request, "--command-config", str(file)).get("failed"), None)


def names_the_way_in(folder: Path, cluster: Cluster) -> None:
    """a missing login names the option of the asker, and a port forward the advertised addresses"""
    with cluster.change():
        cluster.brokers = []
    cluster.tell({f"metric.{name}-total": total for name, total in (("connection-creation", 20), ("request", 40), ("response", 20))})
    expect("the options", [ask_once(folder, request)["failed"].rpartition(" for ")[2] for request in (POLL, {"do": "look"})], [
        "--command-config", "--driver-kafka-command-config (driver.kafka.command_config)"])
    cluster.tell({"advertised": "4,2"})
    expect("the failure behind a port forward", ask_once(folder, POLL)["failed"], (
        "Kafka responds at 127.0.0.1:29091, but not at the addresses that its brokers advertise, which this host must reach as well: "
        "2 (127.0.0.1:29092), 4 (127.0.1.1:29094)"))


def needs_all_sizes(folder: Path, cluster: Cluster) -> None:
    """a command fails instead of taking the partitions of unreachable brokers for empty"""
    with cluster.change():
        cluster.silent = [5]
    expect("the failure if another replica tells", ask_once(folder, POLL).get("failed"), None)
    with cluster.change():
        cluster.partitions[CARTS] = Partition([2, 5], [5], 5)
    expect("the failure if no whole one does", ask_once(folder, POLL).get("failed"), (
        "cannot read the size of 1 partition, because these brokers do not respond at the addresses that they advertise: "
        "5 (127.0.0.1:29095)"))


TESTS = [reads_files_as_saved, keeps_timeouts_of_commands, names_the_way_in, needs_all_sizes]
