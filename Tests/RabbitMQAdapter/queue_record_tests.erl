-module(queue_record_tests).

-include_lib("eunit/include/eunit.hrl").

kinds_test_() ->
    recorded:for_versions(fun(Recorded) ->
        ?assertEqual([{true, unknown, true}, {false, stream, true}, {false, 'classic queue', true}, {false, 'classic queue', false}],
            [{queue_record:is_quorum_queue(Q), queue_record:kind(Q), queue_record:is_lasting(Q)}
                || Name <- [orders, journal, postbox, replies], Q <- [Recorded({record, Name})]]),
        ?assertEqual(recorded:nodes(), lists:sort(queue_record:recorded_nodes(Recorded({record, orders}))))
    end).

the_largest_size_counts_test_() ->
    recorded:for_versions(fun(Recorded) ->
        Orders = Recorded({record, orders}),
        WithPolicy = fun(Size) -> queue_record:wants(Orders#{policy := [{definition, [{<<"target-group-size">>, Size}]}]}, {3, 0}) end,
        ?assertEqual(5, queue_record:wants(Recorded({record, sized}), {3, 0})),
        ?assertEqual([1, 4], [queue_record:wants(Orders, Sizes) || Sizes <- [{1, 0}, {3, 4}]]),
        ?assertEqual([3, 5, 5, 3, 64], lists:map(WithPolicy, [2, 5, <<"5">>, <<"many">>, 1000]))
    end).
