%% Commands and explanations for operators.
-module(advice).

-export([absence/3, forget/1, recovery/2, remedies/2, resize/1, tool/2]).
-export_type([probe/0]).
-import(json_text, [text/2]).

-include("../adapter.hrl").

%% What is known of a node that does not answer: it is `connected`; a node with the same name before the `@` `listens`, and tells its full
%% name; its host has only `others`; or its host's epmd cannot be asked.
-type probe() :: connected | {listens, string() | unknown} | {others, [string()]} | {error, term()}.

%% Erlang for `rabbitmqctl eval`. `Q` is the queue that the first two arguments name. `R` names a Raft group, and `Ns` its nodes.
-define(QUEUE, "{ok, Q} = rabbit_amqqueue:lookup(rabbit_misc:r(_1, queue, _2)), ").

-define(REPLICAS, ?QUEUE "{R, _} = amqqueue:get_pid(Q), [{_, Ns}] = rabbit_amqqueue:info(Q, [members]), ").

%% `Best` has the newest log among the nodes that are `Up`. It fails if one of them does not answer, or if a majority has returned.
-define(SURVIVORS, "Up = [N || N <- [node() | nodes()], lists:member(N, Ns)], 2 * length(Up) > length(Ns) andalso error(majority_is_up), "
    "{_, _, Best} = lists:max([begin {ok, #{log := #{last_written_index_term := {I, T}}}, _} = ra:member_overview({R, N}), {T, I, N} end "
    "|| N <- Up]), ").

%% Ends the members of `R` that hang, starts those that have stopped in the Raft system `S`, and fails unless the group then has a leader
%% and all its members on running nodes answer. They keep their logs. A member that is reading its log is slow, and does not hang.
-define(REVIVAL, "Up = [N || N <- [node() | nodes()], lists:member(N, Ns)], "
    "[catch exit(erpc:call(N, erlang, whereis, [R], 5000), kill) || N <- Up, "
    "try sys:statistics({R, N}, get), false catch exit:{timeout, _} -> true; exit:_ -> false end, "
    "[Row] <- [catch erpc:call(N, ets, lookup, [ra_state, R], 5000)], not lists:member(element(2, Row), [init, recover])], "
    "timer:sleep(1000), [ra:restart_server(S, {R, N}) || N <- Up], {ok, Ms, Leader} = ra:members([{R, N} || N <- Up], 20000), "
    "[sys:statistics(M, get) || {_, N} = M <- Ms, lists:member(N, Up)], {leader, Leader}").

%% The agent passes on the remedy for an alarm only if it has at most so many bytes.
-define(LONGEST_REMEDY, 255).

%% Why a node does not answer, and what to do about it.
-spec absence(string(), file:filename(), probe()) -> unicode:chardata().
absence(Name, CookieFile, Probe) ->
    [_, Host] = string:split(Name, "@"),
    case Probe of
        connected -> "RabbitMQ is starting there, or was stopped: rabbitmqctl start_app";
        {listens, Own} when Own =/= Name, Own =/= unknown -> ["the node there is named ", Own, ": set driver.rabbitmq.node to that name"];
        {listens, _} ->
            ["rejects the cookie in ", CookieFile, ", or requires TLS: for that, put ERL_FLAGS in driver.adapter.environment_file"];
        {others, Others} -> ["is not running; the Erlang nodes on ", Host, " are: ", lists:join(", ", Others)];
        {error, nxdomain} -> ["the host name ", Host, " does not resolve: check driver.rabbitmq.node, and DNS or /etc/hosts"];
        {error, _} -> ["is not running: there is no Erlang node on ", Host]
    end.

%% What an operator runs for an alarm.
-spec remedies(node(), progress:memory()) -> #{atom() | binary() => binary()}.
remedies(Node, #{settings := Settings, split_off := SplitOff, hangs := #{hung := Hung}}) ->
    Choices = [{?RAFT_DOWN, [start_raft(Node) || maps:get(starts_raft, Settings, false)] ++ [rejoin([Node])]}
        | [{Alarm, end_process(Node, Id, Part, Settings)} || {Alarm, Id, Part} <- hung_process:alarms(Hung)]],
    maps:from_list([{Alarm, Command} || {Alarm, Commands} <- Choices, [Command | _] <- [lists:filter(fun is_shown/1, Commands)]]
        ++ [{?SPLIT, rejoin(SplitOff)} || SplitOff =/= []]).

is_shown(Command) -> byte_size(Command) =< ?LONGEST_REMEDY andalso json_text:printable(Command, ?LONGEST_REMEDY) =:= Command.

%% A restart of RabbitMQ would also do that, but loses the transient messages in the node's classic queues.
start_raft(Node) ->
    eval(Node, "rabbit_ra_systems:ensure_started(), [] = [R || S <- [coordination, quorum_queues], "
        "{R, _} <- ra_directory:list_registered(S), whereis(R) == undefined, ra:restart_server(S, {R, node()}) /= ok]", "").

%% The commands that end a hung process, the best one first. Its successor reads the same files, and each fails unless that one answers.
%% A restart of a whole stream stops its writes for up to half a minute.
end_process(Node, Name, wal, _) ->
    [eval(Node, ["W = ", atom_to_list(Name), ", exit(whereis(W), kill), timer:sleep(1000), sys:statistics(W, get, 60000), ok"], "")];
end_process(Node, Id, {stream, {resource, Host, queue, Name}}, Settings) ->
    [eval(Node, "F = fun() -> element(2, rabbit_stream_coordinator:local_pid(binary_to_list(_1))) end, "
        "exit(F(), kill), timer:sleep(10000), sys:statistics(F(), get), ok", quoted(Id))
        | [eval(Node, "{ok, _} = rabbit_stream_coordinator:restart_stream(rabbit_misc:r(_1, queue, _2))", [quoted(Host), " ", quoted(Name)])
            || maps:get(restarts, Settings, false)]];
end_process(Node, Ra, _, _) ->
    [eval(Node, "R = binary_to_atom(_1), exit(whereis(R), kill), timer:sleep(1000), {ok, _, _} = ra:members(R, 30000)",
        quoted(atom_to_binary(Ra)))].

quoted(Word) -> [$', binary:replace(Word, <<"'">>, <<"'\\''">>, [global]), $'].

%% Before RabbitMQ 3.13 no policy sets the size of a queue.
resize(#{size_policy := {error, _}}) -> [{resize, <<"muster topics set {name} --partitions 1 --replicas {replicas}">>}];
resize(_) -> [].

%% The procedures for what Muster does not repair. Those that keep the data come first.
recovery(Node, #{settings := Settings, quorums := Quorums} = Memory) ->
    Shrinks = maps:get(shrinks, Settings, true),
    Deletion = #{action => <<"delete it, and declare it again">>, risk => <<"all its messages are lost">>,
        command => text("~ts delete_queue -p {1} -- {2}", [tool("rabbitmqctl", Node)])},
    %% No stream can be changed without the coordinator.
    ChangesStreams = case Quorums of #{<<"stream coordinator">> := #{leader := null}} -> false; _ -> true end,
    [force_quorum(Node, Key) || Shrinks, Key <- maps:keys(Quorums)]
    ++ [#{'when' => When, kind => quorum, name => Key, action => <<"restart its stopped or hung members">>,
        command => eval(Node, ["S = coordination, R = ", atom_to_list(Ra), ", Ns = [node() | nodes()], " ?REVIVAL], "")}
        || {Key, Ra} <- maps:to_list(?QUORUMS), When <- ['member-stopped', 'no-leader']]
    ++ [#{'when' => 'no-leader', action => <<"restart its stopped or hung replicas">>,
        command => eval(Node, ?REPLICAS "S = quorum_queues, " ?REVIVAL, "{1} {2}")}]
    ++ [end_classic(Node, When) || [yes || #{stuck := [_ | _]} <- maps:values(maps:get(watched, Memory, #{}))] =/= [],
        When <- ['member-stopped', 'no-leader']]
    ++ [#{'when' => 'quorum-lost', action => <<"shrink it to its newest surviving replica, from which Muster rebuilds the others">>,
        risk => <<"messages that only the lost nodes had are lost, and these nodes must not return with their data">>,
        command => eval(Node, ?REPLICAS ?SURVIVORS
            "ok = erpc:call(Best, rabbit_quorum_queue, force_shrink_member_to_current_member, [_1, _2])", "{1} {2}")} || Shrinks]
    ++ [Procedure#{kind => stream}
        || ChangesStreams, Procedure <- stream_recovery(Node, Settings) ++ [Deletion#{'when' => 'all-lost'}]]
    ++ [Deletion#{'when' => 'quorum-lost', action => <<"delete it and declare it again, because this RabbitMQ cannot force a quorum">>}
        || not Shrinks]
    ++ [Deletion#{'when' => 'all-lost'}, Deletion#{'when' => 'all-lost', kind => 'classic queue'}].

%% The command ends only processes that neither answer nor work for 10 s, and fails unless the queue then answers.
end_classic(Node, When) ->
    #{'when' => When, kind => 'classic queue', action => <<"end its hung process, which RabbitMQ then replaces">>,
        risk => <<"its transient messages are lost, unless a mirror has them">>,
        command => eval(Node, "F = fun() -> " ?QUEUE "[amqqueue:get_pid(Q) | try amqqueue:get_slave_pids(Q) catch _:_ -> [] end] end, "
            "W = fun(P) -> element(2, rpc:pinfo(P, reductions)) end, "
            "[exit(P, kill) || P <- F(), B <- [W(P)], try sys:statistics(P, get, 10000), false catch _:_ -> W(P) - B < 100000 end], "
            "timer:sleep(5000), [sys:statistics(P, get, 60000) || P <- F()], ok", "{1} {2}")}.

%% This is what `force_standalone_khepri_boot` does. But that keeps only one node, and any other would lose its replicas in a reset.
force_quorum(Node, Key) ->
    #{'when' => 'quorum-lost', kind => quorum, name => Key, action => <<"shrink it to its surviving members">>,
        risk => <<"changes that only the lost nodes had are lost, and these nodes must not return with their data">>,
        command => eval(Node, ["R = ", atom_to_list(maps:get(Key, ?QUORUMS)), ", {ok, Ms, _} = ra:members({local, {R, node()}}), "
            "Ns = [N || {_, N} <- Ms], " ?SURVIVORS "ok = ra_server_proc:force_shrink_members_to_current_member({R, Best}), "
            "[begin timer:sleep(3000), {ok, _, _} = ra:add_member({R, Best}, {R, N}) end || N <- Up -- [Best]]"], "")}.

%% A stream shows no change of its members until the remaining ones are a majority, so all lost ones are removed together.
stream_recovery(Node, Settings) ->
    Removal = #{action => <<"remove its replicas on {nodes}">>, command => delete_replicas(Node, "{nodes}")},
    [Removal#{'when' => 'quorum-lost', risk => <<"messages that only the lost nodes had are lost">>},
        Removal#{'when' => 'member-lost'},
        #{'when' => 'too-few', action => <<"add a replica on {spare}">>,
            command => eval(Node, "ok = rabbit_stream_queue:add_replica(_1, _2, binary_to_atom(_3))", "{1} {2} {spare}")}
        | [#{'when' => When, action => <<"restart it">>,
            command => eval(Node, ?QUEUE "{ok, _} = rabbit_stream_coordinator:restart_stream(Q)", "{1} {2}")}
            || maps:get(restarts, Settings, false), When <- ['member-stopped', 'no-leader']]].

%% Some packages leave `rabbitmq-streams` out of PATH, and that of RabbitMQ 3.10 refuses a node that is down.
delete_replicas(Node, Lost) ->
    eval(Node, ?QUEUE "#{name := S} = amqqueue:get_type_state(Q), "
        "[{ok, ok, _} = rabbit_stream_coordinator:delete_replica(S, binary_to_atom(N)) || N <- string:lexemes(_3, \",\")]",
        "{1} {2} " ++ Lost).

%% Names are arguments, so they never become code.
eval(Node, Code, Arguments) ->
    iolist_to_binary([tool("rabbitmqctl", Node), " eval '", Code, ".'", [[" -- ", Arguments] || Arguments =/= ""]]).

forget(Node) -> text("~ts forget_cluster_node {node}", [tool("rabbitmqctl", Node)]).

%% All of these nodes stop before the first one starts, or it could load its tables from its own side again.
rejoin([Node]) ->
    Tool = tool("rabbitmqctl", Node),
    text("~ts stop_app && ~ts start_app", [Tool, Tool]);
rejoin(Nodes) ->
    text("for c in stop_app start_app; do for n in ~ts; do rabbitmqctl~ts -n $n $c; done; done",
        [lists:join(" ", lists:map(fun atom_to_list/1, Nodes)), name_option(hd(Nodes))]).

%% One of RabbitMQ's tools, with the options that reach a node.
tool(Program, Node) -> text("~ts~ts -n ~ts", [Program, name_option(Node), Node]).

name_option(Node) -> [" --longnames" || lists:member($., atom_to_list(Node))].
