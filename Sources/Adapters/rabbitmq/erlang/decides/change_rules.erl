%% Whether a change may begin, and what RabbitMQ's response to it means.
-module(change_rules).

-export([dissent/3, failed/1, named/2, next_step/5, objection/5, verdict/1]).
-export_type([answer/0, objection/0]).
-import(json_text, [text/2]).

%% An empty map says that the change has begun.
-type answer() :: #{refused => binary(), failed => binary()}.
%% A reason and what it is about, or `none` in place of that.
-type objection() :: {unicode:chardata(), term()}.

%% How to add or drop a member of a queue that had the members `Checked`, and has the members `Now`.
-spec next_step(binary(), quorum_queue:server(), [quorum_queue:server()], [quorum_queue:server()], boolean()) ->
    add | drop | {answer, answer()}.
next_step(What, Target, Checked, Now, IsFull) ->
    IsAdding = What =:= <<"add">>,
    case {lists:member(Target, Now), lists:sort(Now) =:= lists:sort(Checked)} of
        {IsAdding, _} -> {answer, #{}};
        {_, false} -> {answer, #{refused => <<"its members have changed">>}};
        {false, true} when IsFull -> {answer, #{refused => <<"the disk there is full">>}};
        {false, true} -> add;
        {true, true} -> drop
    end.

%% Why a target gets neither a replica nor the lead, from the members that this node and the target reach. If two nodes do not reach each
%% other, RabbitMQ elects a leader that reaches both: a queue that is led by one of the two takes no writes for half a minute.
-spec objection(node(), node(), [node()], [node()] | none, boolean()) -> objection().
objection(Node, Target, _, none, _) -> {text("~ts is not responding to ~ts", [Target, Node]), Target};
objection(_, Target, ByNode, ByTarget, IsDrained) ->
    case ByNode -- [Target | ByTarget] of
        [Lost | _] -> {text("~ts is not responding to ~ts", [Lost, Target]), Lost};
        [] when IsDrained -> {text("~ts is in maintenance mode", [Target]), Target};
        [] -> {"", none}
    end.

%% Why a member cannot take over, from its answer to `ra:local_query`. A leader that does not know yet of its successor would come back
%% from a transfer as a second leader of that one's term.
-spec dissent(term(), quorum_queue:server(), quorum_queue:server()) -> objection().
dissent({ok, _, {_, _} = Its}, _, Leader) when Its =/= Leader -> {"its replica there follows another leader", Its};
dissent({ok, _, _}, _, _) -> {"", none};
dissent(_, Server, _) -> {"its replica there is not responding", Server}.

%% The answer to a change, from RabbitMQ's response. One that is not refused until the deadline is under way.
-spec verdict(term()) -> answer().
verdict(Done) when Done =:= ok; Done =:= already_leader; element(1, Done) =:= ok -> #{};
verdict({'EXIT', {{erpc, timeout}, _}}) -> #{};
verdict(Refusal) -> #{refused => text("~0tp", [Refusal])}.

failed(Reason) -> #{failed => text("~0tP", [Reason, 12])}.

named(Names, Nodes) -> [N || N <- Nodes, lists:member(atom_to_binary(N), Names)].
