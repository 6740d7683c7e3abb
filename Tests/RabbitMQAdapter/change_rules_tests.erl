-module(change_rules_tests).

-include_lib("eunit/include/eunit.hrl").

responses_test_() ->
    recorded:for_versions(fun(Recorded) ->
        ?assertEqual([#{}, #{}], [change_rules:verdict(Recorded(Label)) || Label <- [removal, transfer]]),
        ?assertEqual(#{refused => <<"{error,node_not_running}">>}, change_rules:verdict(Recorded(refusal))),
        ?assertEqual(#{}, change_rules:verdict({'EXIT', {{erpc, timeout}, []}}))
    end).

a_member_takes_over_only_from_its_own_leader_test_() ->
    recorded:for_versions(fun(Recorded) ->
        [First, Second, Third] = [{'%2F_orders', N} || N <- recorded:nodes()],
        ?assertMatch({_, none}, change_rules:dissent(Recorded(following), Second, First)),
        ?assertMatch({"its replica there follows another leader", First}, change_rules:dissent(Recorded(following), Second, Third)),
        ?assertMatch({"its replica there is not responding", Second}, change_rules:dissent(none, Second, First))
    end).

members_change_only_as_checked_test() ->
    Step = fun(What, Checked, Now, IsFull) ->
        change_rules:next_step(What, {q, c}, [{q, N} || N <- Checked], [{q, N} || N <- Now], IsFull)
    end,
    ?assertEqual(add, Step(<<"add">>, [a, b], [b, a], false)),
    ?assertEqual(drop, Step(<<"drop">>, [a, b, c], [a, b, c], false)),
    ?assertEqual({answer, #{}}, Step(<<"add">>, [a, b], [a, b, c], true)),
    ?assertEqual({answer, #{}}, Step(<<"drop">>, [a, b, c], [a, b], false)),
    ?assertEqual({answer, #{refused => <<"the disk there is full">>}}, Step(<<"add">>, [a, b], [a, b], true)),
    ?assertEqual({answer, #{refused => <<"its members have changed">>}}, Step(<<"drop">>, [a, b, c], [a, c], false)).

a_target_has_to_reach_all_members_that_this_node_reaches_test() ->
    Objection = fun(ByNode, ByTarget, IsDrained) -> element(1, change_rules:objection(a, c, ByNode, ByTarget, IsDrained)) end,
    ?assertEqual("", Objection([a, c], [a], false)),
    ?assertEqual(<<"c is not responding to a">>, Objection([a, b], none, false)),
    ?assertEqual(<<"b is not responding to c">>, Objection([a, b, c], [a], false)),
    ?assertEqual(<<"c is in maintenance mode">>, Objection([a, b, c], [a, b], true)).
