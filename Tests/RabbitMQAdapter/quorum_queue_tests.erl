-module(quorum_queue_tests).

-include_lib("eunit/include/eunit.hrl").

-define(N1, n1@localhost).
-define(N2, n2@localhost).
-define(N3, n3@localhost).

%% What a poll makes of the queue `orders`, from the recorded status with a label, or from no answer.
poll(Recorded, Label, Keys) -> poll(Recorded, Label, Keys, #{}).

poll(Recorded, Label, Keys, Before) ->
    #{name := Name, pid := Server} = Q = Recorded({record, orders}),
    Survey = recorded:survey(Keys),
    #{groups := #{Name := Known}} = inventory:take(Survey, [Q], maps:get(stopped, Keys, #{}), #{groups => #{Name => Before}}),
    Status = case Label of none -> none; _ -> Recorded(Label) end,
    quorum_queue:assess(Survey, Known, #{server => Server}, Status, recorded:nodes()).

lags(#{latest := #{leader := Leader, members := Members}}) -> {Leader, [maps:get(N, Members, absent) || N <- recorded:nodes()]}.

%% The processes of all nodes, if the replica has stopped on some.
without(Nodes) -> [{N, [rabbit | ['%2F_orders' || not lists:member(N, Nodes)]]} || N <- recorded:nodes()].

whole_queue_test_() ->
    recorded:for_versions(fun(Recorded) ->
        #{latest := #{bytes := Bytes} = Group} = Seen = poll(Recorded, whole, #{}),
        ?assertEqual({?N1, [0, 0, 0]}, lags(Seen)),
        ?assertMatch(#{key := [<<"/">>, <<"orders">>], wants := 3}, Group),
        ?assertMatch(#{whole := true, awaited := []}, Seen),
        ?assert(Bytes >= 10000 andalso Bytes < 11000)
    end).

lagging_follower_test_() ->
    recorded:for_versions(fun(Recorded) ->
        Seen = poll(Recorded, lagging, #{}),
        ?assertMatch({?N1, [0, 0, Lag]} when Lag >= 10, lags(Seen)),
        ?assertMatch(#{whole := false, awaited := [?N3]}, Seen)
    end).

data_in_flight_is_lag_only_in_the_next_poll_test_() ->
    recorded:for_versions(fun(Recorded) ->
        First = poll(Recorded, lagging, #{fresh => false}, poll(Recorded, grown, #{})),
        ?assertEqual({?N1, [0, 0, 0]}, lags(First)),
        ?assertMatch({?N1, [0, 0, Lag]} when Lag >= 10, lags(poll(Recorded, lagging, #{fresh => false}, First)))
    end).

idle_follower_that_hangs_or_has_stopped_test_() ->
    recorded:for_versions(fun(Recorded) ->
        ?assertEqual({?N1, [0, 1, 0]}, lags(poll(Recorded, whole, #{hung => #{{?N2, ra_log_wal} => true}}))),
        ?assertEqual({?N1, [0, null, 0]}, lags(poll(Recorded, whole, #{processes => without([?N2])})))
    end).

leader_without_a_majority_is_none_test_() ->
    recorded:for_versions(fun(Recorded) ->
        ?assertEqual({null, [null, null, null]}, lags(poll(Recorded, whole, #{processes => without([?N2, ?N3])})))
    end).

follower_names_the_leader_for_the_next_attempt_test_() ->
    recorded:for_versions(fun(Recorded) ->
        ?assertMatch(#{server := {'%2F_orders', ?N1}, facts := #{leader := null}, awaited := [_, _, _]}, poll(Recorded, follower, #{}))
    end).

silent_leader_counts_only_while_its_node_is_late_test_() ->
    recorded:for_versions(fun(Recorded) ->
        Before = poll(Recorded, whole, #{node => ?N2}),
        Poll = fun(Keys) -> poll(Recorded, none, Keys#{node => ?N2}, Before) end,
        ?assertEqual({null, [null, null, null]}, lags(Poll(#{}))),
        ?assertEqual({?N1, [0, 0, 0]}, lags(Poll(#{late => [?N1]}))),
        ?assertMatch(#{whole := false}, Poll(#{late => [?N1]})),
        ?assertEqual({?N1, [0, 0, null]}, lags(Poll(#{late => [?N1], processes => without([?N3])}))),
        ?assertEqual({null, [null, null, null]}, lags(Poll(#{late => [?N1], hung => #{{?N1, '%2F_orders'} => true}})))
    end).

late_leader_that_never_answered_has_lagging_followers_test_() ->
    recorded:for_versions(fun(Recorded) ->
        ?assertEqual({?N1, [0, 1, 1]}, lags(poll(Recorded, none, #{node => ?N2, late => [?N1]})))
    end).

crashed_replica_fails_unless_its_node_may_be_drained_test_() ->
    recorded:for_versions(fun(Recorded) ->
        Failed = fun(Keys) ->
            maps:get(failed, maps:get(latest, poll(Recorded, whole, Keys#{node => ?N3, processes => without([?N3])})), [])
        end,
        ?assertEqual([[?N3], [], []], lists:map(Failed, [#{}, #{up => [?N1, ?N2]}, #{knows_drained => false}]))
    end).

files_are_a_leftover_only_after_the_removal_test_() ->
    recorded:for_versions(fun(Recorded) ->
        Keys = #{node => ?N3, processes => without([?N3]), stopped => #{'%2F_orders' => true}},
        ?assertMatch(#{latest := #{leftover := true}}, poll(Recorded, removed, Keys)),
        ?assertNotMatch(#{latest := #{leftover := _}}, poll(Recorded, whole, Keys))
    end).

running_replica_is_a_leftover_unless_it_may_be_joining_test_() ->
    recorded:for_versions(fun(Recorded) ->
        IsLeftover = fun(Polls) ->
            Next = fun({Label, Time}, Before) -> poll(Recorded, Label, #{node => ?N3, time => Time}, Before) end,
            is_map_key(leftover, maps:get(latest, lists:foldl(Next, #{}, Polls)))
        end,
        ?assert(IsLeftover([{removed, 0}, {removed, 5000}, {removed, 10000}])),
        ?assertNot(IsLeftover([{removed, 0}, {removed, 9999}])),
        ?assertNot(IsLeftover([{removed, 0}, {whole, 5000}, {removed, 10000}])),
        ?assertNot(IsLeftover([{removed, 0}, {none, 10000}]))
    end).

written_bytes_test_() ->
    recorded:for_versions(fun(Recorded) ->
        #{latest := #{written := 0}} = Before = poll(Recorded, whole, #{}),
        #{latest := #{written := Written}} = poll(Recorded, grown, #{}, Before),
        ?assert(Written >= 10000 andalso Written < 14000)
    end).

whole_queue_rests_until_a_replica_falls_behind_test_() ->
    recorded:for_versions(fun(Recorded) ->
        #{name := Name} = Recorded({record, orders}),
        #{index := Index} = Seen = poll(Recorded, whole, #{}),
        Indexes = fun(All) -> maps:from_list([{N, #{'%2F_orders' => Index + More}} || {N, More} <- lists:zip(recorded:nodes(), All)]) end,
        Turns = fun(Keys) ->
            Regular = maps:merge(#{fresh => false, written => Indexes([5, 5, 5]), previous => Indexes([5, 5, 0])}, Keys),
            length([Turn || Turn <- lists:seq(1, 16), inventory:is_outdated(recorded:survey(Regular#{turn => Turn}), Name, Seen)])
        end,
        ?assertEqual([1, 16, 16, 16], lists:map(Turns, [#{}, #{written => Indexes([5, 5, 0])}, #{time => 60000}, #{fresh => true}]))
    end).

position_rises_with_entries_and_snapshot_chunks_test_() ->
    recorded:for_versions(fun(Recorded) ->
        #{span := {First, Last}, facts := #{bytes := Bytes}} = Seen = poll(Recorded, lagging, #{node => ?N3}),
        Keys = fun(Index, Size) -> position:keys(recorded:survey(#{node => ?N3}), Seen, {Index, 0, [folder]}, #{folder => Size}) end,
        ?assertEqual([false, false, true], [position:is_behind(N, Seen) || N <- recorded:nodes()]),
        ?assert(maps:get(position, Keys(First, 0)) < maps:get(position, Keys(First, 16384))),
        ?assert(maps:get(position, Keys(First, 1 bsl 30)) < maps:get(position, Keys(First + 1, 0))),
        ?assert(maps:get(position, Keys((1 bsl 40) - 1, 1 bsl 40)) < 1 bsl 53),
        ?assertEqual([0, Bytes], [maps:get(stored, Keys(Index, 0)) || Index <- [First - 1, Last]]),
        ?assertEqual(#{}, Keys(First, none))
    end).

with_learners(Test) -> recorded:for_versions(["4.2", "4.3"], Test).

learners_are_listed_for_agents_that_know_them_test_() ->
    with_learners(fun(Recorded) ->
        Keys = #{takes_learners => true, has_learners => true},
        Voting = fun(#{latest := Group}) -> maps:with([votes, learners], Group) end,
        Seen = poll(Recorded, held, Keys#{node => ?N2}),
        ?assertEqual({?N1, [0, 0, 1]}, lags(Seen)),
        ?assertEqual(#{votes => 'after-copy', learners => [?N3]}, Voting(Seen)),
        [?assertEqual(Voting(Seen), Voting(poll(Recorded, none, Keys#{node => ?N2, late => Late}, Seen))) || Late <- [[], [?N1]]],
        ?assertEqual(#{votes => 'after-copy'}, Voting(poll(Recorded, whole, Keys, Seen))),
        ?assertEqual(#{}, Voting(poll(Recorded, whole, Keys#{has_learners := false}))),
        ?assertEqual(#{}, Voting(poll(Recorded, held, Keys#{takes_learners := false})))
    end).

learner_is_no_part_of_a_majority_test_() ->
    with_learners(fun(Recorded) ->
        ?assertEqual({?N1, [0, 0, null]}, lags(poll(Recorded, learner, #{processes => without([?N3])}))),
        ?assertMatch({null, _}, lags(poll(Recorded, held, #{processes => without([?N2])})))
    end).

only_a_held_learner_that_has_caught_up_is_released_test_() ->
    with_learners(fun(Recorded) ->
        Server = {'%2F_orders', ?N3},
        CaughtUp = fun(Status, Keys) ->
            maps:get(caught_up, poll(fun(status) -> Status; (Label) -> Recorded(Label) end, status, Keys))
        end,
        ?assertEqual([Server], CaughtUp(Recorded(held), #{})),
        ?assertEqual([], CaughtUp(replaced(match_index, 1, Recorded(held)), #{})),
        ?assertEqual([], CaughtUp(replaced(target, 1, Recorded(held)), #{})),
        ?assertEqual([], CaughtUp(Recorded(held), #{processes => without([?N3])})),
        ?assertEqual([], CaughtUp(Recorded(held), #{hung => #{{?N3, ra_log_wal} => true}}))
    end).

%% A term in whose maps a key has another value.
replaced(Key, New, #{} = Map) -> maps:map(fun(Its, _) when Its =:= Key -> New; (_, Value) -> replaced(Key, New, Value) end, Map);
replaced(Key, New, [Head | Tail]) -> [replaced(Key, New, Head) | replaced(Key, New, Tail)];
replaced(Key, New, Tuple) when is_tuple(Tuple) -> list_to_tuple(replaced(Key, New, tuple_to_list(Tuple)));
replaced(_, _, Term) -> Term.

promotion_changes_neither_a_voter_nor_a_removed_member_test_() ->
    with_learners(fun(Recorded) ->
        Step = fun(Label, What) -> quorum_queue:retargeting(Recorded(Label), {'%2F_orders', ?N3}, What) end,
        ?assertMatch({join, #{membership := promotable, uid := <<"absent">>, target := 1 bsl 58}}, Step(learner, hold)),
        {join, Released} = Step(held, release),
        ?assertEqual([id, membership, uid], lists:sort(maps:keys(Released))),
        ?assertEqual([done, done], [Step(held, hold), Step(learner, release)]),
        [?assertEqual([done, unknown], [Step(whole, What), Step(removed, What)]) || What <- [hold, release]],
        ?assertEqual({follows, {'%2F_orders', ?N1}}, Step(follower, hold))
    end).
