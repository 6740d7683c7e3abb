"""Follows an agent's routes, as a program does that sends clients to leaders."""
import contextlib
import http.client
import json
import socket
from typing import Any
from urllib.parse import unquote

from cluster import Cluster
from history import Subscription


class Subscriber:
    def __init__(self, cluster: Cluster, node: str) -> None:
        self.cluster = cluster
        self.node = node
        self.is_stopped = False
        self.connection: socket.socket | None = None

    def follow(self) -> None:
        """Adds a subscription to the history, and returns when it ends."""
        cluster = self.cluster
        subscription = Subscription(self.node, cluster.now())
        with contextlib.suppress(OSError, http.client.HTTPException), socket.socket(socket.AF_UNIX) as connection:
            connection.connect(cluster.agents.path(self.node))
            self.connection = connection
            if self.is_stopped:
                return
            connection.sendall(b"GET /v1/events?include=partitions HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n")
            with http.client.HTTPResponse(connection) as response:
                response.begin()
                while response.status == 200 and (line := response.readline()).endswith(b"}\n"):
                    self.note(json.loads(line), subscription)
        subscription.end = cluster.now()
        if subscription.leaders:
            cluster.history.subscriptions.append(subscription)

    def note(self, line: dict[str, Any], subscription: Subscription) -> None:
        nodes = {title: node for node, title in self.cluster.agents.titles.items()}
        for route in line.get("partitions", []) + line.get("removed", []):
            # Only Kafka's groups have the number in their names.
            topic = unquote(route["topic"].replace("%", "%25").replace("~", "%")).lstrip("/")
            for name in {topic, f"{topic}/{route['index']}"} & self.cluster.history.messages.keys():
                leader = nodes.get(route.get("leader"), route.get("leader"))
                changes = subscription.leaders.setdefault(name, [])
                if not changes or changes[-1][1] != leader:
                    changes.append((self.cluster.now(), leader))

    def stop(self) -> None:
        self.is_stopped = True
        if self.connection:
            with contextlib.suppress(OSError):
                self.connection.shutdown(socket.SHUT_RDWR)
