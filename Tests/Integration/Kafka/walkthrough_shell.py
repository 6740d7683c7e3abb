#!/usr/bin/python3 -BS
"""A replacement for ssh and sshd between the hosts of check-walkthrough, over Unix sockets.

usage: ssh [USER@]HOST COMMAND...       runs the command on that host, with this process's standard streams
       ssh --serve HOST
"""
import socket
import socketserver
import subprocess
import sys


def socket_path(host: str) -> str:
    return f"/run/{host}.ssh"


class Session(socketserver.BaseRequestHandler):
    def handle(self) -> None:
        command, (stdin, stdout, stderr), _, _ = socket.recv_fds(self.request, 65536, 3)
        status = subprocess.call(["bash", "-o", "pipefail", "-c", command], stdin=stdin, stdout=stdout, stderr=stderr)
        self.request.sendall(bytes([status % 256]))


def main(target: str, *words: str) -> int:
    if target == "--serve":
        class Server(socketserver.ForkingMixIn, socketserver.UnixStreamServer):
            """Forks, so that a client's streams are closed when its session ends."""

        Server(socket_path(words[0]), Session).serve_forever()
    with socket.socket(socket.AF_UNIX) as connection:
        connection.connect(socket_path(target.rpartition("@")[2]))
        socket.send_fds(connection, [" ".join(words).encode()], [0, 1, 2])
        return (connection.recv(1) or b"\xff")[0]


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
