%% Which queues there are, and which of them a poll has to ask.
-module(inventory).

-export([classic_processes/1, is_at_rest/3, is_outdated/3, outdated/1, recall/3, replica_nodes/3, take/4]).
-import(progress, [hung/3]).

-include("../adapter.hrl").

%% For how many milliseconds at most a fully replicated queue is not asked, however seldom the agent polls.
-define(LONGEST_REST, 60000).

%% Sorts the queues into the quorum queues and the others. `Stopped` are the replicas of which this node has only files.
-spec take(progress:survey(), [queue_record:queue()], #{atom() => true}, progress:memory()) -> progress:memory().
take(#{up := Up, processes := Processes}, Queues, Stopped, Memory) ->
    {Managed, Others} = lists:partition(fun queue_record:is_quorum_queue/1, Queues),
    Sets = [{N, maps:from_keys(Names, true)} || {N, Names} <- Processes],
    Groups = [begin
        {Name, {Ra, _}} = {queue_record:name(Q), queue_record:pid(Q)},
        {Name, recall(Name, {Q, replica_nodes(Q, Sets, Up), is_map_key(Ra, Stopped)}, maps:get(groups, Memory, #{}))}
    end || Q <- Managed],
    %% Files go without a change of processes.
    Stock = case map_size(Stopped) of 0 -> {Queues, Up, Processes}; _ -> again end,
    Servers = [{element(1, queue_record:pid(Q)), N} || {_, #{now := {Q, Running, _}}} <- Groups, N <- Running],
    %% Each poll sends them to their nodes, and encoding thousands of atoms is slow.
    Replicas = maps:map(fun(_, Its) -> {[Ra || {Ra, _} <- Its], term_to_binary(Its)} end,
        maps:groups_from_list(fun({_, N}) -> N end, Servers)),
    Memory#{stock => Stock, groups => maps:from_list(Groups), others => Others, replicas => Replicas,
        zone_tags => queue_record:zone_tags(Managed),
        classic => [Pid || Q <- Others, queue_record:kind(Q) =:= 'classic queue', queue_record:is_lasting(Q),
            Pid <- [queue_record:pid(Q)], is_pid(Pid)]}.

%% The processes of the lasting classic queues. Their records lack the mirrors, which the previous poll has seen.
-spec classic_processes(progress:memory()) -> [pid()].
classic_processes(Memory) ->
    maps:get(classic, Memory, []) ++ [Pid || #{mirrors := Mirrors} <- maps:values(maps:get(watched, Memory, #{})), Pid <- Mirrors].

%% The nodes that run a replica of a queue.
replica_nodes(Q, Sets, Up) ->
    {Ra, Leader} = queue_record:pid(Q),
    [N || {N, Names} <- Sets, is_map_key(Ra, Names), N =:= Leader orelse lists:member(N, Up)].

%% What is remembered of a queue, with its record and the nodes that run its replicas (`Now`). If these have changed, it may not be whole.
recall(Name, Now, Memory) ->
    case Memory of
        #{Name := #{now := Now} = Seen} -> Seen;
        _ -> (outdated(maps:get(Name, Memory, #{})))#{now => Now}
    end.

outdated(Seen) -> maps:remove(asked, Seen#{whole => false}).

%% Whether the leader of a quorum queue has to be asked in this poll.
-spec is_outdated(progress:survey(), queue_record:resource(), progress:seen()) -> boolean().
is_outdated(Survey, Name, Before) -> not (is_recent(Survey, Name, Before) andalso is_steady(Survey, Before)).

%% Whether a classic queue need not be asked in this poll.
is_at_rest(Survey, Name, #{whole := IsWhole, now := {Q, _}} = Seen) ->
    IsWhole andalso is_recent(Survey, Name, Seen)
        andalso not lists:any(fun(Pid) -> progress:is_hung(Survey, Pid) end, [queue_record:pid(Q) | maps:get(mirrors, Seen, [])]).

%% A fully replicated queue is asked again in every 16th poll, after a minute, or in a fresh poll. Until then its JSON stays.
is_recent(#{fresh := false, turn := Turn, time := Time}, Name, #{asked := Asked}) ->
    Time - Asked < ?LONGEST_REST andalso (Turn + erlang:phash2(Name)) rem 16 > 0;
is_recent(_, _, _) -> false.

%% Whether a queue's leader would answer as before. After the loss of a node, all its queues lack a replica for a long time. Such a queue
%% is the same while its log is, because each election and each change of members adds an entry.
is_steady(Survey, #{whole := true} = Before) -> keeps_up(Survey, Before);
is_steady(#{node := Node, written := Written} = Survey, #{now := {Q, Running, _}, index := Index, facts := #{members := Members}}) ->
    {Ra, _} = queue_record:pid(Q),
    hung(Survey, Running, [?QUEUE_WAL, Ra]) =:= [] andalso lists:all(fun
        ({N, null}) -> N =/= Node;
        ({N, Lag}) -> case Written of #{N := #{Ra := Index}} -> Lag =:= 0; _ -> false end
    end, maps:to_list(Members));
is_steady(_, _) -> false.

%% Whether each replica of a fully replicated queue has written what any of them had at the previous poll.
keeps_up(#{node := Node, written := Written} = Survey, #{now := {Q, Running, _}, due := Had}) ->
    {Ra, _} = queue_record:pid(Q),
    Due = progress:highest_before(Survey, Ra, Running, Had),
    Has = fun(N) -> case Written of #{N := #{Ra := Index}} -> Index >= Due; _ -> false end end,
    is_map_key(Node, Written) andalso hung(Survey, Running, [?QUEUE_WAL, Ra]) =:= []
        andalso (Due =:= Had orelse lists:all(Has, Running)).
