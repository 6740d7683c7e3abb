%% Lets a member that the adapter has added vote only once it has caught up.
%%
%% Ra promotes a new member when it has the log up to its `target`, which is the entry that added it. All that was written during the copy
%% may still be missing then. If another member is down, the queue needs the new one for its majority, and would take no writes until that
%% has arrived. RabbitMQ 4.2 also fails to promote a member of an idle queue that has received only a snapshot.
-module(promotion).

-export([hold/3, release/2]).
-import(remote, [call/4]).

%% For how many seconds an add may block before its member is left to RabbitMQ.
-define(PATIENCE, 60).

%% Puts the target of a member that is being added out of reach, unless its copy ends within a second. It returns at once.
-spec hold(node(), quorum_queue:server(), quorum_queue:server()) -> pid().
hold(Node, Leader, Server) -> spawn(fun() -> hold(Node, Leader, Server, ?PATIENCE) end).

hold(_, _, _, 0) -> ok;
hold(Node, Leader, Server, Left) ->
    timer:sleep(1000),
    case remote:attempt(fun() -> retarget(Node, Leader, Server, hold) end) of
        done -> ok;
        {follows, Other} -> hold(Node, Other, Server, Left - 1);
        _ -> hold(Node, Leader, Server, Left - 1)
    end.

%% Ends the adds whose held members have caught up with a leader on this node. If that fails, the next poll finds them again.
-spec release(node(), progress:memory()) -> [pid()].
release(Node, Memory) ->
    [spawn(fun() -> remote:attempt(fun() -> retarget(Node, Leader, Server, release) end) end)
        || #{caught_up := [_ | _] = Servers, server := {_, N} = Leader} <- maps:values(maps:get(groups, Memory, #{})), N =:= Node,
        Server <- Servers].

%% The member is read at the last moment, because this command would add it again if it had been removed.
retarget(Node, Leader, Server, What) ->
    case quorum_queue:retargeting(call(Node, sys, get_status, [Leader, 1000]), Server, What) of
        {join, Member} -> {ok, _, _} = call(Node, ra, add_member, [Leader, Member, 3000]), done;
        Other -> Other
    end.
