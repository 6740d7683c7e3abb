%% Changes the leaders of watched groups.
-module(succession).

-export([hand_over/2, take_over/2]).
-import(progress, [running/2]).
-import(remote, [call/4, deadline/1, late/0, send/4]).

-include("../adapter.hrl").

%% Hands watched groups to members that are in sync. All hand-overs have a second together to fail; their ends are not waited for.
hand_over(Node, Groups) ->
    Survey = survey:take(Node),
    Live = running(Survey, rabbit) -- late(),
    Able = [N || N <- Live, N =/= Node, element(2, objections:find(Node, N, Live)) =:= none],
    Begun = [case prepare(Survey, Kind, Key) of
        {#{leader := Node, nodes := Nodes, behind := Behind}, Begin} ->
            case [N || N <- lists:sort(Nodes -- Behind), lists:member(N, Able)] of
                [] -> #{refused => <<"no other member is in sync and can lead">>};
                Successors -> {request, Begin(lists:nth(1 + erlang:phash2(Key, length(Successors)), Successors))}
            end;
        {_, _} -> #{};
        none -> #{refused => <<"RabbitMQ cannot transfer its leadership">>}
    end || #{<<"kind">> := Kind, <<"key">> := Key} <- Groups],
    outcomes(Begun).

%% Makes this node the leader of streams.
take_over(Node, Groups) ->
    Survey = survey:take(Node),
    outcomes([case Kind =:= <<"stream">> andalso prepare(Survey, Kind, Key) of
        {#{leader := Node}, _} -> #{};
        {#{whole := true}, Begin} -> {request, Begin(Node)};
        _ -> #{refused => <<"it is not a stream with all members in sync">>}
    end || #{<<"kind">> := Kind, <<"key">> := Key} <- Groups]).

outcomes(Begun) ->
    Deadline = deadline(1000),
    [case Each of {request, Request} -> changes:outcome(Request, Deadline); Answer -> Answer end || Each <- Begun].

%% A watched group as it is now, and a function that begins to give it a leader.
prepare(#{node := Node} = Survey, <<"quorum">>, [Key]) when is_map_key(Key, ?QUORUMS) ->
    Ra = maps:get(Key, ?QUORUMS),
    {maps:get(Key, watch:quorums(Survey, [Key], #{})),
        fun(Target) -> send(Node, ra, transfer_leadership, [{Ra, Node}, {Ra, Target}]) end};
prepare(#{node := Node} = Survey, <<"stream">>, [Host, Name]) ->
    Restarts = call(Node, erlang, function_exported, [rabbit_stream_coordinator, restart_stream, 2]),
    case [{Own, Q} || {ok, Own} <- [catalog:lookup(Node, Host, Name)], Q <- [catalog:read(Own)], queue_record:kind(Q) =:= stream] of
        [] -> {#{}, deleted};
        [{Own, Q}] when Restarts ->
            {maps:get(queue_record:name(Q), watch:queues(Survey, [Q], true, #{}), #{}), fun(Target) ->
                send(Node, rabbit_stream_coordinator, restart_stream, [Own, #{preferred_leader_node => Target}])
            end};
        _ -> none
    end;
prepare(_, _, _) -> none.
