"""Tests of rabbitmq_followers.py: one adapter process takes polls, and batches of changes on its second pair of pipes."""
import json
import os
import select
import subprocess
from collections.abc import Callable
from typing import Any

from foreign_brokers import Failure
from children import wait_until
from rabbitmq import RabbitMQ
from rabbitmq_shell import Evaluate

NODES = ["n1@localhost", "n2@localhost", "n3@localhost"]


def expect(what: str, found: object, wanted: object) -> None:
    if found != wanted:
        raise Failure(f"{what}: {found!r} instead of {wanted!r}")


def check(broker: RabbitMQ, evaluate: Evaluate, queues: list[str]) -> None:
    """Needs two queues that have a follower on n3."""
    (its_input, our_output), (our_input, its_output) = os.pipe(), os.pipe()
    command = ["bash", "-c", f'exec "$@" 3<&{its_input} 4>&{its_output}', "bash", *broker.adapter("n1")]
    with open(our_output, "w") as requests, open(our_input) as answers, subprocess.Popen(
        command, env=broker.environment | {"MUSTER_CHANGE_PIPES": "1"}, pass_fds=[its_input, its_output], stdin=subprocess.PIPE,
        stdout=subprocess.PIPE, text=True,
    ) as adapter:
        def read() -> str:
            if not select.select([answers], [], [], 60)[0]:
                raise Failure("the adapter does not respond on its second pair of pipes")
            return answers.readline()

        def ask(line: str) -> dict[str, Any]:
            print(line, file=requests, flush=True)
            return json.loads(read())

        try:
            os.close(its_input)
            os.close(its_output)
            expect("the greeting", read(), "ready\n")
            replace_followers(adapter, ask, evaluate, queues)
        finally:
            adapter.kill()
    print("the process that polls also takes batches of changes, and survives a request that fails", flush=True)


def replace_followers(adapter: subprocess.Popen[str], ask: Callable[[str], dict[str, Any]], evaluate: Evaluate, queues: list[str]) -> None:
    def change(what: str, now: list[str]) -> list[object]:
        changes = [{"key": ["/", name], "now": now, "next": {what: NODES[2]}} for name in queues]
        # The adapter reads a long line in parts.
        return ask(json.dumps({"do": "changes", "changes": changes, "padding": "x" * 70_000}))["answers"]

    def have(nodes: list[str], fresh: bool = True) -> bool:
        assert adapter.stdout
        print(json.dumps({"do": "look", "contract": 9, "fresh": fresh}), file=adapter.stdin, flush=True)
        members = {group["key"][1]: group["members"] for group in json.loads(adapter.stdout.readline())["groups"]}
        return all(members[name] == dict.fromkeys(nodes, 0) for name in queues)

    expect("the answer to invalid JSON", list(ask("{")), ["failed"])
    expect("the drops", change("drop", NODES), [{}, {}])
    wait_until("the drops", lambda: have(NODES[:2]), 60)

    evaluate("n3", "rabbit_disk_monitor:set_disk_free_limit(1 bsl 60)")
    expect("adds to a full disk", change("add", NODES[:2]), [{"refused": "the disk there is full"}] * 2)
    evaluate("n3", "rabbit_disk_monitor:set_disk_free_limit(50000000)")
    expect("outdated adds", change("add", NODES[:1]), [{"refused": "its members have changed"}] * 2)
    expect("the adds", change("add", NODES[:2]), [{}, {}])
    wait_until("the adds", lambda: have(NODES), 60)

    # These replicas stop before they are removed, so their files stay.
    for name in queues:
        evaluate("n3", f"""
            ok = ra:stop_server(quorum_queues, {{'%2F_{name}', node()}}),
            persistent_term:put('{name}', ra_env:server_data_dir(quorum_queues, ra_directory:uid_of(quorum_queues, '%2F_{name}'))),
            true = filelib:is_dir(persistent_term:get('{name}'))""")
    expect("whether stopped replicas are in sync", have(NODES, fresh=False), False)

    # Idle queues that lack a replica are seldom asked. Yet the next poll shows a removal, even if their records do not.
    evaluate("n1", "1 = erlang:trace_pattern({sys, get_status, 2}, true, [call_count])")
    expect("the same in later polls", any(have(NODES, fresh=False) for _ in range(8)), False)
    evaluate("n1", "{call_count, Count} = erlang:trace_info({sys, get_status, 2}, call_count), Count < 8 orelse error({asked, Count})")
    for name in queues:
        evaluate("n1", f"""
            {{ok, _, Leader}} = ra:remove_member({{'%2F_{name}', node()}}, {{'%2F_{name}', n3@localhost}}),
            {{ok, _, _}} = ra:process_command(Leader, rabbit_fifo:make_purge())""")
    expect("whether the next poll shows the removals", have(NODES[:2], fresh=False), True)

    expect("adds beside leftovers", change("add", NODES[:2]), [{}, {}])
    wait_until("the adds beside leftovers", lambda: have(NODES), 60)
    for name in queues:
        evaluate("n3", f"false = filelib:is_dir(persistent_term:get('{name}'))")
