%% How far this node's replica of a quorum queue is.
-module(position).

-export([is_behind/2, keys/4]).
-import(progress, [running/2]).

%% Whether a node has a replica that is not in sync.
-spec is_behind(node(), progress:seen()) -> boolean().
is_behind(Node, #{now := {_, Running, _}, facts := #{members := Members}}) ->
    case Members of #{Node := Lag} -> Lag =/= 0; _ -> lists:member(Node, Running) end.

%% The keys `position` and `stored`. They come from the replica's last index, the number of its snapshots, and its directory if it receives
%% one. `Sizes` has the bytes of the snapshots in each such directory.
-spec keys(progress:survey(), progress:seen(), {integer(), integer(), [term()]} | none, #{term() => integer() | none}) -> map().
keys(_, Seen, {Index, Installed, Receiving}, Sizes) ->
    maps:from_list([Key || Bytes <- [case Receiving of [] -> 0; [Directory] -> maps:get(Directory, Sizes) end], Bytes =/= none,
        Key <- [{position, combine(Index + Installed, Bytes)} | stored(Seen, Index)]]);
keys(#{node := Node} = Survey, #{now := {_, Running, _}}, none, _) ->
    maps:from_list([{position, 0} || lists:member(Node, running(Survey, rabbit) -- Running)]).

%% The index rises with each log entry, also with those that RabbitMQ 4.3 sends as the first part of a snapshot. It stands still while
%% the snapshot's chunks arrive, so the low bits count these, in units of 16 KiB. The agent rejects a poll with a number of more than
%% 53 bits, so the position wraps around every 2^33 entries.
combine(Index, SnapshotBytes) -> ((max(0, Index) bsl 20) + SnapshotBytes div 16384) rem (1 bsl 53).

%% The share of a queue's bytes that a replica has, if its messages are spread evenly from the oldest one to the end of the leader's log.
%% The replica's files would not tell, because what it has received stays in the shared WAL for long.
stored(#{span := {First, Last}, facts := #{bytes := Bytes}}, Index) when is_integer(First), First =< Last ->
    [{stored, Bytes * max(0, min(Index, Last) - First + 1) div (Last - First + 1)}];
stored(_, _) -> [].
