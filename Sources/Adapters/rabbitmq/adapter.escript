#!/usr/bin/env escript
%%! -setcookie none +S 1:1 +sbwt none +sbwtdcpu none +sbwtdio none
%% Speaks for the quorum queues of a RabbitMQ node: the program for Muster's driver `rabbitmq`.
%%
%%     adapter.escript [NODE [COOKIE_FILE]]      one request per line in, one answer per line out, both JSON
%%
%% Without NODE, or if it is empty, it is the node that a package installs: rabbit@ and the host's short name.
%% It stays connected to its node, as a hidden one without a port of its own, and calls only functions that are there already: the
%% names of queues are data and never become code.
-mode(compile).

main([]) -> main([""]);
main(["" | Rest]) -> main(["rabbit" | Rest]);
main([Name]) -> main([Name, "/var/lib/rabbitmq/.erlang.cookie"]);
main([Given, CookieFile]) ->
    Name = case lists:member($@, Given) of
        true -> Given;
        false -> Given ++ "@" ++ hd(string:split(net_adm:localhost(), "."))
    end,
    Node = list_to_atom(Name),
    try
        Cookie = case read_cookie(CookieFile) of
            {ok, Text} -> binary_to_atom(string:trim(Text));
            {error, Why} -> throw("no cookie in " ++ CookieFile ++ ": " ++ file:format_error(Why))
        end,
        Domain = case lists:member($., Name) of true -> longnames; false -> shortnames end,
        {ok, _} = net_kernel:start(undefined, #{name_domain => Domain}),
        erlang:set_cookie(Node, Cookie),
        runs(Node, 10) orelse throw(absence(Node, CookieFile)),
        code:add_pathsz(call(Node, code, get_path, [])),    % RabbitMQ's own modules read its records, and JSON
        spawn(fun() -> sweep(Node) end),
        ok = io:setopts([binary, {encoding, latin1}]),
        serve(Node, 0, #{})
    catch
        throw:Reason -> io:format(standard_error, "~ts: ~ts~n", [Name, Reason]), halt(1);
        _:Reason -> io:format(standard_error, "~ts: ~0tp~n", [Name, Reason]), halt(1)
    end.

serve(Node, Turn, Memory) ->
    case file:read_line(standard_io) of
        eof -> ok;
        {ok, Line} ->
            runs(Node, 1) orelse throw("does not run any more"),
            {Answer, Next} = case rabbit_json:decode(Line) of
                #{<<"do">> := <<"look">>} = Look -> look(Node, Look, Turn, Memory);
                #{<<"do">> := <<"describe">>} -> {rabbit_json:encode(describe(Node)), Memory};
                #{<<"do">> := <<"change">>} = Change -> {rabbit_json:encode(change(Node, Change)), Memory}
            end,
            ok = file:write(standard_io, [Answer, $\n]),
            serve(Node, Turn + 1, Next)
    end.

%% A node that boots is asked nothing else, for that can hang its boot.
runs(Node, Tries) ->
    (net_kernel:connect_node(Node) andalso (catch call(Node, rabbit, is_running, [])) =:= true)
        orelse (Tries > 1 andalso timer:sleep(500) =:= ok andalso runs(Node, Tries - 1)).

%% The cookie is for RabbitMQ's user alone. A service of another one may have a copy, from systemd's LoadCredential.
read_cookie(File) ->
    case file:read_file(File) of
        {error, eacces} ->
            case file:read_file(filename:join(os:getenv("CREDENTIALS_DIRECTORY", "/"), "erlang.cookie")) of
                {ok, Text} -> {ok, Text};
                _ -> {error, eacces}
            end;
        Answer -> Answer
    end.

%% Why a node does not answer, and what to do about it.
absence(Node, CookieFile) ->
    [Name, Host] = string:split(atom_to_list(Node), "@"),
    IsConnected = lists:member(Node, nodes(connected)),
    case erl_epmd:names(Host) of
        _ when IsConnected -> "RabbitMQ is starting there, or was stopped: rabbitmqctl start_app";
        {ok, Names} ->
            case lists:keymember(Name, 1, Names) of
                true -> "refuses the cookie in " ++ CookieFile;
                false -> ["does not run; on ", Host, " run: ", lists:join(", ", [Other || {Other, _} <- Names])]
            end;
        {error, _} -> ["does not run: no Erlang node runs on ", Host]
    end.

call(Node, Module, Function, Arguments) -> erpc:call(Node, Module, Function, Arguments, 5000).

%% What RabbitMQ says of itself.
describe(Node) ->
    Hosts = [lists:last(string:split(atom_to_binary(Member), "@")) || Member <- call(Node, rabbit_nodes, all, [])],
    Version = call(Node, rabbit_misc, version, []),
    #{broker => iolist_to_binary(["RabbitMQ ", Version]), node => Node, hosts => lists:usort(Hosts)}.

%% Versions that have `list_durable` ask all nodes for `list`, and wait 10 s for one that does not answer.
queues(Node) ->
    IsThere = call(Node, erlang, function_exported, [rabbit_amqqueue, list_durable, 0]),
    List = case IsThere of true -> list_durable; false -> list end,
    [Q || Q <- call(Node, rabbit_amqqueue, List, []), amqqueue:get_type(Q) =:= rabbit_quorum_queue].

%% Those of some nodes that `rabbitmq-upgrade drain` has not put into maintenance mode: it stops their replicas.
working(Node, Nodes) -> call(Node, rabbit_maintenance, filter_out_drained_nodes_local_read, [Nodes]).

%% The names of the processes on each node that answers within 2 s. A leader's state does not show that a follower's process is gone:
%% the follower of an idle queue keeps the leader's index.
processes(Node, Nodes) ->
    Asked = [{N, erpc:send_request(Node, erpc, call, [N, erlang, registered, [], 2000])} || N <- Nodes],
    Deadline = erlang:monotonic_time(millisecond) + 2000,
    [{N, maps:from_keys(Names, true)} || {N, Request} <- Asked, Names <- [catch response(Request, Deadline)], is_list(Names)].

response(Request, Deadline) -> erpc:receive_response(Request, max(0, Deadline - erlang:monotonic_time(millisecond))).

%% The leaders are asked all at once, and have 1.5 s together. A queue whose replicas had everything is asked again every 16th
%% time, when its record or the nodes that run its replicas have changed, or for a fresh look. Until then its JSON is kept, too.
look(Node, Look, Turn, Memory) ->
    IsFresh = maps:get(<<"fresh">>, Look, false),
    Connected = lists:sort([Node | call(Node, erlang, nodes, [])]),
    Up = working(Node, Connected),
    Processes = processes(Node, Connected),
    Sizes = {call(Node, application, get_env, [rabbit, quorum_cluster_size, 3]),
        call(Node, application, get_env, [rabbit, quorum_membership_reconciliation_target_group_size, 0])},
    Asked = [begin
        {Name, {Ra, Leader} = Server} = {amqqueue:get_name(Q), amqqueue:get_pid(Q)},
        Running = [N || {N, Names} <- Processes, is_map_key(Ra, Names), N =:= Leader orelse lists:member(N, Up)],
        {Name, Q, Running, case {maps:get(Name, Memory, none), (Turn + erlang:phash2(Name)) rem 16} of
            {#{now := {Q, Running}, whole := true}, Rest} when Rest > 0, not IsFresh -> at_rest;
            _ -> lists:member(Leader, Running) andalso erpc:send_request(Node, sys, get_status, [Server, 1500])
        end}
    end || Q <- queues(Node)],
    Deadline = erlang:monotonic_time(millisecond) + 1500,
    Next = maps:from_list([{Name, case Request of
        at_rest -> maps:get(Name, Memory);
        _ ->
            State = with_majority(state(Request, Deadline), Node, Running),
            #{group := Group} = Seen = group(Q, wants(Q, Sizes), Running, State, maps:get(Name, Memory, #{})),
            Seen#{now => {Q, Running}, group => rabbit_json:encode(Group)}
    end} || {Name, Q, Running, Request} <- Asked]),
    Groups = lists:join($,, [Group || #{group := Group} <- maps:values(Next)]),
    IsDrained = atom_to_binary(not lists:member(Node, Up)),
    Relays = [",\"relays\":true" || maps:get(<<"contract">>, Look, 1) >= 2],       % earlier agents refuse the key
    {["{\"node\":", rabbit_json:encode(Node), ",\"drained\":", IsDrained, Relays, ",\"groups\":[", Groups, "]}"], Next}.

%% What a leader knows of its group; none if it does not answer, or does not lead.
state(false, _) -> none;
state(Request, Deadline) ->
    try
        Status = lists:nth(5, element(4, response(Request, Deadline))),
        Details = case lists:last(Status) of
            {data, [{"State", {_, Deeper}}]} -> Deeper;         % since RabbitMQ 4.0.6
            _ -> Status
        end,
        {_, #{id := Id, leader_id := Id} = State} = lists:keyfind(ra_server_state, 1, Details),
        State
    catch
        _:_ -> none
    end.

%% A leader that is cut off from the majority goes on calling itself the leader, while the others may have elected another one.
with_majority(#{leader_id := {_, Node}, cluster := Cluster} = State, Node, Running) ->
    Voters = [N || {{_, N}, Peer} <- maps:to_list(Cluster), votes(Peer)],
    case 2 * length(Voters -- Running) < length(Voters) of true -> State; false -> none end;
with_majority(State, _, _) -> State.

votes(#{voter_status := #{membership := Membership}}) -> Membership =:= voter;
votes(_) -> true.

%% How many replicas a queue should have: as many as RabbitMQ gives it, or the size up to which RabbitMQ grows it by itself.
%% With a lower number Muster would remove again and again what RabbitMQ adds.
wants(Q, {Initial, Target}) ->
    Argument = fun(Name, Default) ->
        case rabbit_misc:table_lookup(amqqueue:get_arguments(Q), Name) of {_, Number} -> Number; undefined -> Default end
    end,
    Policies = [Policy || Policy <- [amqqueue:get_policy(Q), amqqueue:get_operator_policy(Q)], is_list(Policy)],
    Targets = [proplists:get_value(<<"target-group-size">>, proplists:get_value(definition, Policy, []), 0) || Policy <- Policies],
    Sizes = [Argument(<<"x-quorum-initial-group-size">>, Initial), Argument(<<"x-quorum-target-group-size">>, 0), Target | Targets],
    min(lists:max(Sizes), 64).      % the most that Muster takes

%% A replica that has what was committed at the look before holds everything: the rest is on its way.
group(Q, Wants, Running, State, Before) ->
    {resource, Host, queue, Name} = amqqueue:get_name(Q),
    Group = #{key => [Host, Name], wants => Wants},
    case State of
        none ->
            Nodes = case amqqueue:get_type_state(Q) of
                #{nodes := #{} = Map} -> maps:keys(Map);        % since RabbitMQ 4.3
                #{nodes := List} -> List
            end,
            #{whole => false, group => Group#{leader => null, members => maps:from_list([{N, null} || N <- Nodes])}};
        #{cluster := Cluster, commit_index := Commit, leader_id := {_, Leader}, machine := Machine} ->
            Servers = maps:keys(Cluster),
            Due = case Before of #{servers := Servers, commit := Then} -> Then; _ -> Commit end,
            Members = maps:from_list([{N, case {lists:member(N, Running), votes(Peer)} of
                _ when N =:= Leader -> 0;
                {false, _} -> null;
                {true, false} -> max(1, Due - Has);
                {true, true} -> max(0, Due - Has)
            end} || {{_, N}, #{match_index := Has} = Peer} <- maps:to_list(Cluster)]),
            Bytes = maps:get(enqueue_message_bytes, Machine) + maps:get(checkout_message_bytes, Machine),
            #{whole => lists:usort(maps:values(Members)) =:= [0], servers => Servers, commit => Commit,
              group => Group#{leader => Leader, bytes => Bytes, members => Members}}
    end.

%% Starts one change. RabbitMQ refuses within a second, if at all; the end is not waited for.
change(Node, #{<<"key">> := [Host, Name], <<"now">> := Now, <<"next">> := Next}) ->
    try
        [{What, Whom}] = maps:to_list(Next),
        {_, {ok, Q}} = {"there is no such queue", call(Node, rabbit_amqqueue, lookup, [rabbit_misc:r(Host, queue, Name)])},
        {_, [Target]} = {"there is no such node", [N || N <- call(Node, rabbit_nodes, all, []), atom_to_binary(N) =:= Whom]},
        {Ra, _} = Server = amqqueue:get_pid(Q),
        {_, {ok, Servers, _}} = {"no leader answers", call(Node, ra, members, [Server, 1000])},
        {_, true} = {"its members are others now", lists:sort([atom_to_binary(N) || {_, N} <- Servers]) =:= lists:sort(Now)},
        {_, none} = objection(Node, What, Target, [N || {_, N} <- Servers]),
        %% A leader that hands over to a stopped member takes no writes while it waits for that one.
        {_, false} = {"its replica there does not run",
            What =:= <<"lead">> andalso call(Node, erpc, call, [Target, erlang, whereis, [Ra], 2000]) =:= undefined},
        {_, false} = {"it is a member already", What =:= <<"add">> andalso lists:member({Ra, Target}, Servers)},
        {Function, Arguments} = case What of
            <<"add">> -> clear(Node, {Ra, Target}), {add_member, [Host, Name, Target, 5000]};
            <<"drop">> -> {delete_member, [Host, Name, Target]};
            <<"lead">> -> {transfer_leadership, [Q, Target]}
        end,
        case catch erpc:receive_response(erpc:send_request(Node, rabbit_quorum_queue, Function, Arguments), 1000) of
            ok -> #{};
            {migrated, _} -> #{};
            {'EXIT', {{erpc, timeout}, _}} -> #{};
            Refusal -> #{refused => iolist_to_binary(io_lib:format("~0tp", [Refusal]))}
        end
    catch
        error:{badmatch, {Why, _}} -> #{refused => unicode:characters_to_binary(Why)}
    end.

%% Why a node gets neither a replica nor the lead now. If two nodes do not reach each other, RabbitMQ elects a leader that reaches
%% both: a queue that is led by one of the two takes no writes for half a minute.
objection(_, <<"drop">>, _, _) -> {"", none};
objection(Node, _, Target, Members) ->
    ByNode = answering(fun(Module, Function, Arguments) -> call(Node, Module, Function, Arguments) end, [Target | Members]),
    ByTarget = answering(fun(Module, Function, Arguments) ->
        call(Node, erpc, call, [Target, Module, Function, Arguments, 2000])
    end, Members),
    case {lists:member(Target, ByNode), ByNode -- [Target | ByTarget], working(Node, [Target])} of
        {false, _, _} -> {io_lib:format("~ts does not answer ~ts", [Target, Node]), Target};
        {_, [Lost | _], _} -> {io_lib:format("~ts does not answer ~ts", [Lost, Target]), Lost};
        {_, _, []} -> {io_lib:format("~ts is in maintenance mode", [Target]), Target};
        _ -> {"", none}
    end.

%% Those of some nodes that answer another one, which `Ask` asks. For up to a minute a connection looks well that is cut.
answering(Ask, Nodes) ->
    try
        Connected = [Ask(erlang, node, []) | Ask(erlang, nodes, [])],
        Asked = [Node || Node <- lists:usort(Nodes), lists:member(Node, Connected)],
        [Node || {ok, Node} <- Ask(erpc, multicall, [Asked, erlang, node, [], 1000])]
    catch
        error:_ -> []
    end.

%% RabbitMQ sometimes leaves the process of a replica behind that it has removed, and then takes no new one there.
clear(Node, Server) ->
    catch call(Node, gen_statem, stop, [Server, {shutdown, delete}, 2000]),
    catch call(Node, ra, force_delete_server, [quorum_queues, Server]).

%% Deletes the replicas that were removed while this node was down: they have a name, no process, and no place in their group.
sweep(Node) ->
    Names = [Ra || {Ra, _} <- call(Node, ra_directory, list_registered, [quorum_queues])],
    [call(Node, ra, force_delete_server, [quorum_queues, {Ra, Node}]) || Q <- queues(Node),
        {Ra, _} = Leader <- [amqqueue:get_pid(Q)], lists:member(Ra, Names), call(Node, erlang, whereis, [Ra]) =:= undefined,
        {ok, Servers, _} <- [call(Node, ra, members, [Leader, 1000])], not lists:member({Ra, Node}, Servers)].
