%% Asks this node how far its replicas are.
-module(positions).

-export([poll/2]).
-import(remote, [answer/2, deadline/1]).

%% For each of the `Replicas`: the last index that it has written, how many snapshots it has installed, and its directory while it
%% receives one. No replica has to answer. Before RabbitMQ 3.13 no counter has the index. The table of the current WAL file has it, or
%% else, if the replica has written nothing to that file, the metrics of its last tick.
-define(STORED, "
    Row = fun(Table, Key, Place) -> [element(Place, Found) || Found <- ets:lookup(Table, Key)] end,
    HasCounters = erlang:function_exported(ra_counters, counters, 2),
    [try
        Id = ra_directory:uid_of(quorum_queues, Ra),
        Directories = [ra_env:server_data_dir(quorum_queues, Id) || receive_snapshot <- Row(ra_state, Ra, 2)],
        case HasCounters of
            true ->
                Counters = ra_counters:counters({Ra, node()}, [last_written_index, snapshot_installed]),
                {maps:get(last_written_index, Counters), maps:get(snapshot_installed, Counters), Directories};
            false ->
                Logged = hd(Row(ra_log_open_mem_tables, Id, 3) ++ Row(ra_metrics, Queue, 6) ++ [0]),
                {lists:max([Logged | Row(ra_log_snapshot_state, Id, 2)]), 0, Directories}
        end
    catch
        _:_ -> none
    end || {Ra, Queue} <- Replicas]").

%% The bytes of the snapshots in each of the `Directories`.
-define(SNAPSHOTS, "
    [lists:sum([filelib:file_size(filename:join(Directory, File)) || File <- filelib:wildcard(\"snapshots/*/snapshot.dat\", Directory)])
        || Directory <- Directories]").

%% The groups of a poll, with `position` and `stored` where this node has a replica that is not in sync. Only this node is asked, and
%% nothing is remembered.
poll(#{node := Node} = Survey, Groups) ->
    {Behind, Others} = lists:partition(fun(Seen) -> position:is_behind(Node, Seen) end, Groups),
    Replicas = [{element(1, queue_record:pid(Q)), queue_record:name(Q)} || #{now := {Q, _, _}} <- Behind],
    Stored = for_each(Survey, ?STORED, 'Replicas', Replicas),
    %% A stalled disk holds up this call, and must not hide the other replicas.
    Directories = [Directory || {_, _, [Directory]} <- Stored],
    Sizes = maps:from_list(lists:zip(Directories, for_each(Survey, ?SNAPSHOTS, 'Directories', Directories))),
    [Text || #{group := Text} <- Others]
        ++ [maps:merge(Group, position:keys(Survey, Seen, Its, Sizes)) || {#{latest := Group} = Seen, Its} <- lists:zip(Behind, Stored)].

%% The results of an expression over a list on this node, or `none` for each.
for_each(_, _, _, []) -> [];
for_each(#{node := Node} = Survey, Text, Variable, Values) ->
    case answer(remote:evaluate(Survey, Node, Text, [{Variable, Values}]), deadline(1000)) of
        none -> [none || _ <- Values];
        Results -> Results
    end.
