%% Adds, removes and promotes the members of quorum queues.
-module(changes).

-export([outcome/2, start/2]).
-import(remote, [call/4, deadline/1, send/4]).

%% A node with so many bytes above its limit cannot fill up within a second.
-define(AMPLE_SPACE, (4 bsl 30)).

%% Starts changes of different queues. It checks them and moves leaders side by side. Members are added and removed one after
%% the other: a node that starts fifty replicas at once answers nobody for seconds. RabbitMQ refuses within a second, if at all; the end
%% is not waited for.
start(Node, Changes) ->
    Objections = objections:for_changes(Node, Changes),
    Checked = remote:in_parallel(fun(Change) -> check(Node, Objections, Change) end, Changes),
    {Answers, _} = lists:mapfoldl(fun
        (#{target := _} = Change, Roomy) ->
            try change_members(Node, Change, Roomy) catch error:Reason -> {change_rules:failed(Reason), Roomy} end;
        (#{} = Answer, Roomy) -> {Answer, Roomy};
        (Other, Roomy) -> {change_rules:failed(Other), Roomy}
    end, #{}, Checked),
    Answers.

%% Checks a change, and starts it if it only moves the leader. Returns its answer, or what `change_members` needs.
check(Node, Objections, #{<<"key">> := [Host, Name], <<"now">> := Now, <<"next">> := Next}) ->
    try
        [{What, Whom}] = maps:to_list(Next),
        {_, {ok, Q}} = {"there is no such queue", catalog:find(Node, Host, Name)},
        {Ra, _} = Server = queue_record:pid(Q),
        {_, {ok, Servers, Leader}} = {"no leader is responding", call(Node, ra, members, [Server, 1000])},
        %% A node that was reset or forgotten is no longer in the cluster, and still in its queues.
        Nodes = case What of <<"drop">> -> [N || {_, N} <- Servers]; _ -> call(Node, rabbit_nodes, all, []) end,
        {_, [Target]} = {"there is no such node", change_rules:named([Whom], Nodes)},
        {_, true} = {"its members have changed", lists:sort([atom_to_binary(N) || {_, N} <- Servers]) =:= lists:sort(Now)},
        {_, none} = case What of <<"drop">> -> {"", none}; _ -> maps:get({Whom, lists:sort(Now)}, Objections) end,
        %% A leader that hands over to a stopped member takes no writes while it waits for that one.
        {_, false} = {"its replica there is not running",
            What =:= <<"lead">> andalso call(Node, erpc, call, [Target, erlang, whereis, [Ra], 2000]) =:= undefined},
        {_, none} = case What of <<"lead">> -> objections:to_leader(Node, {Ra, Target}, Leader); _ -> {"", none} end,
        {_, false} = {"it is already a member", What =:= <<"add">> andalso lists:member({Ra, Target}, Servers)},
        case What of
            %% RabbitMQ's own function only wraps this one, and its answers differ between versions.
            <<"lead">> -> outcome(send(Node, ra, transfer_leadership, [Server, {Ra, Target}]), deadline(1000));
            _ when What =:= <<"add">>; What =:= <<"drop">> ->
                #{what => What, key => [Host, Name], leader => Server, servers => Servers, target => Target}
        end
    catch
        error:{badmatch, {'EXIT', Reason}} -> change_rules:failed(Reason);
        error:{badmatch, {Why, _}} -> #{refused => unicode:characters_to_binary(Why)}
    end.

%% The members are read again at the last moment: since the check, the agent of a former leader may have begun the same change.
%% A process at the target may be that agent's new replica, which gets a second to become a member.
change_members(Node, #{what := What, key := Key, leader := {Ra, _} = Leader, servers := Servers, target := Target}, Roomy) ->
    IsAdding = What =:= <<"add">>,
    Ask = fun(Module, Function, Arguments) -> call(Node, erpc, call, [Target, Module, Function, Arguments, 1000]) end,
    Traces = [Trace || IsAdding, {Module, Function, Arguments} <- [{erlang, whereis, [Ra]}, {ra_directory, uid_of, [quorum_queues, Ra]}],
        Trace <- [remote:attempt(fun() -> Ask(Module, Function, Arguments) end)], Trace =/= undefined],
    lists:any(fun is_pid/1, Traces) andalso timer:sleep(1000),
    {IsFull, StillRoomy} = case IsAdding of true -> is_full(Ask, Target, Roomy); false -> {false, Roomy} end,
    {ok, Now, _} = call(Node, ra, members, [Leader, 1000]),
    Start = fun(Function, More) -> outcome(send(Node, rabbit_quorum_queue, Function, Key ++ [Target | More]), deadline(1000)) end,
    Answer = case change_rules:next_step(What, {Ra, Target}, Servers, Now, IsFull) of
        {answer, Final} -> Final;
        add ->
            repair_record(Node, Key, Target, false),
            Traces =:= [] orelse leftovers:clear(Node, {Ra, Target}),
            Begun = Start(add_member, [5000]),
            Begun =:= #{} andalso promotion:hold(Node, Leader, {Ra, Target}),
            Begun;
        drop ->
            repair_record(Node, Key, Target, true),
            case is_recorded(Node, Key, Target) of
                true -> Start(delete_member, []);
                false -> remove_unrecorded(Node, Leader, {Ra, Target})
            end
    end,
    {Answer, StillRoomy}.

%% Whether a node's free space is below its limit now. The plan may be some seconds old, RabbitMQ's alarm is later still, and a copy
%% that fills the disk stops all queues of that node until it is restarted.
%% `df` costs a quarter as much as a new replica, so `Roomy` has the time until which a node with ample space is not asked again.
is_full(Ask, Target, Roomy) ->
    Time = deadline(0),
    case Time < maps:get(Target, Roomy, Time) orelse remote:attempt(fun() -> headroom(Ask) end) of
        Bytes when is_integer(Bytes), Bytes >= ?AMPLE_SPACE -> {false, Roomy#{Target => Time + 1000}};
        Bytes -> {is_integer(Bytes) andalso Bytes < 0, Roomy}
    end.

headroom(Ask) ->
    [#{free := Free}] = node_state:space(Ask(os, cmd, [node_state:df(Ask(ra_env, data_dir, []))])),
    Free - queue_record:number(Ask(rabbit_disk_monitor, get_disk_free_limit, [])).

%% After a change that has timed out, a queue's record can disagree with its Raft group. RabbitMQ goes by the record, and would answer
%% `ok` without doing anything.
repair_record(Node, Key, Target, IsMember) ->
    is_recorded(Node, Key, Target) =:= IsMember orelse call(Node, rabbit_quorum_queue, repair_amqqueue_nodes, Key).

is_recorded(Node, [Host, Name], Target) ->
    {ok, Q} = catalog:find(Node, Host, Name),
    lists:member(Target, queue_record:recorded_nodes(Q)).

%% RabbitMQ 4.3 does not record a member that has no replica, so only Ra can remove it.
remove_unrecorded(Node, Leader, Server) -> outcome(send(Node, ra, remove_member, [Leader, Server]), deadline(1000)).

%% The answer to a change that was sent to the node.
-spec outcome(erpc:request_id(), integer()) -> change_rules:answer().
outcome(Request, Deadline) -> change_rules:verdict(remote:attempt(fun() -> remote:response(Request, Deadline) end)).
