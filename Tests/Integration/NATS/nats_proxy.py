"""A proxy for a NATS server's routes, which can hold back the traffic of some of them."""
import re
import socket
import threading
import time
from contextlib import suppress


class RouteProxy:
    def __init__(self, target: int) -> None:
        self.target = target
        self.held: list[bytes] = []
        """A route sends nothing while its servers' first INFO lines together contain all of these. Later ones name other servers."""
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.port = self.listener.getsockname()[1]
        threading.Thread(target=self.accept, daemon=True).start()

    def close(self) -> None:
        self.held = []
        self.listener.shutdown(socket.SHUT_RDWR)
        self.listener.close()

    def accept(self) -> None:
        with suppress(OSError):
            while True:
                threading.Thread(target=self.serve, args=self.listener.accept()[:1], daemon=True).start()

    def serve(self, client: socket.socket) -> None:
        greetings: list[bytes] = []
        with client, suppress(OSError), socket.create_connection(("127.0.0.1", self.target)) as server:
            threading.Thread(target=self.forward, args=(client, server, greetings), daemon=True).start()
            self.forward(server, client, greetings)

    def forward(self, source: socket.socket, sink: socket.socket, greetings: list[bytes]) -> None:
        start: bytes | None = b""
        with suppress(OSError):
            while data := source.recv(1 << 16):
                if start is not None and (info := re.search(rb"INFO .*\n", start := start + data)):
                    greetings.append(info[0])
                    start = None
                while (held := self.held) and all(text in b"".join(greetings) for text in held):
                    time.sleep(0.05)
                sink.sendall(data)
            sink.shutdown(socket.SHUT_WR)
