%% Asks groups again while they only look damaged.
-module(settling).

-export([settled/3, settled_queues/4]).
-import(remote, [answer/2, deadline/1, send/4]).

%% After how many milliseconds a poll stops waiting for data in flight. The agent gives it 10 s.
-define(LONGEST_WAIT, 4000).

%% Asks groups, and asks again for a moment while a member that is not known to lag may only be waiting for data in flight, or for a new
%% leader to hear from it. `Ask` gets the last attempt for each group that it is to ask.
settled(#{fresh := IsFresh, time := Time, until := Until} = Survey, Known, Ask) ->
    Latest = max(min(Time + ?LONGEST_WAIT, Until), deadline(250)),
    First = Ask(maps:map(fun(_, _) -> #{} end, Known)),
    IsOpen = fun(Name, Seen) ->
        maps:get(awaited, Seen, []) -- [N || not IsFresh, N <- maps:get(behind, maps:get(Name, Known), [])] =/= []
    end,
    repeat(Ask, IsOpen, First, 25, min(deadline(progress:patience(Survey)), Latest)).

repeat(Ask, IsOpen, Attempts, Pause, Deadline) ->
    case {maps:filter(IsOpen, Attempts), Deadline - deadline(0)} of
        {Open, Left} when map_size(Open) > 0, Left > 0 ->
            timer:sleep(min(Pause, Left)),
            maps:merge(Attempts, repeat(Ask, IsOpen, Ask(Open), 2 * Pause, Deadline));
        _ -> Attempts
    end.

%% The same for the `Due` ones among the `Known` queues. A queue that is being declared or deleted, or gets another leader, can look damaged
%% because its record and its processes were not read at the same moment. So they are read again for each further attempt, and a queue that
%% has gone is left out. `Ask` also gets the queues as they are then.
settled_queues(Survey, Known, Due, Ask) ->
    Results = settled(Survey, Due, fun(Attempts) ->
        Doubted = [Name || {Name, #{facts := #{members := Members}, awaited := Awaited}} <- maps:to_list(Attempts),
            lists:member(null, maps:values(maps:with(Awaited, Members)))],
        Renewed = renewed(Survey, maps:with(Doubted, Known)),
        Gone = Doubted -- maps:keys(Renewed),
        Current = maps:map(fun(Name, Attempt) -> maps:merge(maps:get(Name, Known), maps:with([now], Attempt)) end, Attempts),
        maps:merge(Ask(maps:merge(Current, Renewed), maps:without(Gone, Attempts)), maps:from_keys(Gone, #{}))
    end),
    maps:without([Name || {Name, Seen} <- maps:to_list(Results), Seen =:= #{}], maps:merge(Known, Results)).

%% Those of some queues that still exist, with their present records and processes. A node that is late keeps its processes.
renewed(_, Known) when map_size(Known) =:= 0 -> Known;
renewed(#{node := Node, up := Up, processes := Processes} = Survey, Known) ->
    {_, Queues} = catalog:all_queues(Node, maps:get(records, Survey, {none, []})),
    Asked = [{N, Names, send(Node, erpc, call, [N, erlang, registered, [], 250])} || {N, Names} <- Processes],
    Deadline = deadline(250),
    Sets = [{N, maps:from_keys(case answer(Request, Deadline) of none -> Names; New -> New end, true)} || {N, Names, Request} <- Asked],
    maps:from_list([{Name, Before#{now => case Now of
        {_, _, IsStopped} -> {Q, inventory:replica_nodes(Q, Sets, Up), IsStopped};
        {_, Live} -> {Q, Live}
    end}} || Q <- Queues, Name <- [queue_record:name(Q)], #{Name := #{now := Now} = Before} <- [Known],
        queue_record:type(Q) =:= queue_record:type(element(1, Now))]).
