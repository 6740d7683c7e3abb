%% Finds and deletes what removed replicas have left on a node.
-module(leftovers).

-export([clear/2, delete/2, stopped/2]).
-import(remote, [answer/2, call/4, deadline/1, send/4]).

%% The replicas that this node has files of, and no process. One that was removed while the node was down stays so for ever.
-spec stopped(node(), [atom()]) -> #{atom() => true}.
stopped(Node, Processes) ->
    Running = maps:from_keys(Processes, true),
    Registered = answer(send(Node, ra_directory, list_registered, [quorum_queues]), deadline(1500)),
    maps:from_keys([Ra || is_list(Registered), map_size(Running) > 0, {Ra, _} <- Registered, not is_map_key(Ra, Running)], true).

%% Deletes this node's replica of a queue, if the leader says that it is no member.
-spec delete(node(), [binary()]) -> change_rules:answer().
delete(Node, [Host, Name]) ->
    try
        {_, {ok, Q}} = {"there is no such queue", catalog:find(Node, Host, Name)},
        {Ra, _} = Leader = queue_record:pid(Q),
        require_no_member(Node, Leader),
        call(Node, erlang, whereis, [Ra]) =:= undefined orelse stop_removed(Node, Leader),
        Id = call(Node, ra_directory, uid_of, [quorum_queues, Ra]),
        Answer = changes:outcome(send(Node, ra, force_delete_server, [quorum_queues, {Ra, Node}]), deadline(1000)),
        Answer =:= #{} andalso remote:attempt(fun() -> unregister_deleted(Node, Ra, Id) end),
        Answer
    catch
        error:{badmatch, {Why, _}} -> #{refused => unicode:characters_to_binary(Why)}
    end.

%% Only a leader that reaches a majority counts: a deposed one may not know a new member.
-spec require_no_member(node(), quorum_queue:server()) -> term().
require_no_member(Node, {Ra, _} = Server) ->
    {_, {ok, _, Leader}} = {"no leader is responding", call(Node, ra, consistent_query, [Server, {erlang, is_atom, []}, 1000])},
    {_, {ok, Servers, _}} = {"no leader is responding", call(Node, ra, members, [Leader, 1000])},
    {_, false} = {"this node is a member", lists:member({Ra, Node}, Servers)}.

%% A replica that was removed during a network partition never learns of that, and runs for ever. A new replica is no member yet either,
%% but it has no log. If the node has become a member again meanwhile, its replica is restarted.
-spec stop_removed(node(), quorum_queue:server()) -> term().
stop_removed(Node, {Ra, _} = Leader) ->
    Own = {Ra, Node},
    {_, {ok, {{Index, _}, _}, _}} = {"its replica here is not responding", call(Node, ra, local_query, [Own, {erlang, is_atom, []}, 1000])},
    {_, true} = {"its replica here is new", Index > 0},
    {_, ok} = {"its replica here does not stop", call(Node, ra, stop_server, [quorum_queues, Own])},
    try
        require_no_member(Node, Leader)
    catch
        Class:Reason -> call(Node, ra, restart_server, [quorum_queues, Own]), erlang:raise(Class, Reason, [])
    end.

%% RabbitMQ 3.10 keeps the name of a deleted replica that has not run since the node's start. A new replica has another `Id`.
unregister_deleted(Node, Ra, Id) ->
    #{names := #{directory_rev := Table}} = call(Node, ra_system, fetch, [quorum_queues]),
    call(Node, dets, delete_object, [Table, {Ra, Id}]).

%% RabbitMQ sometimes leaves the process of a replica behind that it has removed, and then takes no new one there.
-spec clear(node(), quorum_queue:server()) -> term().
clear(Node, Server) ->
    remote:attempt(fun() -> call(Node, gen_statem, stop, [Server, {shutdown, delete}, 2000]) end),
    remote:attempt(fun() -> call(Node, ra, force_delete_server, [quorum_queues, Server]) end).
