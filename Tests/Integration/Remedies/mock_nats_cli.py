"""A mock of the `nats` commands that Muster recommends, for hosts without that tool. It sends their requests to a real server."""
import json
import os
import sys

from nats_client import Message, Server


def meta_peers(server: Server) -> list[Message]:
    """The followers, as the meta group's leader lists them."""
    peers: list[Message] = server.ask("$SYS.REQ.SERVER.PING.JSZ", {"leader_only": True})["data"]["meta_cluster"].get("replicas", [])
    return peers


def run(server: Server, words: list[str]) -> Message:
    match words:
        case ["request", subject, body]:
            try:
                return server.ask(subject, json.loads(body))
            except TimeoutError:
                # `nats request` exits with 0 if no response comes.
                return {}
        case ["server", "cluster", "peer-remove", name, "--force"]:
            for peer in meta_peers(server):
                if name in (peer["name"], peer["peer"]):
                    return server.ask("$JS.API.SERVER.REMOVE", {"peer_id": peer["peer"]})
            return {"error": f"the meta group has no follower {name}"}
    return {"error": "the mock does not know this command"}


if __name__ == "__main__":
    with Server(os.environ["NATS_URL"]) as connection:
        answer = run(connection, sys.argv[1:])
    print(json.dumps(answer))
    sys.exit("error" in answer)
