"""Tests of check-kafka: what an agent needs to restart a broker."""
import socket

from kafka_stand_in import ORDERS, Adapter, Cluster, expect

PORT = 29091


def tells_runs(cluster: Cluster, adapter: Adapter) -> None:
    """the run changes with the broker's socket, and is unknown if the socket is not the broker's"""
    def run(asked: Adapter = adapter, contract: int = 6) -> object:
        return asked.rules(contract=contract).get("run")

    cluster.tell({"listeners": f"CLIENTS://:{PORT},CONTROLLER://:9093"})
    with socket.create_server(("127.0.0.1", PORT)):
        first = run()
        expect("whether there is a run", isinstance(first, str), True)
        expect("the run for contract 5", run(contract=5), None)
        other = Adapter(cluster.path.parent, "--bootstrap", f"127.0.0.1:{PORT}")
        expect("the run at the next look, and for another adapter", (run(), run(other)), (first, first))
        other.end()
    with socket.create_server(("127.0.0.1", PORT)):
        expect("whether a restart between two looks shows", run() not in (first, None), True)
    with socket.create_server(("127.0.0.2", PORT)):
        expect("the run if only another address has that port", run(), None)
    cluster.tell({"listeners": "CLIENTS://:9092"})
    with socket.create_server(("127.0.0.1", PORT)):
        expect("the run behind a proxy", run(), None)


def tells_order(cluster: Cluster, adapter: Adapter) -> None:
    """a look has the replicas in Kafka's order"""
    with cluster.change():
        cluster.partitions[ORDERS].replicas = [1, 3, 2]
    orders = [adapter.rules(contract=contract)["groups"]["orders"].get("order") for contract in (5, 6)]
    expect("the order for contracts 5 and 6", orders, [None, ["1", "3", "2"]])


TESTS = [tells_runs, tells_order]
