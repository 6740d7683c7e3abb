%% Asks the members of the groups that Muster monitors and does not move.
-module(watch).

-export([queues/4, quorums/3]).
-import(progress, [running/2]).
-import(remote, [deadline/1, late/0, reply/4, request/5]).

-include("../adapter.hrl").

quorums(Survey, Keys, Memory) ->
    Known = maps:from_list([{Key, maps:get(Key, Memory, #{})} || Key <- Keys]),
    settling:settled(Survey, Known, fun(Attempts) ->
        maps:map(fun(Key, Attempt) -> ask_quorum(Survey, Key, maps:get(Key, Known), Attempt) end, Attempts)
    end).

%% Each member is asked for its index, its leader and the members, with queries that read nothing: the status of Khepri's leader would
%% contain the whole database.
-spec ask_quorum(progress:survey(), binary(), progress:seen(), progress:seen()) -> progress:seen().
ask_quorum(#{silent := Silent} = Survey, Key, Before, Attempt) ->
    Ra = maps:get(Key, ?QUORUMS),
    Asked = [{N, request(Survey, N, ra, local_query, [{Ra, N}, {erlang, is_atom, []}, 1000]),
        request(Survey, N, ra, members, [{local, {Ra, N}}, 1000])} || N <- running(Survey, Ra) -- late(), not is_map_key({N, Ra}, Silent)],
    Deadlines = remote:deadlines(Survey, 1250),
    Answers = [{N, reply(Survey, N, Query, Deadlines), reply(Survey, N, Listing, Deadlines)} || {N, Query, Listing} <- Asked],
    {Seen, Busy} = watched_group:assess_quorum(remote:with_late(Survey), Key, Answers, Before, Attempt),
    remote:note_late(Survey, Busy),
    Seen.

%% Classic queues and streams. Streams are asked in each poll, because their members can lag. `Restarts` says whether RabbitMQ can give
%% a stream another leader.
queues(Survey, Queues, Restarts, Memory) ->
    Live = running(Survey, rabbit),
    Known = maps:from_list([{Name, inventory:recall(Name, {Q, Live}, Memory)} || Q <- Queues, Name <- [queue_record:name(Q)]]),
    Due = maps:filter(fun(Name, #{now := {Q, _}} = Before) ->
        queue_record:kind(Q) =:= stream orelse not inventory:is_at_rest(Survey, Name, Before)
    end, Known),
    settling:settled_queues(Survey, Known, Due, fun(Current, Attempts) -> ask_members(Survey, Restarts, Current, Attempts) end).

%% Each node gets one request for all its members.
ask_members(#{node := Node} = Survey, Restarts, Known, Attempts) ->
    Due = [{Name, Before, Attempt, questions(Node, queue_record:kind(Q), Q)}
        || {Name, Attempt} <- maps:to_list(Attempts), #{now := {Q, _}} = Before <- [maps:get(Name, Known)]],
    Batches = maps:groups_from_list(fun({Batch, _}) -> Batch end, fun({_, Argument}) -> Argument end,
        [{{N, Function}, Argument} || {_, _, _, Questions} <- Due, {N, _, Function, Argument} <- Questions]),
    Live = running(Survey, rabbit),
    Asked = [{N, Arguments, request(Survey, N, lists, map, [Function, Arguments])}
        || {{N, Function}, Arguments} <- maps:to_list(Batches), lists:member(N, Live -- late())],
    Deadlines = remote:deadlines(Survey, 1500),
    First = maps:from_list([{{N, Argument}, Answer} || {N, Arguments, Request} <- Asked,
        [_ | _] = All <- [reply(Survey, N, Request, Deadlines)], {Argument, Answer} <- lists:zip(Arguments, All)]),
    Answers = maps:merge(First, former_writers(Survey, Known, First, Deadlines)),
    Informed = remote:with_late(Survey#{live => Live, restarts => Restarts}),
    Serving = [N || deadline(0) < Deadlines(Node), N <- Live -- late()],
    maps:from_list([begin
        Stuck = [N || {N, _, _, Argument} <- Questions, progress:is_hung(Survey, Argument)],
        Members = [{N, Role, case lists:member(N, Stuck) of true -> {ok, false}; false -> maps:find({N, Argument}, Answers) end}
            || {N, Role, _, Argument} <- Questions],
        Seen = progress:doubted(watched_group:assess_queue(Informed, Members, Before, Attempt), Serving -- Stuck),
        {Name, Seen#{mirrors => [Pid || {_, Role, _, Pid} <- Questions, is_pid(Pid), Role =/= writer], stuck => Stuck}}
    end || {Name, Before, Attempt, Questions} <- Due]).

%% A writer that was killed leaves its counters behind, and RabbitMQ reports them in place of those of the node's new replica.
former_writers(Survey, Known, Answers, Deadlines) ->
    Asked = [{Member, Counters, request(Survey, N, osiris_counters, overview, [{osiris_replica, Name}])}
        || {{N, Name} = Member, {writer, Counters}} <- maps:to_list(Answers), #{Name := #{now := {Q, _}}} <- [Known],
        queue_record:recorded_writer(stream, Q) =/= N],
    maps:from_list([{Member, watched_group:latest_role(Counters, reply(Survey, N, Request, Deadlines))}
        || {{N, _} = Member, Counters, Request} <- Asked]).

%% The nodes of a queue's members, each with what the record says of it, and the function and argument that show whether it runs.
questions(_, stream, Q) ->
    #{leader_node := Leader, replica_nodes := Replicas} = queue_record:type_state(Q),
    [{N, stream, fun rabbit_stream_queue:get_overview/1, queue_record:name(Q)} || N <- lists:usort([Leader | Replicas])];
questions(Node, 'classic queue', Q) ->
    [{node(Pid), Role, fun erlang:is_process_alive/1, Pid}
        || {Pid, Role} <- [{queue_record:pid(Q), writer} | catalog:mirrors(Node, Q)], is_pid(Pid)].
