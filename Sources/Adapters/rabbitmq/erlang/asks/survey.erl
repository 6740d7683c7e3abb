%% What a poll asks each node first: its processes, whether it is in maintenance mode, and the progress of its replicas.
-module(survey).

-export([take/1, take/4, with_progress/2, working/2]).
-import(remote, [answer/2, asking/1, call/4, deadline/1, reply/4, send/4]).

-include("../adapter.hrl").

%% The last index that each of the `Encoded` replicas has written. It is read from Ra's counters, so no replica has to answer. Before
%% RabbitMQ 3.13 only the tables of the current WAL file have it.
-define(WRITTEN, "
    case erlang:function_exported(ra_counters, counters, 2) of
        true ->
            Servers = binary_to_term(Encoded),
            lists:zipwith(fun ra_counters:counters/2, Servers, lists:duplicate(length(Servers), [last_written_index]));
        false ->
            {ets:select(ra_directory, [{{'$1', '_', '_', '$2', '_'}, [], [{{'$1', '$2'}}]}]),
                ets:select(ra_log_open_mem_tables, [{{'$1', '_', '$2', '_'}, [], [{{'$1', '$2'}}]}])}
    end").

%% The processes that do not answer a system message in time: those in `Always`, and the replicas, classic queues and members of streams
%% that do not wait in their main loop. Finding these wakes no idle process, and interprets nothing for one.
%% A process that works meanwhile is only busy, unless it is `Doubted`. One that waits uses a few reductions for each new message.
-define(SILENT, "
    Select = fun(Rows, Clauses) -> ets:match_spec_run(Rows, ets:match_spec_compile(Clauses)) end,
    {Children, Unlisted} = try {gen_server:call(osiris_server_sup, which_children, 500), []} catch _:_ -> {[], [osiris_server_sup]} end,
    {Names, _} = lists:unzip(binary_to_term(Encoded)),
    Local = Select(Classic, [{'$1', [{'=:=', {node, '$1'}, {node}}], ['$1']}]),
    Named = lists:zip(Names, lists:map(fun erlang:whereis/1, Names)) ++ lists:zip(Local, Local) ++ Children,
    {Ids, Pids} = lists:unzip(Select(Named, [{Row, [{is_pid, '$2'}], [{{'$1', '$2'}}]} || Row <- [{'$1', '$2'}, {'$1', '$2', '_', '_'}]])),
    States = lists:zipwith(fun erlang:process_info/2, Pids, lists:duplicate(length(Pids), [status, current_function, reductions])),
    IsActive = {'orelse', {'=/=', '$4', waiting}, {'not', {is_map_key, '$5', {const, Loops}}}},
    Active = Select(lists:zip3(Ids, Pids, States),
        [{{'$1', '$2', [{'_', '$4'}, {'_', {'$5', '_', '_'}}, {'_', '$3'}]}, [IsActive], [{{'$1', '$2', '$3'}}]}]),
    Asked = [{case is_list(Id) of true -> iolist_to_binary(Id); false -> Id end, Process, Before,
        erpc:send_request(node(), sys, statistics, [Process, get, Time])} || {Id, Process, Before} <- Always ++ Active],
    Unlisted ++ [Id || {Id, Process, Before, Request} <- Asked, try element(1, erpc:receive_response(Request)) =/= ok catch _:_ -> true end,
        Before =:= any orelse case process_info(Process, reductions) of
            {_, After} -> Doubted =:= all orelse lists:member(Id, Doubted) orelse After - Before < 10000;
            undefined -> false
        end]").

%% The modules in which an idle process waits.
-define(LOOPS, [erlang, gen_batch_server, gen_server, gen_server2, gen_statem]).

%% What all parts of a look start from: the nodes that are not in maintenance mode, and the processes of those that run.
take(Node) -> take(Node, true, 0, []).

take(Node, IsFresh, Turn, Earlier) ->
    Connected = lists:sort([Node | call(Node, erlang, nodes, [])]),
    {Time, Deadline} = {deadline(0), ask_drained(Node, Connected, IsFresh)},
    Answers = processes(Node, Connected, Time, Earlier),
    Up = Connected -- drained(Deadline),
    put(late, [N || {N, _, At} <- Answers, At =/= Time]),
    #{node => Node, fresh => IsFresh, turn => Turn, time => Time, until => infinity, up => Up, answers => Answers,
      processes => [{N, Names} || {N, Names, _} <- Answers], silent => #{}, hung => #{},
      knows_drained => get(drained) =/= undefined}.

%% Those of some nodes that `rabbitmq-upgrade drain` has not put into maintenance mode: it stops their replicas.
working(Node, Nodes) -> call(Node, rabbit_maintenance, filter_out_drained_nodes_local_read, [Nodes]).

%% The same for a poll. RabbitMQ 3.10 keeps that table on one node only, so the answer can wait behind the copy of a queue. Regular polls
%% leave a late request open, and use the last answer meanwhile.
ask_drained(Node, Nodes, IsFresh) ->
    case get(asked_drained) of
        undefined ->
            put(asked_drained, {Nodes, send(Node, rabbit_maintenance, filter_out_drained_nodes_local_read, [Nodes])}),
            deadline(progress:patience(#{fresh => IsFresh}));
        {_, Request} when IsFresh ->
            answer(Request, deadline(0)),       % abandons it
            erase(asked_drained),
            ask_drained(Node, Nodes, IsFresh);
        _ -> deadline(0)
    end.

%% The nodes in maintenance mode; none before the first answer.
drained(Deadline) ->
    {Nodes, Request} = get(asked_drained),
    case erpc:wait_response(Request, max(0, Deadline - deadline(0))) of
        {response, Working} -> erase(asked_drained), put(drained, Nodes -- Working);
        no_response -> ok
    end,
    case get(drained) of undefined -> []; Drained -> Drained end.

%% The names of the processes on each node that answers within 2 s. A leader's state does not show that a follower's process is gone:
%% the follower of an idle queue keeps the leader's index.
%% Each comes with the time of its answer. A node that is only late keeps its `Earlier` one, or else has the time `never`.
processes(Node, Nodes, Time, Earlier) ->
    Asked = [{N, send(Node, erpc, call, [N, erlang, registered, [], 2000])} || N <- Nodes],
    Half = deadline(1000),
    Early = [{N, Request, remote:attempt(fun() -> erpc:wait_response(Request, max(0, Half - deadline(0))) end)}
        || {N, Request} <- Asked],
    Busy = remote:sending(asking(Node), [N || {N, _, no_response} <- Early]),
    Answers = [{N, Names, Time} || {N, Request, First} <- Early, Names <- [case First of
        {response, Answer} -> Answer;
        no_response -> answer(Request, deadline(0));
        _ -> none
    end], is_list(Names)],
    Late = Busy -- [N || {N, _, _} <- Answers],
    lists:sort(Answers ++ [hd([Kept || {Its, _, _} = Kept <- Earlier, Its =:= N] ++ [{N, [rabbit], never}]) || N <- Late]).

%% Adds what the nodes themselves know of their replicas, which costs far less than asking each leader.
with_progress(#{fresh := IsFresh, answers := Answers} = Survey, #{replicas := Replicas} = Memory) ->
    Patience = progress:patience(Survey),
    Earlier = maps:get(silent, Memory, #{}),
    Classic = inventory:classic_processes(Memory),
    Asked = [begin
        {Names, Encoded} = maps:get(N, Replicas, {[], term_to_binary([])}),
        Doubted = case IsFresh of true -> all; false -> [Id || {Its, Id} <- maps:keys(Earlier), Its =:= N] end,
        Always = [?QUEUE_WAL, ?QUORUM_WAL | [Name || Name <- maps:values(?QUORUMS), lists:member(Name, Registered)]],
        {N, Names, remote:evaluate(Survey, N, ?WRITTEN, [{'Encoded', Encoded}]),
            remote:evaluate(Survey, N, ?SILENT, [{'Always', [{Name, Name, any} || Name <- Always]}, {'Encoded', Encoded},
                {'Classic', [Pid || Pid <- Classic, node(Pid) =:= N]}, {'Doubted', Doubted}, {'Loops', maps:from_keys(?LOOPS, true)},
                {'Time', Patience}])}
    end || {N, Registered, _} <- Answers, not remote:is_late(N), lists:member(rabbit, Registered)],
    Deadlines = remote:deadlines(Survey, Patience + 1000),
    Written = [{N, progress:indexes(Names, Value)}
        || {N, Names, Request, _} <- Asked, Value <- [reply(Survey, N, Request, Deadlines)], Value =/= none],
    Told = maps:from_list([{N, Ids} || {N, _, _, Request} <- Asked, Ids <- [reply(Survey, N, Request, Deadlines)], Ids =/= none]),
    progress:record(remote:with_late(Survey), maps:from_list(Written), Told, Memory).
