"""Tests of rabbitmq_followers.py: a node whose responses queue behind a copy makes no poll overdue.

It runs the stages of a poll that query other nodes, with mock calls. Each response from n1 is delayed, and its packets keep coming.
"""
import re
import subprocess
import tempfile
from itertools import pairwise
from pathlib import Path

from foreign_brokers import Failure

ADAPTER = Path(__file__).parents[2] / "Sources/Adapters/rabbitmq/adapter.escript"
HOOKS = """
main([Delay]) ->
    put(delay, 0),
    First = test_poll(#{answers => [], quorums => #{}}),
    put(delay, list_to_integer(Delay)),
    test_poll(test_poll(test_poll(First))).

test_poll(#{answers := Earlier, quorums := Before} = Memory) ->
    #{answers := Answers, time := Time} = Nodes = survey(n4, false, 1, Earlier),
    Survey = with_progress(Nodes#{until => wait_limit(Nodes, 7, Memory)}, #{replicas => #{}}),
    #{q := #{facts := #{leader := Leader}}} = groups(Survey, #{q => #{whole => false, now => {q, [n1, n4], {7, false}}}}),
    Quorums = quorums(Survey, [<<"Khepri">>], Before),
    Took = deadline(0) - Time,
    io:format("poll ~b ~s~n", [Took, Leader]),
    #{answers => Answers, quorums => Quorums, took => Took}.

test_call(_, erlang, nodes, _, _) -> [n1];
test_call(_, rabbit_maintenance, _, [Nodes], _) -> Nodes;
test_call(_, application, get_env, [_, _, Default], _) -> Default;
test_call(_, erlang, function_exported, _, _) -> true;
test_call(_, erl_eval, _, _, _) -> {digest, [q]}.

test_request(_, _, Function, Arguments) ->
    {From, Value} = case {Function, Arguments} of
        {call, [N, erlang, registered | _]} -> {N, [rabbit, rabbitmq_metadata, q]};
        {call, [N, erl_eval | _]} -> {N, []};
        {node_info, _} -> {n4, {ok, deadline(0)}};
        {local_query, [{_, N} | _]} -> {N, {ok, {{1, 1}, false}, {rabbitmq_metadata, n1}}};
        {members, [{local, {Ra, N}}, _]} -> {N, {ok, [{Ra, n1}, {Ra, n4}], {Ra, n1}}};
        {get_status, [Id, _]} -> {n1, {status, 0, 0, [0, 0, 0, 0, [{ra_server_state, #{id => Id, leader_id => Id, commit_index => 1,
            cluster => maps:from_keys([Id, {q, n4}], #{match_index => 1}), log => #{last_index => 1, last_written_index_term => {1, 1}},
            machine => #{enqueue_message_bytes => 0, checkout_message_bytes => 0}}}]]}}
    end,
    Delay = case From of n1 -> get(delay); n4 -> 0 end,
    erpc:send_request(node(), fun() -> timer:sleep(Delay), Value end).

test_queue(pid) -> {q, n1};
test_queue(name) -> {resource, <<"/">>, queue, <<"q">>};
test_queue(type_state) -> #{nodes => [n1, n4]};
test_queue(_) -> [].
"""


def polls(delay: int) -> list[tuple[int, str]]:
    """The milliseconds of four polls, and the leader that each has found. The delay begins after the first."""
    text = ADAPTER.read_text().replace("main(", "unused_main(").replace("-mode(compile).", "-mode(compile).\n-export([unused_main/1]).")
    text = text.replace("erpc:send_request(Node,", "test_request(Node,").replace("erpc:call(Node,", "test_call(Node,")
    for field in ["pid", "name", "type_state", "arguments", "policy", "operator_policy"]:
        text = text.replace(f"amqqueue:get_{field}(Q)", f"(begin _ = Q, test_queue({field}) end)")
    with tempfile.TemporaryDirectory() as directory:
        (copy := Path(directory) / "late.escript").write_text(text + HOOKS)
        printed = subprocess.check_output(["escript", copy, str(delay)], text=True, timeout=90)
    return [(int(took), leader) for took, leader in re.findall(r"^poll (\d+) (\w+)$", printed, re.MULTILINE)]


def check() -> None:
    for delay, last_leader in ((700, "n1"), (2600, "null")):
        found = polls(delay)
        if any(took >= max(3000, 2 * before) for (before, _), (took, _) in pairwise(found)) or found[-1][1] != last_leader:
            raise Failure(f"with responses after {delay} ms, the polls' times and leaders are {found}")
    print("a slow node makes no poll overdue, and is heard again", flush=True)
