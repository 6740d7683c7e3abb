"""Tests of rabbitmq_followers.py: replicas and nodes that are not what they seem."""
import subprocess
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from foreign_brokers import Failure
from children import wait_until
from rabbitmq import RabbitMQ
from rabbitmq_changes import expect
from rabbitmq_shell import Evaluate

RA = "'%2F_stray'"


def deletes_removed_replica(broker: RabbitMQ, evaluate: Evaluate, ask: Callable[[dict[str, object]], dict[str, Any]]) -> None:
    """`ask` is the adapter of n3. Its replica hears nothing of its removal, as in a network partition."""
    key = ["/", "stray"]
    channel = broker.connect("/")
    channel.confirm_delivery()
    channel.queue_declare(key[1], durable=True, arguments={"x-queue-type": "quorum", "x-queue-leader-locator": "client-local"})
    channel.basic_publish("", key[1], b"text")

    def group() -> dict[str, Any]:
        return next(each for each in ask({"do": "look", "contract": 9, "fresh": True})["groups"] if each["key"] == key)

    def delete() -> object:
        return ask({"do": "delete-leftovers", "groups": [{"key": key}]})["answers"]

    wait_until("the replica on n3", lambda: group()["members"].get("n3@localhost") == 0, 60)
    expect("the deletion of a member", delete(), [{"refused": "this node is a member"}])
    evaluate("n3", f"ok = sys:suspend({RA})")
    evaluate("n1", f"{{ok, _, _}} = ra:remove_member({{{RA}, node()}}, {{{RA}, n3@localhost}})")
    time.sleep(1)
    evaluate("n3", f"""
        persistent_term:put(stray, ra_env:server_data_dir(quorum_queues, ra_directory:uid_of(quorum_queues, {RA}))),
        exit(whereis({RA}), kill)""")
    wait_until("the removed replica to be a leftover", lambda: group().get("leftover", False), 60)
    evaluate("n3", f"true = is_pid(whereis({RA}))")
    expect("its deletion", delete(), [{}])
    wait_until("the leftover to be gone", lambda: "leftover" not in group(), 60)
    evaluate("n3", f"{{undefined, false}} = {{whereis({RA}), filelib:is_dir(persistent_term:get(stray))}}")
    expect("the messages", channel.queue_delete(key[1]).method.message_count, 1)
    channel.connection.close()
    print("a removed replica that keeps running is a leftover, and is deleted on request", flush=True)


def explains_wrong_names(broker: RabbitMQ) -> None:
    def check(name: str, explanation: str) -> None:
        command = [*broker.adapter("n1")[:2], name, str(broker.cookie)]
        said = subprocess.run(command, env=broker.environment, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=120)
        if said.stdout or not said.stderr.splitlines()[-1].startswith(f"{name}: {explanation}"):
            raise Failure(f"for {name} the adapter prints {said.stdout!r} and {said.stderr!r}")

    node = [broker.escript.with_name("erl"), "-noshell", "+S", "1:1", "-name", "long@127.0.0.1", *broker.flags("n1").split()]
    with subprocess.Popen(
        [*node, "-eval", 'io:put_chars("up\\n"), io:get_line(""), halt().'], env=broker.environment, stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
    ) as process, ThreadPoolExecutor(2) as pool:
        assert process.stdout
        process.stdout.readline()
        list(pool.map(check, ["long@localhost", "n1@nowhere.invalid"], [
            "the node there is named long@127.0.0.1", "the host name nowhere.invalid does not resolve"]))
    print("a short name for a long-named node, and a host that does not resolve, are named as such", flush=True)
