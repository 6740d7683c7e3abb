"""Brokers without replicas for the driver `watch`. As a program, it is one of them: mock_broker.py SOCKET"""
import http.client
import json
import socket
import sys
import time
from pathlib import Path
from typing import IO


def request(path: str, method: str, route: str, body: str | None = None) -> IO[bytes]:
    """Asks the agent at a socket."""
    agent = http.client.HTTPConnection("localhost")
    agent.sock = socket.socket(socket.AF_UNIX)
    agent.sock.connect(path)
    agent.request(method, route, body, {"content-type": "application/json"})
    return agent.getresponse()


def serve(path: str) -> None:
    """Holds the stream of steps open, and reports at each of its lines."""
    stream = request(path, "GET", "/v1/broker/desired")
    hello = json.loads(stream.readline())
    envelope = {key: hello[key] for key in ("cluster", "node", "incarnation", "session")}
    for sequence, _ in enumerate(stream, 1):
        request(path, "POST", "/v1/broker/actual", json.dumps(envelope | {"sequence": sequence, "full": True, "replicas": []})).read()


if __name__ == "__main__":
    while not Path(sys.argv[1]).exists():
        time.sleep(0.2)
    serve(sys.argv[1])
