%% Asks whether the target of a change is fit for it.
-module(objections).

-export([find/3, for_changes/2, to_leader/3]).
-import(remote, [answer/2, call/4, deadline/1, send/4]).

%% How many milliseconds the target of a change has for its answers. They can wait behind the copy of a queue.
-define(TARGET_PATIENCE, 8000).

%% The objection to each target, by its name and those of the members. Most changes of a request share them.
for_changes(Node, Changes) ->
    Cases = lists:usort([{Whom, lists:sort(Now)}
        || #{<<"now">> := Now, <<"next">> := Next} <- Changes, {What, Whom} <- maps:to_list(Next), What =/= <<"drop">>]),
    Find = fun({Whom, Now}) ->
        Known = lists:usort(call(Node, rabbit_nodes, all, []) ++ call(Node, erlang, nodes, [])),
        find(Node, hd(change_rules:named([Whom], Known)), change_rules:named(Now, Known))
    end,
    maps:from_list(lists:zip(Cases, remote:in_parallel(Find, Cases))).

%% Why a node gets neither a replica nor the lead now.
find(Node, Target, Members) ->
    ByNode = answering(fun(Module, Function, Arguments) -> call(Node, Module, Function, Arguments) end, [Target | Members]),
    Deadline = deadline(?TARGET_PATIENCE),
    Through = fun(Module, Function, Arguments) ->
        remote:response(send(Node, erpc, call, [Target, Module, Function, Arguments, ?TARGET_PATIENCE]), Deadline)
    end,
    ByTarget = try
        true = lists:member(Target, ByNode),
        answering(Through, Members)
    catch
        error:_ -> none
    end,
    change_rules:objection(Node, Target, ByNode, ByTarget, survey:working(Node, [Target]) =:= []).

%% Those of some nodes that answer another one, which `Ask` asks, or are only late. For up to a minute a connection looks well that is cut.
answering(Ask, Nodes) ->
    Connected = [Ask(erlang, node, []) | Ask(erlang, nodes, [])],
    Asked = [Node || Node <- lists:usort(Nodes), lists:member(Node, Connected)],
    Prompt = [Node || {ok, Node} <- Ask(erpc, multicall, [Asked, erlang, node, [], 3000])],
    Prompt ++ remote:sending(Ask, Asked -- Prompt).

%% Why a member cannot take over from `Leader` now.
-spec to_leader(node(), quorum_queue:server(), quorum_queue:server()) -> change_rules:objection().
to_leader(Node, Server, Leader) ->
    change_rules:dissent(answer(send(Node, ra, local_query, [Server, {erlang, is_atom, []}, 3000]), deadline(3000)), Server, Leader).
