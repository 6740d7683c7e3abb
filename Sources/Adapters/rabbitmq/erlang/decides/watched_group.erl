%% What the answers of their members say of Khepri, the stream coordinator, streams and classic queues.
-module(watched_group).

-export([assess_queue/4, assess_quorum/5, latest_role/2, quorum_keys/3]).
-import(progress, [hung/3, running/2]).

-include("../adapter.hrl").

%% Khepri's process also runs while Mnesia is in use. The stream coordinator starts with the first stream, and then stays.
quorum_keys(Survey, Settings, Queues) ->
    HasKhepri = maps:get(khepri, Settings, running(Survey, rabbitmq_metadata) =/= []) =:= true,
    HasStreams = running(Survey, rabbit_stream_coordinator) =/= [] orelse lists:any(fun(Q) -> queue_record:kind(Q) =:= stream end, Queues),
    [<<"Khepri">> || HasKhepri] ++ [<<"stream coordinator">> || HasStreams].

%% One of RabbitMQ's own Raft groups, or an empty map if its members are unknown; and the nodes whose members may only be busy.
%% Each member has answered `ra:local_query` and `ra:members`, or `none`.
-spec assess_quorum(progress:survey(), binary(), [{node(), term(), term()}], progress:seen(), progress:seen()) ->
    {progress:seen(), [node()]}.
assess_quorum(#{fresh := IsFresh, late := Late} = Survey, Key, Answers, Before, Attempt) ->
    Ra = maps:get(Key, ?QUORUMS),
    Running = running(Survey, Ra),
    Views = [{N, Index, Leader, [Member || {_, Member} <- Servers]} || {N, {ok, {{Index, _}, _}, Leader}, {ok, Servers, _}} <- Answers],
    Answering = [N || {N, _, _, _} <- Views],
    Hung = hung(Survey, Running, [?QUORUM_WAL, Ra]),
    %% A process that misses one regular poll may only be busy.
    Mute = (Running -- Answering) -- Late,
    Busy = [N || not IsFresh, #{mute := Earlier} <- [Before], N <- Mute -- (Earlier ++ Hung)],
    Leading = [View || {N, _, {_, N}, _} = View <- Views],
    Nodes = hd([Listed || {_, _, _, Listed} <- Leading ++ Views] ++ [maps:get(nodes, Before, [])]),
    Unheard = [N || N <- Nodes -- Answering, lists:member(N, Busy ++ Late)],
    Named = [N || {_, _, {_, N}, _} <- Views] ++ [N || Views =:= [], #{leader := N} <- [Before]],
    Followers = fun(Leader) -> [{N, Index} || {N, Index, {_, Its}, _} <- Views, Its =:= Leader, lists:member(N, Nodes)] end,
    Led = hd([{Leader, Indexes} || Leader <- [N || {N, _, _, _} <- Leading] ++ [N || N <- Named, lists:member(N, Unheard)],
        Indexes <- [Followers(Leader)], 2 * (length(Indexes) + length(Unheard)) > length(Nodes)] ++ [{null, []}]),
    Members = #{nodes => Nodes, answering => Answering, unheard => Unheard, hung => Hung},
    Seen = case Nodes of
        [] -> #{};
        _ -> (watched(Survey, #{kind => quorum, key => [Key], handsOver => true}, Members, Led, Before, Attempt))#{mute => Mute}
    end,
    {Seen, Busy}.

%% A stream or a classic queue. Each member comes with the role that the record gives it, and its answer.
-spec assess_queue(progress:survey(), [{node(), atom(), {ok, term()} | error}], progress:seen(), progress:seen()) -> progress:seen().
assess_queue(#{time := Time, live := Live, late := Late} = Survey, Answers, #{now := {Q, _} = Now} = Before, Attempt) ->
    Nodes = [N || {N, _, _} <- Answers],
    Answered = [{N, view(Role, Answer)} || {N, Role, {ok, Answer}} <- Answers],
    Unheard = [N || N <- Nodes, lists:member(N, Late), lists:member(N, Live), not lists:keymember(N, 1, Answered)],
    Members = case queue_record:kind(Q) of
        stream -> #{answering => [N || {N, _} <- Answered], hung => hung_members(Survey, Q, Nodes)};
        _ -> #{answering => [], hung => []}
    end,
    Led = writer([{N, View} || {N, [View]} <- Answered], [N || N <- Unheard, N =:= queue_record:recorded_writer(queue_record:kind(Q), Q)]),
    Seen = watched(Survey, heading(Survey, Q, Nodes), Members#{nodes => Nodes, unheard => Unheard}, Led, Before, Attempt),
    Seen#{now => Now, asked => Time}.

%% A watched group, from the indexes of the members that follow its leader. `Unheard` members run, but have not answered in time. They
%% keep their earlier lag, and so do all members if the leader is one of them.
watched(Survey, Group, #{nodes := Nodes, answering := Answering, unheard := Unheard, hung := Hung}, {Leader, Indexes}, Before, Attempt) ->
    Index = proplists:get_value(Leader, Indexes, none),
    Due = progress:due(Survey, Attempt, maps:get(index, Before, none), Index),
    {Measured, Able} = case lists:member(Leader, Unheard) of
        true -> {[{N, progress:earlier_lag(N, Leader, Before)} || {N, _} <- Indexes], []};
        false -> {[{N, max(0, Due - Has)} || {N, Has} <- Indexes], Answering -- Hung}
    end,
    Lags = maps:from_list(Measured ++ [{N, progress:earlier_lag(N, Leader, Before)} || Leader =/= null, N <- Unheard]),
    Members = maps:from_list([{N, case Leader =/= null andalso lists:member(N, Hung) of
        true -> max(1, maps:get(N, Lags, 1));
        false -> maps:get(N, Lags, null)
    end} || N <- Nodes]),
    Facts = Group#{leader => Leader, members => Members, relayed => true},
    #{whole := IsWhole} = Standing = progress:standing(Members, Able),
    Standing#{whole := IsWhole andalso Unheard =:= [], nodes => Nodes, leader => Leader, index => Index, due => Due, facts => Facts,
        group => case Before of #{facts := Facts, group := Text} -> Text; _ -> json_text:encoded(Facts) end}.

%% A member's role, epoch and index; nothing if it does not run. A classic queue has no index: a mirror is in sync, or 1 behind.
view(stream, {Role, #{offset := Offset} = Counters}) -> [{Role, maps:get(epoch, Counters, 0), Offset}];
view(behind, true) -> [{mirror, 0, -1}];
view(Role, true) -> [{Role, 0, 0}];
view(_, _) -> [].

%% The role and counters of a stream's member, if its node has those of a writer and perhaps of a replica.
-spec latest_role(map(), term()) -> {writer | replica, map()}.
latest_role(Writer, Replica) ->
    case view(stream, {any, Replica}) > view(stream, {any, Writer}) of true -> {replica, Replica}; false -> {writer, Writer} end.

%% While the supervisor of a node's members does not list them, it is unknown which of them hang.
hung_members(Survey, Stream, Nodes) -> hung(Survey, Nodes, [osiris_server_sup, queue_record:stream_id(Stream)]).

%% The writer with the latest epoch, and the indexes of the members in that epoch. If none has answered, it may be a `Late` one.
writer(Views, Late) ->
    case {lists:reverse(lists:sort([{Epoch, N} || {N, {writer, Epoch, _}} <- Views])), Late} of
        {[], []} -> {null, []};
        {[], [Writer | _]} -> {Writer, [{N, Index} || {N, {_, _, Index}} <- Views]};
        {[{Epoch, Writer} | _], _} -> {Writer, [{N, Index} || {N, {_, Its, Index}} <- Views, Its =:= Epoch]}
    end.

heading(#{restarts := Restarts} = Survey, Q, Nodes) ->
    {resource, Host, queue, Name} = queue_record:name(Q),
    maps:from_list([{key, [Host, Name]}, {kind, queue_record:kind(Q)} | case queue_record:kind(Q) of
        stream ->
            [{handsOver, true} || Restarts]
                ++ [{wants, min(max(1, queue_record:number(Size)), 64)}
                    || not maps:get(overview, Survey, false), [Size | _] <- [queue_record:declared_size(Q) ++ implied_size(Nodes)]];
        _ -> [{needs, 1}]
    end]).

%% By default a stream gets a member on each node, and RabbitMQ does not record that number. Three members are enough. Fewer may be what is
%% left after a loss, which nothing tells from a stream that was declared in a smaller cluster.
-spec implied_size([node()]) -> [pos_integer()].
implied_size(Nodes) -> [3 || length(Nodes) < 3].
