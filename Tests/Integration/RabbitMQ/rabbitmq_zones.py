"""Tests of rabbitmq_followers.py: the adapter reports RabbitMQ's zones as racks.

Versions before 4.4 reject the setting and the policy that name a tag. So these tests store them where 4.4 reads them.
"""
from collections.abc import Callable
from typing import Any

from foreign_brokers import Failure
from rabbitmq_shell import Evaluate

HOST = "host-1"
"""The adapter's MUSTER_RABBITMQ_RACK."""
SET_POLICY = """
Update = fun() -> rabbit_amqqueue:update(rabbit_misc:r(<<"/">>, queue, <<"%s">>), fun(Q) -> amqqueue:set_policy(Q, %s) end) end,
case erlang:function_exported(rabbit_misc, execute_mnesia_transaction, 1) of
    true -> rabbit_misc:execute_mnesia_transaction(Update);
    false -> Update()
end"""


def check(ask: Callable[[dict[str, object]], dict[str, Any]], evaluate: Evaluate, queue: str) -> None:
    """Needs the adapter of n1, among three nodes."""
    def expect(what: str, wanted: str | None) -> None:
        answer = ask({"do": "look", "contract": 9, "fresh": True})
        if answer.get("rackInferred", False) != (wanted != HOST):
            raise Failure(f"with {what}, rackInferred is {answer.get('rackInferred')}")
        if (rack := answer.get("rack")) != wanted:
            raise Failure(f"with {what}, the rack is {rack!r} instead of {wanted!r}")

    def tag(node: str, zone: str) -> None:
        evaluate(node, f'application:set_env(rabbit, node_tags, [{{<<"az">>, {zone}}}, {{<<"dc">>, <<"north">>}}])')

    tag("n1", '<<"a">>')
    tag("n2", '<<"b">>')
    expect("tags that nothing names", HOST)
    evaluate("n1", SET_POLICY % (queue, '[{name, <<"zones">>}, {definition, [{<<"member-placement-tag">>, <<"dc">>}]}]'))
    expect("a policy", "north")
    evaluate("n1", 'application:set_env(rabbit, quorum_queue_member_placement_tag, <<"az">>)')
    expect("a policy and the setting", "a")
    evaluate("n1", SET_POLICY % (queue, "undefined"))
    expect("the setting", "a")

    nodes = ask({"do": "look", "contract": 9, "overview": True})["overview"]["nodes"]
    if (racks := [nodes[name].get("rack") for name in sorted(nodes)]) != ["a", "b", None]:
        raise Failure(f"the overview has the racks {racks}")

    tag("n1", "<<255>>")
    expect("a zone that is not UTF-8", "00594FD4F42BA43FC1CA0427A0576295")
    evaluate("n1", "application:unset_env(rabbit, node_tags)")
    expect("the setting, and no tags", HOST)
    print("the rack is the node's tag that the setting or a policy names, or else the one in the environment", flush=True)
