%% What the answer to a poll contains, which depends on the agent's contract, and when it is due.
-module(poll_answer).

-export([contract/1, later_keys/4, listed_late/3, renew_figures/3, shown/3, takes_late/1, takes_learners/1, wait_limit/3,
    without_late/2]).
-import(progress, [running/2]).

%% For how many milliseconds regular polls go on listing a node that was late. On a full link only some answers are late.
-define(LATE_FOR, 5000).
%% The least time for which they keep their figures, in milliseconds.
-define(FIGURES_FOR, 40000).
%% How many changes one request may have.
-define(BATCH, 16).

%% An agent refuses the keys of a later contract than its own.
contract(Request) -> maps:get(<<"contract">>, Request, 1).

takes_late(Look) -> maps:get(takes_late, Look, contract(Look) >= 8).

takes_learners(Look) -> maps:get(takes_learners, Look, contract(Look) >= 10).

%% The keys that contract 3 and later ones have added, except those that describe the node. `Run` is the key `run`, if it is known.
-spec later_keys(progress:survey(), map(), [{run, binary()}], progress:memory()) -> map().
later_keys(#{node := Node, late := Late}, Look, Run, Memory) ->
    #{settings := Settings, quorums := Quorums, watched := Watched, late := Listed} = Memory,
    Contract = contract(Look),
    maps:from_list([{relays, true}, {watched, shown(Look, Late, maps:values(Quorums) ++ maps:values(Watched))}]
        ++ [Key || Contract >= 5, Key <- [{showsAll, true}, {remedies, advice:remedies(Node, Memory, Contract)}, {batch, ?BATCH}]]
        ++ [Key || Contract >= 6, Key <- [{takesOver, true}, {tool, advice:tool("rabbitmqctl", Node)} | Run]]
        ++ [Key || Contract >= 7, Key <- [{recovery, advice:recovery(Node, Memory)} | advice:resize(Settings)]]
        ++ [{late, lists:sublist(lists:sort(maps:keys(Listed)), 256)} || takes_late(Look), map_size(Listed) > 0]).

%% The nodes for the key `late`, each with the time until which it stays there. Each change of that key is costly for the agent.
listed_late(#{fresh := IsFresh, time := Time, late := Late} = Survey, Now, Earlier) ->
    Kept = maps:filter(fun(_, Until) -> Time < Until andalso not IsFresh end, maps:with(running(Survey, rabbit), Earlier)),
    maps:merge(Kept, maps:from_keys(Late, Now + ?LATE_FOR)).

%% The groups of a poll. An agent that does not know `late` would take the earlier answers of late nodes for fresh ones.
shown(Look, Late, Groups) ->
    case takes_late(Look) orelse Late =:= [] of
        true -> [Text || #{group := Text} <- Groups];
        false -> [without_late(maps:get(latest, Seen, Facts), Late) || #{facts := Facts} = Seen <- Groups]
    end.

without_late(#{leader := Leader, members := Members} = Group, Late) ->
    case lists:member(Leader, Late) of
        true -> maps:without([bytes, written, failed], Group#{leader := null, members := maps:map(fun(_, _) -> null end, Members)});
        false -> Group#{members := maps:merge(Members, maps:with(maps:keys(Members), maps:from_keys(Late, null)))}
    end.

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
