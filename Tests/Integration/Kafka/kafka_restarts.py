"""Tests of check-kafka: what an agent needs to restart a broker."""
import socket
from collections.abc import Iterator
from contextlib import contextmanager

from kafka_grace import skip
from kafka_stand_in import ORDERS, Adapter, Cluster, expect

PORT = 29091


@contextmanager
def broker(cluster: Cluster, host: str = "127.0.0.1") -> Iterator[None]:
    """The sockets of one run of a broker: its listener, and its connection to a controller."""
    with socket.create_server(("127.0.0.1", 0)) as controller, socket.create_connection(controller.getsockname()):
        cluster.tell({"listeners": f"CONTROLLER://:9093,CLIENTS://{host}:{PORT}", "controllers": f"9@[::1]:{controller.getsockname()[1]}"})
        with socket.create_server((host, PORT)):
            yield


def run(adapter: Adapter, **more: object) -> object:
    return adapter.rules(**more).get("run")


def tells_runs(cluster: Cluster, adapter: Adapter) -> None:
    """the run changes with the broker's socket"""
    with broker(cluster):
        first = run(adapter)
        expect("whether there is a run", isinstance(first, str), True)
        other = Adapter(cluster.path.parent, "--bootstrap", f"127.0.0.1:{PORT}")
        expect("the run at the next poll, and for another adapter", (run(adapter), run(other)), (first, first))
        other.end()
    with broker(cluster):
        expect("whether a restart between two polls shows", run(adapter) not in (first, None), True)


def ignores_proxies(cluster: Cluster, adapter: Adapter) -> None:
    """behind a proxy, the run is that of the broker's own socket, or is omitted"""
    with socket.create_server(("127.0.0.1", PORT)):
        runs = set()
        for _ in range(2):
            with broker(cluster, "127.0.0.2"):
                runs.add(run(adapter))
        expect("how many runs a broker on another address has had", len(runs - {None}), 2)
        with broker(cluster, "127.0.0.2"):
            for listener in (":9092", f":{PORT}", f"127.0.0.3:{PORT}"):
                cluster.tell(cluster.facts | {"listeners": f"CLIENTS://{listener}"})
                expect(f"the run if nothing here listens on {listener}", run(adapter, fresh=True), None)
        cluster.tell(cluster.facts | {"listeners": f"CLIENTS://127.0.0.1:{PORT}"})
        expect("the run if the broker has the proxy's address in another namespace", run(adapter, fresh=True), None)


def omits_run_without_acl(cluster: Cluster, adapter: Adapter) -> None:
    """without DescribeConfigs on the cluster the run is omitted, and Kafka is asked again only after a minute"""
    with broker(cluster):
        allowed = cluster.facts
        cluster.tell(allowed | {"denied": "DescribeConfigs.cluster"})
        expect("the run without the ACL", run(adapter, fresh=True), None)
        cluster.tell(allowed)
        expect("the run at the next poll", run(adapter), None)
        skip(cluster, 60)
        expect("whether there is a run after a minute", isinstance(run(adapter), str), True)


def tells_order(cluster: Cluster, adapter: Adapter) -> None:
    """a look has the replicas in Kafka's order"""
    with cluster.change():
        cluster.partitions[ORDERS].replicas = [1, 3, 2]
    expect("the order", adapter.rules()["groups"]["orders"].get("order"), ["1", "3", "2"])


TESTS = [tells_runs, ignores_proxies, omits_run_without_acl, tells_order]
