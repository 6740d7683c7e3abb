"""More subscribers than an agent serves."""
import resource
import socket

from agents_on_loopback import get
from children import Failure
from cluster import AGENTS, PATIENCE, Cluster, address
from subscribers import CommandLine
from trial import SPARE, VICTIM, eventually

LIMIT, CROWD = 1024, 1400


def subscribe(cluster: Cluster) -> tuple[socket.socket, int]:
    """Returns the connection, which stays open like that of a client with a pool, and the status."""
    host, port = address(VICTIM).split(":")
    connection = socket.create_connection((host, int(port)), PATIENCE)
    connection.sendall(f"GET /v1/events HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer {cluster.token}\r\n\r\n".encode())
    return connection, int(connection.recv(12, socket.MSG_WAITALL).split()[1])


def check_crowd(cluster: Cluster) -> None:
    resource.setrlimit(resource.RLIMIT_NOFILE, (2 * CROWD, resource.getrlimit(resource.RLIMIT_NOFILE)[1]))
    crowd = [subscribe(cluster) for _ in range(CROWD)]
    if [status for _, status in crowd] != [200] * LIMIT + [503] * (CROWD - LIMIT):
        raise Failure(f"{sum(status == 200 for _, status in crowd)} of {CROWD} subscribers are served")
    for path in ("livez", "readyz", "metrics"):
        get(f"http://{address(VICTIM)}/{path}")
    rules = [warning["rule"] for warning in cluster.get("status", at=VICTIM)["warnings"]]
    if rules != ["too-many-subscribers"] or cluster.members[VICTIM].log.read_text().count("subscriber-refused") != 1:
        raise Failure(f"the refusals are not logged once, or the warnings are {rules}")

    command = [cluster.programs.muster, "events", "--follow", "--json", *cluster.remote(address(VICTIM), address(SPARE))]
    late = CommandLine("a late subscriber", "plain", cluster.spawn("events-late", command).log)
    eventually("the next address", lambda: None if late.latest.agent == SPARE and len(late.latest.members) == len(AGENTS) else "none")
    for connection, _ in crowd:
        connection.close()
    eventually("a free place", lambda: None if subscribe(cluster)[1] == 200 else "there is none")
    print(f"ok    crowd: {LIMIT} subscribers are served, and probes are answered beside them", flush=True)
