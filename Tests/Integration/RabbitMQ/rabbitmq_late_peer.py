"""Tests of rabbitmq_followers.py: a node whose responses queue behind a copy raises no false alarm.

It runs the stages of a poll that query other nodes, with mock calls. Each response from n1 is delayed, and its packets keep coming.
"""
import re
import subprocess
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from foreign_brokers import Failure
from rabbitmq_grace import with_hooks

ADAPTER = Path(__file__).parents[3] / "Sources/Adapters/rabbitmq/adapter.escript"
# Takes the place of the module `adapter`.
POLLS = """
-module(adapter).
-export([main/1]).

main([Delay, Leader, Patience]) ->
    put(look, #{<<"patience">> => list_to_integer(Patience)}),
    Members = lists:usort([n4, list_to_atom(Leader)]),
    [put(Key, Value) || {Key, Value} <- [{delay, 0}, {members, Members}]],
    Queue = #{name => {resource, <<"/">>, queue, <<"q">>}, pid => {q, list_to_atom(Leader)}, type_state => #{nodes => [n1, n4]},
        arguments => [], policy => undefined, operator_policy => undefined},
    First = poll(#{answers => [], quorums => #{}, groups => #{q => #{whole => false, now => {Queue, Members, false}}}}),
    timer:sleep(10),
    [put(Key, Value) || {Key, Value} <- [{delay, list_to_integer(Delay)}, {members, [n1, n4]}]],
    poll(poll(poll(First))).

poll(#{answers := Earlier, quorums := Before, groups := #{q := Known}} = Memory) ->
    #{answers := Answers, time := Time} = Nodes = survey:take(n4, false, 1, Earlier),
    Survey = survey:with_progress(Nodes#{until => poll_answer:wait_limit(Nodes, get(look), Memory)}, #{replicas => #{}}),
    #{q := #{facts := #{leader := Leader, members := Members}}} = Groups = leaders:poll(Survey, #{q => inventory:outdated(Known)}),
    Quorums = watch:quorums(Survey, [<<"Khepri">>], Before),
    #{<<"Khepri">> := #{facts := #{leader := n1, members := #{n1 := 0, n4 := 0}}}} = Quorums,
    io:format(user, "poll ~b leader ~s, lag ~w, late ~w~n",
        [remote:deadline(0) - Time, Leader, maps:get(n1, Members, none), remote:late()]),
    #{answers => Answers, quorums => Quorums, groups => Groups}.
"""
HOOKS = """
test_call(_, erlang, nodes, _, _) -> [n1];
test_call(_, rabbit_feature_flags, is_enabled, _, _) -> true;
test_call(_, application, get_env, [_, _, Default], _) -> Default.

test_request(_, erpc, call, [N, Module, Function, Arguments, _]) -> test_request(N, Module, Function, Arguments);
test_request(N, _, Function, _) ->
    Value = case Function of
        registered -> [rabbit, rabbitmq_metadata, q];
        filter_out_drained_nodes_local_read -> [n1, n4];
        expr -> [];
        node_info -> {ok, deadline(0)};
        local_query -> {ok, {{1, 1}, false}, {rabbitmq_metadata, n1}};
        members -> {ok, [{rabbitmq_metadata, n1}, {rabbitmq_metadata, n4}], {rabbitmq_metadata, n1}};
        get_status -> {status, 0, 0, [0, 0, 0, 0, [{ra_server_state, #{id => {q, N}, leader_id => {q, N}, commit_index => 1,
            cluster => maps:from_list([{{q, Member}, test_peer(Member, N)} || Member <- get(members)]),
            log => #{last_index => 1, last_written_index_term => {1, 1}},
            machine => #{enqueue_message_bytes => 0, checkout_message_bytes => 0}}}]]}
    end,
    Delay = case N of n1 -> get(delay); n4 -> 0 end,
    erpc:send_request(node(), fun() -> timer:sleep(Delay), Value end).

test_peer(n1, n4) -> #{match_index => 0, voter_status => #{membership => promotable}};
test_peer(_, _) -> #{match_index => 1}.
"""


def polls(delay: int, leader: str, patience: int) -> list[tuple[int, str]]:
    """The milliseconds of four polls, and what each has found. After the first, the delay begins and n1 has a replica."""
    with tempfile.TemporaryDirectory() as directory:
        copy = with_hooks(ADAPTER, Path(directory), HOOKS, {"erpc:send_request(": "test_request(", "erpc:call(": "test_call("})
        (copy.parent / "erlang/asks/adapter.erl").write_text(POLLS)
        printed = subprocess.check_output(["escript", copy, str(delay), leader, str(patience)], text=True, timeout=90)
    return [(int(took), text) for took, text in re.findall(r"^poll (\d+) (.*)$", printed, re.MULTILINE)]


def check_case(delay: int, leader: str, patience: int, last: str) -> None:
    found = polls(delay, leader, patience)
    is_overdue = any(took >= patience for took, _ in found)
    if is_overdue or any("null" in text for _, text in found) or found[-1][1] != last:
        raise Failure(f"with responses after {delay} ms and the leader on {leader}, the polls are {found}")


def check() -> None:
    cases = [
        (700, "n1", 6000, "leader n1, lag 0, late []"),
        (900, "n1", 3000, "leader n1, lag 0, late [n1]"),
        (2600, "n1", 3000, "leader n1, lag 0, late [n1]"),
        (2600, "n4", 3000, "leader n4, lag 1, late [n1]")]
    with ThreadPoolExecutor(2) as pool:
        list(pool.map(lambda case: check_case(*case), cases))
    print("a slow node makes no poll overdue, no queue leaderless, and no new replica missing", flush=True)
