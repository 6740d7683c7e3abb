%% Which processes of this node raise an alarm if they hang.
-module(hung_process).

-export([alarms/1, suspects/3]).
-export_type([part/0, suspects/0]).

-include("../adapter.hrl").

%% What a process does.
-type part() :: wal | {quorum, Key :: binary()} | {replica | stream, queue_record:resource()}.
%% By the name of a process, or by the ID of a stream.
-type suspects() :: #{atom() | binary() => part()}.

%% How many alarms are raised at once. The others follow when these are cleared.
-define(MOST_ALARMS, 16).

%% The processes that only an operator can replace. Muster rebuilds the follower of a queue that has a leader and a quorum, and an alarm
%% would keep it from doing that on the same node.
-spec suspects(node(), [progress:seen()], [queue_record:queue()]) -> suspects().
suspects(Node, QuorumQueues, Others) ->
    maps:from_list([{?QUEUE_WAL, wal}, {?QUORUM_WAL, wal}]
        ++ [{Ra, {quorum, Key}} || {Key, Ra} <- maps:to_list(?QUORUMS)]
        ++ [{element(1, queue_record:pid(Q)), {replica, queue_record:name(Q)}}
            || #{now := {Q, Running, _}, facts := #{members := Members} = Facts} = Seen <- QuorumQueues, lists:member(Node, Running),
            is_needed(Node, Facts#{members := maps:without(maps:get(learners, Seen, []), Members)})]
        ++ [{queue_record:stream_id(Q), {stream, queue_record:name(Q)}} || Q <- Others, queue_record:kind(Q) =:= stream]).

%% Whether a queue is unavailable if its replica on a node hangs. Followers elect nobody while their leader's node runs.
is_needed(Node, #{leader := Leader}) when Leader =:= Node; Leader =:= null -> true;
is_needed(Node, #{members := Voters}) -> 2 * length([N || {N, 0} <- maps:to_list(Voters), N =/= Node]) =< map_size(Voters).

%% The name of each alarm, with its process.
-spec alarms(suspects()) -> [{binary(), atom() | binary(), part()}].
alarms(Hung) -> lists:sublist(lists:sort([{name(Id, Part), Id, Part} || {Id, Part} <- maps:to_list(Hung)]), ?MOST_ALARMS).

%% The agent shows the remedy of the first alarm in the order of bytes. That is a WAL writer's, for which the others may only be waiting.
name(?QUEUE_WAL, wal) -> <<"hung WAL writer of the quorum queues">>;
name(?QUORUM_WAL, wal) -> <<"hung WAL writer of the metadata">>;
name(_, {quorum, Key}) -> <<"hung member of the quorum \"", Key/binary, "\"">>;
name(_, {_, {resource, _, queue, Name}}) -> <<"hung replica of ", (json_text:printable(Name, 60))/binary>>.
