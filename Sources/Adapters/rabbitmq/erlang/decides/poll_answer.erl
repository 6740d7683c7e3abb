%% What the answer to a poll contains, and when it is due.
-module(poll_answer).

-export([agent_keys/2, cluster_keys/1, listed_late/3, renew_figures/3, takes_learners/1, wait_limit/3]).
-import(progress, [running/2]).

%% For how many milliseconds regular polls go on listing a node that was late. On a full link only some answers are late.
-define(LATE_FOR, 5000).
%% The least time for which they keep their figures, in milliseconds.
-define(FIGURES_FOR, 40000).
%% How many changes one request may have.
-define(BATCH, 16).

%% An agent refuses the keys of a later contract than its own.
takes_learners(Look) -> maps:get(<<"contract">>, Look, 0) >= 10.

%% The keys that an overview has too.
-spec cluster_keys(progress:memory()) -> [{atom(), term()}].
cluster_keys(#{quorums := Quorums, watched := Watched, late := Late}) ->
    [{relays, true}, {watched, [Text || #{group := Text} <- maps:values(Quorums) ++ maps:values(Watched)]}]
        ++ [{late, lists:sublist(lists:sort(maps:keys(Late)), 256)} || map_size(Late) > 0].

%% The adapter's capabilities, and the commands for operators.
-spec agent_keys(node(), progress:memory()) -> [{atom(), term()}].
agent_keys(Node, #{settings := Settings} = Memory) ->
    [{showsAll, true}, {batch, ?BATCH}, {takesOver, true}, {remedies, advice:remedies(Node, Memory)},
        {tool, advice:tool("rabbitmqctl", Node)}, {recovery, advice:recovery(Node, Memory)} | advice:resize(Settings)].

%% The nodes for the key `late`, each with the time until which it stays there. Each change of that key is costly for the agent.
listed_late(#{fresh := IsFresh, time := Time, late := Late} = Survey, Now, Earlier) ->
    Kept = maps:filter(fun(_, Until) -> Time < Until andalso not IsFresh end, maps:with(running(Survey, rabbit), Earlier)),
    maps:merge(Kept, maps:from_keys(Late, Now + ?LATE_FOR)).

%% When a regular poll stops waiting for other nodes. Their responses can queue behind the copy of a queue, and the waits of all stages
%% together must not make the poll overdue. The poll that loses a node has spent its time on that one, and needs the answers of the others.
wait_limit(#{answers := Now}, _, #{answers := Earlier}) when length(Now) < length(Earlier) -> infinity;
wait_limit(#{fresh := false, time := Time}, #{<<"patience">> := Patience}, _) when is_integer(Patience) -> Time + Patience - 1000;
wait_limit(_, _, _) -> infinity.

%% All queues show their latest figures in the same look, because the agent has least to do for a look that is like the one before.
%% That is a 16th look, so that each queue's figures are always of the same age.
renew_figures(#{turn := Turn, time := Time}, Groups, Memory) ->
    case Turn rem 16 =:= 0 andalso Time >= maps:get(figures_until, Memory, Time) of
        true ->
            Renewed = maps:map(fun(_, #{latest := Group} = Seen) -> Seen#{group => json_text:encoded(Group)} end, Groups),
            Memory#{groups => Renewed, figures_until => Time + ?FIGURES_FOR};
        false -> Memory#{groups => Groups}
    end.
