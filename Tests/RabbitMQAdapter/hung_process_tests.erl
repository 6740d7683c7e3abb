-module(hung_process_tests).

-include_lib("eunit/include/eunit.hrl").

-define(N1, n1@localhost).
-define(ORDERS, '%2F_orders').

replica(Name) -> {replica, {resource, <<"/">>, queue, Name}}.

%% The remedies for the alarms of some hung processes.
remedies(Node, Hung) ->
    Memory = #{settings => #{restarts => true}, split_off => [], hangs => #{hung => Hung}},
    maps:remove('all quorum queues have stopped', advice:remedies(Node, Memory)).

%% The arguments that a command passes to `rabbitmqctl`.
arguments(Command) ->
    Script = <<"rabbitmqctl() { printf '%s\\0' \"$@\"; }; ", Command/binary>>,
    Shell = open_port({spawn_executable, "/bin/sh"}, [{args, ["-c", Script]}, binary, eof]),
    binary:split(output(Shell), <<0>>, [global, trim]).

output(Shell) -> receive {Shell, {data, Part}} -> <<Part/binary, (output(Shell))/binary>>; {Shell, eof} -> <<>> end.

%% Evaluates a command's code on this node, as `rabbitmqctl eval` does. `Calls` stands in for RabbitMQ's functions, and others are real.
run(Command, Calls) ->
    [<<"-n">>, _, <<"eval">>, Code | Rest] = arguments(Command),
    {ok, Tokens, _} = erl_scan:string(binary_to_list(Code)),
    {ok, Expressions} = erl_parse:parse_exprs(Tokens),
    Bindings = [{'_1', <<"/">>}, {'_2', <<"orders">>}],
    Call = fun
        ({timer, sleep}, _) -> timer:sleep(20);
        ({sys, statistics}, [Process, get | _]) -> sys:statistics(Process, get, 100);
        (Name, Arguments) when is_map_key(Name, Calls) -> apply(maps:get(Name, Calls), Arguments);
        ({Module, Function}, Arguments) -> apply(Module, Function, Arguments)
    end,
    Given = case Rest of [<<"--">>, Only] -> [{'_1', Only}]; _ -> Bindings end,
    try erl_eval:exprs(Expressions, Given, none, {value, Call}) of _ -> succeeds catch _:_ -> fails end.

%% A registered process that no longer answers system messages.
hang(Name) -> {ok, Pid} = gen_event:start({local, Name}), erlang:suspend_process(Pid), Pid.

only_replicas_that_their_queue_needs_are_suspects_test_() ->
    recorded:for_versions(fun(Recorded) ->
        IsSuspect = fun(Leader, Lags, Running) ->
            Facts = #{leader => Leader, members => maps:from_list(lists:zip(recorded:nodes(), Lags))},
            Seen = #{now => {Recorded({record, orders}), Running, false}, facts => Facts},
            is_map_key(?ORDERS, hung_process:suspects(?N1, [Seen], []))
        end,
        ?assert(IsSuspect(?N1, [0, 0, 0], recorded:nodes())),
        ?assert(IsSuspect(null, [null, null, null], recorded:nodes())),
        ?assert(IsSuspect(n2@localhost, [5, 0, null], recorded:nodes())),
        ?assertNot(IsSuspect(n2@localhost, [5, 0, 0], recorded:nodes())),
        ?assertNot(IsSuspect(null, [null, null, null], recorded:nodes() -- [?N1]))
    end).

learner_does_not_make_a_follower_needed_test_() ->
    recorded:for_versions(fun(Recorded) ->
        Facts = #{leader => n2@localhost, members => #{?N1 => 1, n2@localhost => 0, n3@localhost => 0, n4@localhost => 9}},
        Seen = #{now => {Recorded({record, orders}), recorded:nodes(), false}, facts => Facts, learners => [n4@localhost]},
        ?assertNot(is_map_key(?ORDERS, hung_process:suspects(?N1, [Seen], [])))
    end).

every_other_kind_has_an_alarm_with_a_remedy_test_() ->
    recorded:for_versions(fun(Recorded) ->
        Suspects = hung_process:suspects(?N1, [], [Recorded({record, journal}), Recorded({record, postbox})]),
        Alarms = [
            <<"hung WAL writer of the metadata">>, <<"hung WAL writer of the quorum queues">>, <<"hung member of the quorum \"Khepri\"">>,
            <<"hung member of the quorum \"stream coordinator\"">>, <<"hung replica of journal">>],
        ?assertEqual(Alarms, [Name || {Name, _, _} <- hung_process:alarms(Suspects)]),
        Pod = 'rabbit@mq-server-0.mq-nodes.messaging-production.svc.eu-west-1.cluster.test',
        [?assertEqual(Alarms, lists:sort(maps:keys(remedies(Node, Suspects)))) || Node <- [?N1, Pod]]
    end).

names_stay_text_test() ->
    Name = <<"-örders $(false) \"'; {1}"/utf8>>,
    [Command] = maps:values(remedies(?N1, #{binary_to_atom(<<"%2F_", Name/binary>>) => replica(Name)})),
    ?assertEqual([<<"--">>, <<"%2F_", Name/binary>>], lists:nthtail(4, arguments(Command))).

no_name_makes_the_agent_reject_the_poll_test() ->
    Long = binary:copy(<<"注"/utf8>>, 85),
    Hung = #{'%2F_a\nb' => replica(<<"a\nb">>), binary_to_atom(Long) => replica(Long)},
    ?assertMatch([{<<"hung replica of a?b">>, _, _}, {Cut, _, _}] when byte_size(Cut) =< 255, hung_process:alarms(Hung)),
    ?assertEqual(#{}, remedies(?N1, Hung)),
    ?assertEqual(16, length(hung_process:alarms(maps:from_list([{Id, replica(Id)} || N <- lists:seq(1, 300), Id <- [<<N/utf8>>]])))).

a_remedy_ends_the_process_and_fails_without_a_successor_test() ->
    [Command] = maps:values(remedies(?N1, #{ra_log_wal => wal})),
    Hung = hang(ra_log_wal),
    ?assertEqual({fails, false}, {run(Command, #{}), is_process_alive(Hung)}).

%% The procedure for a queue without a leader, whose replica on this node is in a state of Ra.
revive(State, Members) ->
    [Command] = [Text || #{'when' := 'no-leader', command := Text} = Procedure <- advice:recovery(?N1, #{settings => #{}, quorums => #{}}),
        not is_map_key(kind, Procedure)],
    Table = ets:new(ra_state, [named_table, public]),
    ets:insert(Table, {?ORDERS, State, voter}),
    Result = run(Command, #{
        {rabbit_misc, r} => fun(_, _, _) -> name end, {rabbit_amqqueue, lookup} => fun(_) -> {ok, queue} end,
        {amqqueue, get_pid} => fun(_) -> {?ORDERS, node()} end, {rabbit_amqqueue, info} => fun(_, _) -> [{members, [node()]}] end,
        {ra, restart_server} => fun(quorum_queues, {Ra, _}) -> gen_event:start({local, Ra}) end,
        {ra, members} => fun(_, _) -> Members end}),
    ets:delete(Table),
    Result.

the_procedure_replaces_only_hung_replicas_and_fails_without_a_leader_test() ->
    Server = {?ORDERS, node()},
    Hung = hang(?ORDERS),
    ?assertEqual({fails, true}, {revive(recover, {ok, [Server], Server}), is_process_alive(Hung)}),
    ?assertEqual({succeeds, false}, {revive(leader, {ok, [Server], Server}), is_process_alive(Hung)}),
    Successor = whereis(?ORDERS),
    ?assertEqual({fails, true}, {revive(follower, {timeout, Server}), is_process_alive(Successor)}),
    gen_event:stop(Successor).

a_stopped_raft_system_starts_without_a_restart_if_possible_test() ->
    Restarts = fun(Settings) ->
        [Command] = maps:values(advice:remedies(?N1, #{settings => Settings, split_off => [], hangs => #{hung => #{}}})),
        lists:member(<<"stop_app">>, binary:split(Command, <<" ">>, [global]))
    end,
    ?assertEqual([false, true], [Restarts(#{starts_raft => Starts}) || Starts <- [true, false]]).
