-module(watched_group_tests).

-include_lib("eunit/include/eunit.hrl").

-define(N1, n1@localhost).
-define(N2, n2@localhost).
-define(N3, n3@localhost).

lags(#{facts := #{leader := Leader, members := Members}}) -> {Leader, [maps:get(N, Members, absent) || N <- recorded:nodes()]}.

%% The stream `journal`, with members on some nodes. Those on the `silent` ones do not answer.
stream(Recorded, Nodes, Keys, Before) ->
    Q = maps:merge(Recorded({record, journal}), maps:with([arguments], Keys)),
    Answers = [{N, stream, case lists:member(N, maps:get(silent_members, Keys, [])) of true -> error; false -> {ok, Answer} end}
        || {N, Answer} <- Recorded(stream), lists:member(N, Nodes)],
    watched_group:assess_queue(recorded:survey(Keys), Answers, Before#{now => {Q, recorded:nodes()}}, #{}).

wants(#{facts := Facts}) -> maps:get(wants, Facts, none).

stream_test_() ->
    recorded:for_versions(fun(Recorded) ->
        Whole = stream(Recorded, recorded:nodes(), #{}, #{}),
        Lags = fun(Keys) -> lags(stream(Recorded, recorded:nodes(), Keys, Whole)) end,
        ?assertEqual({?N1, [0, 0, 0]}, lags(Whole)),
        ?assertEqual({?N1, [0, 0, null]}, Lags(#{silent_members => [?N3]})),
        ?assertEqual({null, [null, null, null]}, Lags(#{silent_members => [?N1]})),
        ?assertEqual({?N1, [0, 0, 0]}, Lags(#{silent_members => [?N1], late => [?N1]}))
    end).

counters_of_a_killed_member_do_not_hide_its_successor_test_() ->
    recorded:for_versions(fun(Recorded) ->
        [{_, {writer, Writer}}, {_, {replica, Replica}} | _] = Recorded(stream),
        Later = fun(Counters) -> maps:merge(Counters, maps:map(fun(_, Value) -> Value + 1 end, maps:with([epoch, offset], Counters))) end,
        ?assertEqual({replica, Later(Replica)}, watched_group:latest_role(Writer, Later(Replica))),
        ?assertEqual({writer, Later(Writer)}, watched_group:latest_role(Later(Writer), Replica)),
        [?assertEqual({writer, Writer}, watched_group:latest_role(Writer, Missing)) || Missing <- [undefined, none]]
    end).

stream_with_two_members_wants_a_third_unless_its_size_is_declared_test_() ->
    recorded:for_versions(fun(Recorded) ->
        ?assertEqual(3, wants(stream(Recorded, [?N1, ?N2], #{}, #{}))),
        ?assertEqual(2, wants(stream(Recorded, [?N1, ?N2], #{arguments => [{<<"x-initial-cluster-size">>, long, 2}]}, #{}))),
        ?assertEqual(none, wants(stream(Recorded, recorded:nodes(), #{}, #{})))
    end).

stream_with_one_member_wants_three_without_an_earlier_poll_test_() ->
    recorded:for_versions(fun(Recorded) ->
        ?assertEqual(3, wants(stream(Recorded, [?N1], #{}, #{}))),
        ?assertEqual(1, wants(stream(Recorded, [?N1], #{arguments => [{<<"x-initial-cluster-size">>, long, 1}]}, #{})))
    end).

coordinator(Recorded, Silent, Keys, Before) ->
    Answers = [case lists:member(N, Silent) of true -> {N, none, none}; false -> {N, Query, Members} end
        || {N, {Query, Members}} <- Recorded(coordinator)],
    watched_group:assess_quorum(recorded:survey(Keys), <<"stream coordinator">>, Answers, Before, #{}).

quorum_test_() ->
    recorded:for_versions(fun(Recorded) ->
        {#{leader := Leader} = Whole, []} = coordinator(Recorded, [], #{}, #{}),
        [One, Other] = recorded:nodes() -- [Leader],
        ?assertEqual({Leader, [0, 0, 0]}, lags(Whole)),
        ?assertMatch({#{facts := #{leader := Leader, members := #{One := null}}}, []}, coordinator(Recorded, [One], #{}, Whole)),
        ?assertMatch({#{facts := #{leader := null}}, []}, coordinator(Recorded, [One, Other], #{}, Whole)),
        ?assertEqual({#{}, []}, coordinator(Recorded, recorded:nodes(), #{}, #{}))
    end).

busy_member_is_excused_for_one_regular_poll_test_() ->
    recorded:for_versions(fun(Recorded) ->
        {#{leader := Leader} = Whole, []} = coordinator(Recorded, [], #{}, #{}),
        Busy = hd(recorded:nodes() -- [Leader]),
        {First, Late} = coordinator(Recorded, [Busy], #{fresh => false}, Whole),
        ?assertEqual({{Leader, [0, 0, 0]}, [Busy]}, {lags(First), Late}),
        ?assertMatch({#{facts := #{members := #{Busy := null}}}, []}, coordinator(Recorded, [Busy], #{fresh => false}, First))
    end).

classic_queue_test_() ->
    recorded:for_versions(fun(Recorded) ->
        Before = #{now => {Recorded({record, postbox}), recorded:nodes()}},
        Lags = fun(Answer, Keys) -> lags(watched_group:assess_queue(recorded:survey(Keys), [{?N1, writer, Answer}], Before, #{})) end,
        ?assertEqual({?N1, [0, absent, absent]}, Lags({ok, true}, #{})),
        ?assertEqual({null, [null, absent, absent]}, Lags({ok, false}, #{})),
        ?assertEqual({?N1, [0, absent, absent]}, Lags(error, #{late => [?N1]}))
    end).
