%% Asks the node for its settings, alarms and free space.
-module(node_facts).

-export([poll/3, problems/1, split_off/1]).
-import(json_text, [text/2]).
-import(progress, [running/2]).
-import(remote, [answer/2, asking/1, call/4, deadline/1, send/4]).

%% For how many milliseconds a look uses the free space and the settings that an earlier one has read.
-define(KEPT_FOR, 4000).

%% The keys that describe the node, and the memory for the next poll. `Queues` are those that are no quorum queues.
-spec poll(progress:survey(), [queue_record:queue()], progress:memory()) -> {map(), progress:memory()}.
poll(#{node := Node} = Survey, Queues, Memory) ->
    AskedAlarms = send(Node, rabbit_alarm, get_alarms, []),
    Settings = settings(Survey, maps:get(settings, Memory, #{})),
    Disk = disk(Survey, Settings, maps:get(disk, Memory, #{})),
    Alarms = answer(AskedAlarms, deadline(1500)),
    WithSplit = node_state:merge_split(Survey, split_off(Survey), Memory),
    {Known, Unknown} = lists:partition(fun(Q) -> queue_record:kind(Q) =/= unknown end, lists:filter(fun queue_record:is_lasting/1, Queues)),
    Watched = watch:queues(Survey, Known, maps:get(restarts, Settings, false), maps:get(watched, Memory, #{})),
    Quorums = watch:quorums(Survey, watched_group:quorum_keys(Survey, Settings, Known), maps:get(quorums, Memory, #{})),
    Suspects = case [Id || {N, Id} <- maps:keys(maps:get(silent, Survey)), N =:= Node] of
        [] -> #{};
        Silent -> maps:with(Silent, hung_process:suspects(Node, maps:values(maps:get(groups, Memory)), Known))
    end,
    Hangs = hangs:poll(Survey, Suspects, maps:get(hangs, Memory, #{})),
    Next = WithSplit#{settings => Settings, disk => Disk, watched => Watched, quorums => Quorums, hangs => Hangs},
    {node_state:keys(Survey, Alarms, Unknown, os:getenv("MUSTER_RABBITMQ_RACK", ""), Next), Next}.

%% The nodes outside the largest side of a split Mnesia, or `none` if no answer comes. Mnesia does not merge when the nodes reach each
%% other again. RabbitMQ's list of partitions is not enough, because it can keep a node that has joined again.
split_off(#{node := Node} = Survey) ->
    case (asking(Node))(erlang, whereis, [mnesia_sup]) =/= undefined andalso (asking(Node))(rabbit_node_monitor, partitions, []) of
        [_ | _] ->
            Asked = [send(Node, erpc, call, [N, mnesia_lib, val, [{current, db_nodes}], 1000]) || N <- running(Survey, rabbit)],
            Deadline = deadline(1000),
            node_state:outside_largest([Side || Request <- Asked, [_ | _] = Side <- [answer(Request, Deadline)]]);
        none -> none;
        _ -> []
    end.

is_due(#{fresh := false}, #{until := Until}) -> deadline(0) >= Until;
is_due(_, _) -> true.

%% What changes seldom. If an answer does not come, the last one stands for a while.
settings(#{node := Node} = Survey, Kept) ->
    case is_due(Survey, Kept) of
        false -> Kept;
        true ->
            Asked = [{Key, send(Node, Module, Function, Arguments)} || {Key, Module, Function, Arguments} <- [
                %% The cluster's name is no identity: by default each node makes one up from its own name.
                {cluster, rabbit_runtime_parameters, value_global, [internal_cluster_id]},
                {nodes, rabbit_nodes, all, []},
                {khepri, rabbit_feature_flags, is_enabled, [khepri_db, non_blocking]},
                {limit, rabbit_disk_monitor, get_disk_free_limit, []},
                {node_tags, application, get_env, [rabbit, node_tags, []]},
                {zone_tag, application, get_env, [rabbit, quorum_queue_member_placement_tag, undefined]},
                {directory, ra_env, data_dir, []},
                {shrinks, erlang, function_exported, [rabbit_quorum_queue, force_shrink_member_to_current_member, 2]},
                {starts_raft, erlang, function_exported, [rabbit_ra_systems, ensure_started, 0]},
                {size_policy, rabbit_registry, lookup_module, [operator_policy_validator, 'target-group-size']},
                {restarts, erlang, function_exported, [rabbit_stream_coordinator, restart_stream, 2]}]],
            Deadline = deadline(1500),
            Answers = [{Key, Value} || {Key, Request} <- Asked, Value <- [answer(Request, Deadline)], Value =/= none],
            node_state:merge_settings(Survey, Kept#{until => deadline(?KEPT_FOR)}, maps:from_list(Answers))
    end.

%% The size and the free space of the file system with the quorum queues. RabbitMQ's own monitor knows no size, and may be 10 s behind.
%% So the node runs `df`, as that monitor does: the agent's user may not enter the directory. A `df` that hangs gets no successor.
disk(_, _, #{request := {Request, Started}} = Kept) ->
    Next = (maps:remove(request, Kept))#{until => deadline(?KEPT_FOR)},
    try erpc:wait_response(Request, 1000) of
        no_response -> Kept;
        {response, Output} ->
            case node_state:space(Output) of
                [Space] -> Next#{space => Space, measured => Started};
                [] -> maps:remove(space, Next)
            end
    catch
        _:_ -> maps:remove(space, Next)
    end;
disk(#{node := Node} = Survey, #{directory := Directory} = Settings, Kept) ->
    case is_due(Survey, Kept) of
        false -> Kept;
        true -> disk(Survey, Settings, Kept#{request => {send(Node, os, cmd, [node_state:df(Directory)]), deadline(0)}})
    end;
disk(_, _, Kept) -> Kept.

%% What keeps Muster from working with this node, whatever the state of the cluster. It changes nothing.
problems(Node) ->
    Version = call(Node, rabbit_misc, version, []),
    Missing = [{Module, Function, Arity} || {Module, Function, Arity} <- [
        {rabbit_quorum_queue, add_member, 4}, {rabbit_quorum_queue, delete_member, 3}, {ra, transfer_leadership, 2},
        {ra, force_delete_server, 2}, {ra, members, 2}],
        not lists:member({Function, Arity}, call(Node, Module, module_info, [exports]))],
    Survey = survey:take(Node),
    Settings = settings(Survey, #{}),
    [text("RabbitMQ ~ts lacks ~ts:~ts/~b, which moves need: use a version listed in Muster's manual", [Version, Module, Function, Arity])
        || {Module, Function, Arity} <- Missing]
    ++ [text("`df` fails for ~ts on ~ts, so copies may fill its disk: make it work for RabbitMQ's user", [Directory, Node])
        || #{directory := Directory} <- [Settings], Disk <- [disk(Survey, Settings, #{})],
        not is_map_key(space, Disk), not is_map_key(request, Disk)].
