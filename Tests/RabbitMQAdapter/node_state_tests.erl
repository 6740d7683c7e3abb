-module(node_state_tests).

-include_lib("eunit/include/eunit.hrl").

keys(Survey, Alarms, Memory) ->
    Known = #{settings => #{}, disk => #{}, quorums => #{}, split_off => [], split_known_until => 1 bsl 40, zone_tags => [],
        hangs => #{hung => #{}}},
    node_state:keys(recorded:survey(Survey), Alarms, [], "own-rack", maps:merge(Known, Memory)).

only_the_own_alarms_count_test_() ->
    recorded:for_versions(fun(Recorded) ->
        ?assertEqual([[], [disk], []], [maps:get(alarms, keys(#{node => N}, Recorded(alarms), #{})) || N <- recorded:nodes()])
    end).

a_hung_process_is_an_alarm_test() ->
    ?assertMatch(#{alarms := [<<"hung WAL writer of the quorum queues">>]}, keys(#{}, [], #{hangs => #{hung => #{ra_log_wal => wal}}})).

missing_alarms_are_unseen_test() ->
    Keys = keys(#{}, none, #{}),
    ?assertMatch({error, [_]}, {maps:find(alarms, Keys), maps:get(unseen, Keys)}).

free_space_expires_test_() ->
    recorded:for_versions(fun(Recorded) ->
        [#{capacity := Capacity, free := Free} = Space] = node_state:space(Recorded(df)),
        ?assert(0 < Free andalso Free < Capacity),
        Memory = #{disk => #{space => Space, measured => 0}, settings => #{limit => 50}},
        ?assertEqual([{ok, Space#{reserve => 50}}, error], [maps:find(room, keys(#{time => Time}, [], Memory)) || Time <- [9999, 10000]]),
        ?assertEqual([], node_state:space("sh: 1: exec: df: not found"))
    end).

settings_expire_one_by_one_test() ->
    Merge = fun(Time, Kept, Answers) -> node_state:merge_settings(recorded:survey(#{time => Time}), Kept, Answers) end,
    Kept = Merge(30000, Merge(0, #{}, #{cluster => a, limit => 1}), #{limit => 2}),
    ?assertEqual([#{cluster => a, limit => 2}, #{limit => 2}], [maps:remove(times, Merge(Time, Kept, #{})) || Time <- [59999, 60000]]).

a_split_is_unseen_without_an_answer_test() ->
    Known = node_state:merge_split(recorded:survey(#{}), [], #{}),
    IsUnseen = fun(Survey) -> is_map_key(unseen, keys(Survey, [], node_state:merge_split(recorded:survey(Survey), none, Known))) end,
    ?assertEqual([false, true, true], lists:map(IsUnseen, [#{fresh => false, time => 29999}, #{fresh => false, time => 30000}, #{}])).

the_largest_side_stays_test() ->
    ?assertEqual([[c], [], none], lists:map(fun node_state:outside_largest/1, [[[a, b], [b, a], [c]], [[a, b]], []])).

a_zone_comes_before_the_own_rack_test() ->
    Rack = fun(Tags) -> maps:get(rack, keys(#{}, [], #{settings => #{node_tags => Tags, zone_tag => <<"az">>}})) end,
    ?assertEqual([<<"west">>, <<"own-rack">>], [Rack([{<<"az">>, <<"west">>}]), Rack([])]),
    [?assertMatch(<<_:32/binary>>, Rack([{<<"az">>, Odd}])) || Odd <- [<<"a\nb">>, <<255>>, binary:copy(<<"x">>, 256)]].
