%% What the status of a replica says of its quorum queue.
-module(quorum_queue).

-export([assess/5, retargeting/3]).
-export_type([server/0]).
-import(progress, [hung/3]).

-include("../adapter.hrl").

-type server() :: {Name :: atom(), node()}.

%% The agent decodes each group whose text has changed. So among more quorum queues than this, whole ones show new figures seldom.
-define(MANY_QUEUES, 100).
%% For how many milliseconds a new replica may run before it is a member.
-define(JOINS_WITHIN, 10000).
%% The target of a learner whose promotion the adapter holds. No log reaches this index.
-define(HELD, (1 bsl 58)).

%% A queue after one attempt to ask its leader. `Status` is the answer of `sys:get_status`, or `none`. Members that are missing on `Serving`
%% nodes are worth another attempt.
-spec assess(progress:survey(), progress:seen(), progress:seen(), term(), [node()]) -> progress:seen().
assess(#{node := Node, late := Late, sizes := Sizes} = Survey, #{now := {Q, Running, _}} = Before, Attempt, Status, Serving) ->
    {State, Wants} = {state(Status), queue_record:wants(Q, Sizes)},
    case late_leader(Survey, maps:get(server, Attempt), State) of
        [Leader] -> unconfirmed(Survey, Wants, Leader, Before, Attempt);
        [] ->
            Led = with_majority(State, Node, Running ++ Late),
            confirmed(Survey, Led, progress:doubted(group(Survey, Wants, Led, Before, Attempt), Serving), Before)
    end.

%% What a leader knows of its group; none if it does not answer. One that does not lead may know who does.
state(Answer) ->
    try
        Status = lists:nth(5, element(4, Answer)),
        Details = case lists:last(Status) of
            {data, [{"State", {_, Deeper}}]} -> Deeper;         % since RabbitMQ 4.0.6
            _ -> Status
        end,
        case lists:keyfind(ra_server_state, 1, Details) of
            {_, #{id := Id, leader_id := Id} = State} -> State;
            {_, #{leader_id := {_, _} = Leader}} -> {follows, Leader};
            {_, #{id := Id}} -> {follows, Id}
        end
    catch
        _:_ -> none
    end.

%% The node of a leader that has not answered because that node is late. A process that hung before still counts as hung.
late_leader(Survey, _, {follows, Other}) -> late_leader(Survey, Other, none);
late_leader(#{late := Late} = Survey, {Ra, Leader}, none) -> [Leader || lists:member(Leader, Late), hung(Survey, [Leader], [Ra]) =:= []];
late_leader(_, _, _) -> [].

%% A leader that is cut off from the majority goes on calling itself the leader, while the others may have elected another one.
with_majority(#{leader_id := {_, Node}, cluster := Cluster} = State, Node, Running) ->
    Voters = [N || {{_, N}, Peer} <- maps:to_list(Cluster), votes(Peer)],
    case 2 * length(Voters -- Running) < length(Voters) of true -> State; false -> none end;
with_majority(State, _, _) -> State.

votes(#{voter_status := #{membership := Membership}}) -> Membership =:= voter;
votes(_) -> true.

%% What holds or releases the promotion of a member, by the status of its leader: a member to `join`, or nothing if that is `done`.
%% Without a target, Ra takes the end of its log.
-spec retargeting(term(), server(), hold | release) -> {join, map()} | done | {follows, server()} | unknown.
retargeting(Status, Server, What) ->
    case state(Status) of
        #{cluster := #{Server := #{voter_status := #{membership := promotable, uid := Id, target := Target}}}} ->
            Member = #{id => Server, uid => Id, membership => promotable},
            case {What, Target} of
                {hold, _} when Target =/= ?HELD -> {join, Member#{target => ?HELD}};
                {release, ?HELD} -> {join, Member};
                _ -> done
            end;
        #{cluster := #{Server := _}} -> done;
        {follows, Leader} -> {follows, Leader};
        _ -> unknown
    end.

%% The keys about votes, if the agent knows them.
voting(#{takes_learners := true, has_learners := HasLearners}, Learners) ->
    maps:from_list([{votes, 'after-copy'} || HasLearners] ++ [{learners, Learners} || Learners =/= []]);
voting(_, _) -> #{}.

%% Those of some members that did not vote when their leader last answered.
earlier_learners(Members, Before) -> [N || N <- maps:get(learners, Before, []), is_map_key(N, Members)].

%% A queue as its leader sees it. It counts the leader's last entry and not the last committed one, which stays where it is if a majority
%% hangs.
group(Survey, Wants, State, #{now := {Q, Running, _}} = Before, #{server := {Ra, _} = Server} = Attempt) ->
    {resource, Host, queue, Name} = queue_record:name(Q),
    Group = #{key => [Host, Name], wants => Wants},
    Hung = hung(Survey, Running, [?QUEUE_WAL, Ra]),
    case State of
        #{cluster := Cluster, leader_id := {_, Leader}, machine := Machine, log := Log} ->
            #{last_index := Index, last_written_index_term := {Written, _}} = Log,
            {Servers, New} = newcomers(Survey, Cluster, Running, Before),
            Previous = case progress:highest_before(Survey, Ra, Running, maps:get(index, Before, -1)) of -1 -> none; Highest -> Highest end,
            Due = progress:due(Survey, Attempt, Previous, Index),
            Able = [N || {{_, N}, Peer} <- maps:to_list(Cluster), N =:= Leader orelse votes(Peer), lists:member(N, Running -- Hung)],
            Members = maps:from_list([begin
                Needs = case lists:member(N, New) of true -> Index; false -> Due end,
                Has = case N of Leader -> Written; _ -> Matched end,
                {N, case {lists:member(N, Running ++ New), lists:member(N, Able)} of
                    {false, _} -> null;
                    {true, false} -> max(1, Needs - Has);
                    {true, true} -> max(0, Needs - Has)
                end}
            end || {{_, N}, #{match_index := Matched}} <- maps:to_list(Cluster)]),
            Learners = lists:sort([N || {{_, N}, Peer} <- maps:to_list(Cluster), N =/= Leader, not votes(Peer)]),
            CaughtUp = [Id || {{_, N} = Id, #{match_index := Matched, voter_status := #{membership := promotable, target := ?HELD}}}
                <- maps:to_list(Cluster), Matched >= Due, lists:member(N, Running -- Hung)],
            (progress:standing(Members, Able -- New))#{server => Server, servers => Servers, index => Index, due => Due,
                learners => Learners, caught_up => CaughtUp,
                span => {maps:get(smallest_raft_index, Machine, none), Index},
                facts => maps:merge(voting(Survey, Learners),
                    Group#{leader => Leader, bytes => meter:held_bytes(Machine), members => Members})};
        _ ->
            Members = maps:from_keys(queue_record:recorded_nodes(Q), null),
            {Next, Able} = case State of {follows, Other} -> {#{server => Other}, Running -- Hung}; none -> {#{}, []} end,
            Learners = earlier_learners(Members, Before),
            maps:merge(progress:standing(Members, Able),
                Next#{learners => Learners, facts => maps:merge(voting(Survey, Learners), Group#{leader => null, members => Members})})
    end.

%% Since which poll each member is known, and the nodes of the new ones. A new member may have started after its node's processes were
%% listed, and its own copy can delay the next list. Until then it shows as behind, and needs all that the leader has now.
%% The members of a queue that is seen for the first time are new only on late nodes.
newcomers(#{time := Time, answers := Answers}, Cluster, Running, Before) ->
    Known = case Before of #{servers := Earlier} -> Earlier; _ -> maps:map(fun(_, _) -> Time - 1 end, Cluster) end,
    Servers = maps:map(fun(Server, _) -> maps:get(Server, Known, Time) end, Cluster),
    IsUnlisted = fun(N, Since) ->
        not lists:member(N, Running) andalso [At || {Its, _, At} <- Answers, Its =:= N, At =:= never orelse At =< Since] =/= []
    end,
    {Servers, [N || {{_, N} = Server, Since} <- maps:to_list(Servers), not is_map_key(Server, Known) orelse IsUnlisted(N, Since)]}.

%% Completes what this poll has `Seen` of a queue with the keys that only this node's agent needs, and with its JSON.
confirmed(#{node := Node, fresh := IsFresh, time := Time, queue_count := Count} = Survey, State, #{facts := Facts} = Seen, Before) ->
    #{now := {_, _, IsStopped} = Now} = Before,
    #{total := Total} = Meter = meter:read(State, Time, maps:get(meter, Before, meter:new())),
    StraySince = stray_since(Survey, Facts, Before),
    IsLeftover = IsStopped andalso not is_map_key(Node, maps:get(members, Facts))
        orelse StraySince =/= none andalso Time - StraySince >= ?JOINS_WITHIN,
    Group = maps:merge(Facts, maps:from_list(
        [{written, Total} || is_map(State)] ++ [{leftover, true} || IsLeftover]
        ++ [{failed, [Node]} || has_crashed(Survey, Facts)])),
    Text = case not IsFresh andalso Count > ?MANY_QUEUES andalso has_only_grown(Before, Seen) of
        true -> maps:get(group, Before);
        false -> json_text:encoded(Group)
    end,
    Seen#{now => Now, asked => Time, meter => Meter, stray_since => StraySince, latest => Group, group => Text}.

%% A queue whose leader is late: that leader's last answer, or else the queue's record, with the bad news that other nodes have since.
%% Its `index` is forgotten, so that the next answer is not compared with an old one.
unconfirmed(#{node := Node, up := Up, written := Written, late := Late} = Survey, Wants, Leader, #{now := Now} = Before, Attempt) ->
    {Q, Running, _} = Now,
    {{resource, Host, queue, Name}, {Ra, _}, Recorded} = {queue_record:name(Q), queue_record:pid(Q), queue_record:recorded_nodes(Q)},
    Last = case Attempt of #{facts := #{leader := Leader}} -> Attempt; _ -> Before end,
    Earlier = case Last of #{latest := #{leader := Leader} = Latest} -> Latest; _ -> #{members => maps:from_keys(Recorded, null)} end,
    Live = Running ++ [N || N <- Late, N =:= Leader orelse lists:member(N, Up)],
    %% A member may have been removed or added since. The record can show that as late as the leader does.
    Nodes = [N || N <- maps:keys(maps:get(members, Earlier)), lists:member(N, Live ++ Recorded)]
        ++ [Leader | [N || N <- Running, lists:member(N, [Node | Recorded])]],
    {Hung, Due} = {hung(Survey, Running, [?QUEUE_WAL, Ra]), progress:highest_before(Survey, Ra, Running, 0)},
    Members = maps:from_list([{N, case lists:member(N, Live) of
        true -> lists:max([progress:earlier_lag(N, Leader, Last) | [1 || lists:member(N, Hung)]]
            ++ [1 || #{N := #{Ra := Has}} <- [Written], Has < Due]);
        false -> null
    end} || N <- Nodes]),
    Learners = earlier_learners(Members, Last),
    Heading = (voting(Survey, Learners))#{key => [Host, Name], wants => Wants},
    Voters = maps:without(Learners, Members),
    Facts = case 2 * length([N || {N, null} <- maps:to_list(Voters)]) > map_size(Voters) of
        true -> Heading#{leader => null, members => maps:map(fun(_, _) -> null end, Members)};
        false -> maps:merge(maps:with([bytes], Earlier), Heading#{leader => Leader, members => Members})
    end,
    Group = maps:merge(maps:with([written | [failed || has_crashed(Survey, Facts)]], Earlier), Facts),
    Standing = progress:standing(maps:get(members, Facts), []),
    inventory:outdated(maps:merge(Last, Standing#{now => Now, index => none, facts => Facts, latest => Group, learners => Learners,
        caught_up => [], group => case Last of #{latest := Group, group := Text} -> Text; _ -> json_text:encoded(Group) end})).

%% Since when this node runs a replica that the leader does not list, or `none`.
-spec stray_since(progress:survey(), map(), progress:seen()) -> integer() | none.
stray_since(#{node := Node, time := Time}, #{leader := Leader, members := Members}, #{now := {_, Running, _}} = Before) ->
    case {Leader =/= null andalso lists:member(Node, Running) andalso not is_map_key(Node, Members), Before} of
        {false, _} -> none;
        {true, #{stray_since := Since}} when is_integer(Since) -> Since;
        {true, _} -> Time
    end.

%% Whether this node is a member of a queue, and has no process for it. RabbitMQ does not restart a replica that has crashed again and
%% again. In maintenance mode it stops replicas on purpose.
has_crashed(#{node := Node, up := Up, answers := Answers, knows_drained := IsKnown}, #{leader := Leader, members := Members}) ->
    Leader =/= null andalso maps:get(Node, Members, 0) =:= null andalso lists:member(Node, Up)
        andalso IsKnown andalso lists:keymember(Node, 1, Answers).

has_only_grown(#{whole := true, facts := Earlier}, #{whole := true, facts := Facts}) -> Earlier#{bytes => 0} =:= Facts#{bytes => 0};
has_only_grown(_, _) -> false.
