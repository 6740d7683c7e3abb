%% Which replicas run, hang or lag, by what their own nodes say.
-module(progress).

-export([doubted/2, due/4, earlier_lag/3, highest_before/4, hung/3, indexes/2, is_hung/2, patience/1, record/4, running/2, standing/2]).
-export_type([survey/0, seen/0, memory/0]).

-include("../adapter.hrl").

%% What a poll knows of the nodes. `up` are those outside maintenance mode, and `late` those that have missed a deadline. Later stages of
%% the poll add keys.
-type survey() :: #{node := node(), fresh := boolean(), turn := integer(), time := integer(), up := [node()],
    processes := [{node(), [atom()]}], late => [node()], atom() => term()}.
%% What is known of one group. Its `facts` are what the agent is told.
-type seen() :: #{atom() => term()}.
%% What one poll leaves for the next.
-type memory() :: #{atom() => term()}.

%% Adds the answers of the nodes to a survey. `Told` has the processes that were silent, for each node that has answered.
%% - `written`: the last index of each queue's replica, by node. `previous` has those of the previous poll.
%% - `silent`: the processes that have not answered, as {Node, Id}. An idle replica does not lag if it hangs, or if its WAL does.
%% - `hung`: those that were silent in the previous poll, too. A fresh poll waits longer instead.
-spec record(survey(), #{node() => #{atom() => integer()}}, #{node() => [atom() | binary() | pid()]}, memory()) -> survey().
record(#{fresh := IsFresh, answers := Answers, late := Late} = Survey, Written, Told, Memory) ->
    Earlier = maps:get(silent, Memory, #{}),
    %% A missing answer changes nothing, except that a fresh poll needs good news from each node that it does not list as late.
    Silent = maps:from_keys([{N, Id} || {N, _, _} <- Answers, Id <- case {Told, IsFresh andalso not lists:member(N, Late)} of
        {#{N := Ids}, _} -> Ids;
        {_, true} -> [?QUEUE_WAL, ?QUORUM_WAL];
        {_, false} -> [Name || {Its, Name} <- maps:keys(Earlier), Its =:= N]
    end], true),
    Survey#{written => Written, previous => maps:get(written, Memory, #{}), silent => Silent,
        hung => case IsFresh of true -> Silent; false -> maps:intersect(Silent, Earlier) end}.

indexes(_, {Names, Indexes}) ->
    Known = maps:from_list(Names),
    maps:from_list([{Name, Index} || {Id, Index} <- Indexes, #{Id := Name} <- [Known]]);
indexes(Names, Counters) -> maps:from_list([{Name, Index} || {Name, #{last_written_index := Index}} <- lists:zip(Names, Counters)]).

%% The nodes that run a process of this name.
running(#{processes := Processes}, Name) -> [N || {N, Names} <- Processes, lists:member(Name, Names)].

%% How many milliseconds a process has to answer, and data in flight has to arrive. Other polls have had the time since the previous one.
patience(#{fresh := true}) -> 2000;
patience(_) -> 1000.

%% Those of some nodes on which one of these processes hangs.
hung(#{hung := Hung}, _, _) when map_size(Hung) =:= 0 -> [];
hung(#{hung := Hung}, Nodes, Names) -> [N || N <- Nodes, lists:any(fun(Name) -> is_map_key({N, Name}, Hung) end, Names)].

%% The same for the process of a classic queue or mirror.
is_hung(#{hung := Hung}, Pid) -> is_pid(Pid) andalso is_map_key({node(Pid), Pid}, Hung).

%% The index that a member needs to be in sync: what its group had at the previous poll, because the rest may be in flight. A fresh poll
%% compares with its own first attempt.
due(_, #{due := Due}, _, Index) -> min(Due, Index);
due(#{fresh := false}, _, Previous, Index) when is_integer(Previous) -> min(Previous, Index);
due(_, _, _, Index) -> Index.

%% The highest index that a queue's replicas had written at the previous poll, and at least `Least`.
highest_before(#{previous := Previous}, Ra, Nodes, Least) ->
    lists:foldl(fun(N, Most) -> case Previous of #{N := #{Ra := Index}} -> max(Index, Most); _ -> Most end end, Least, Nodes).

%% What `settled` needs to know of a group's members. `Able` are those that may be in sync in a moment.
standing(Members, Able) ->
    Behind = [N || {N, Lag} <- maps:to_list(Members), Lag =/= 0],
    #{whole => Behind =:= [] andalso map_size(Members) > 0, behind => Behind, awaited => [N || N <- Behind, lists:member(N, Able)]}.

%% Also awaits the members that are missing on `Serving` nodes.
-spec doubted(seen(), [node()]) -> seen().
doubted(#{facts := #{members := Members}, awaited := Awaited} = Seen, Serving) ->
    Seen#{awaited => lists:usort(Awaited ++ [N || N <- Serving, #{N := null} <- [Members]])}.

%% The lag of a running member while it or its leader is late: what it was under that leader. Without such an answer it is behind.
earlier_lag(N, Leader, Before) ->
    case Before of
        #{facts := #{leader := Leader, members := #{N := Lag}}} when Lag =/= null -> Lag;
        _ when N =:= Leader -> 0;
        _ -> 1
    end.
