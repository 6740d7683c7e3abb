"""Tests of rabbitmq_followers.py: with more than 100 queues, the adapter refreshes all sizes in one poll, at most every 40 s."""
import time
from collections.abc import Callable
from typing import Any

from children import wait_until
from rabbitmq import RabbitMQ
from rabbitmq_changes import expect


def check(broker: RabbitMQ, ask: Callable[[dict[str, object]], dict[str, Any]]) -> None:
    channel, names = broker.connect("/"), [f"many-{number}" for number in range(101)]
    channel.confirm_delivery()
    for name in names:
        channel.queue_declare(name, durable=True, arguments={"x-queue-type": "quorum", "x-quorum-initial-group-size": 1})

    def sizes(**request: object) -> tuple[int, ...]:
        groups = ask({"do": "look", "contract": 9} | request)["groups"]
        return tuple(group.get("bytes") for group in groups if group["key"][1] in names[:8])

    wait_until("the sizes of new queues", lambda: sizes() == (0,) * 8, 60)
    seen = {sizes()}
    for _ in range(48):
        for name in names[:8]:
            channel.basic_publish("", name, b"x")
        seen.add(sizes())
    expect(f"whether 48 quick polls show new sizes at most once, in {seen}", len(seen) <= 2, True)
    for _ in range(16):
        sizes()
    time.sleep(40)
    version = tuple(map(int, broker.tool("rabbitmqctl", "n1", "version").split(".")[:2]))
    each = 3 if version >= (4, 3) else 1        # 4.3 counts a message's properties, too
    expect("the sizes 40 s later", [sizes() for _ in range(16)][-1], (48 * each,) * 8)
    channel.basic_publish("", names[0], b"x")
    expect("the sizes in a fresh poll", sorted(sizes(fresh=True)), [48 * each] * 7 + [49 * each])
    for name in names:
        channel.queue_delete(name)
    expect("the sizes of deleted queues", sizes(), ())
    channel.connection.close()
    print("the sizes of many queues are refreshed together", flush=True)
