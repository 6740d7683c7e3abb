#!/usr/bin/env escript
%%! -setcookie none +S 1:1 +sbwt none +sbwtdcpu none +sbwtdio none +Q 1024
%% Speaks for the quorum queues of a RabbitMQ node: the program for Muster's driver `rabbitmq`.
%%
%%     adapter.escript [NODE [COOKIE_FILE]]      one request per line in, one answer per line out, both JSON
%%
%% Without NODE, or if it is empty, it is the node that a package installs: rabbit@ and the host's short name.
%% It stays connected to its node, as a hidden one without a port of its own, and loads no code into the node. The expressions that it
%% has evaluated there are constant: the names of queues never become code. Its host needs Erlang, and none of RabbitMQ's files.
%% MUSTER_RABBITMQ_RACK is the rack of a node that has no zone in RabbitMQ.
%% Without +Q, Erlang would take memory for as many ports as the host allows open files.
-mode(compile).
-compile([no_copt, no_ssa_opt, no_postopt]).       % it is compiled at each start, and optimizing would double that time

%% RabbitMQ's own Raft groups: their keys in a look, and the names of their processes.
-define(QUORUMS, #{<<"Khepri">> => rabbitmq_metadata, <<"stream coordinator">> => rabbit_stream_coordinator}).
%% The processes that write the write-ahead log (WAL) of a node's quorum queues, and that of RabbitMQ's own Raft groups.
-define(QUEUE_WAL, ra_log_wal).
-define(QUORUM_WAL, ra_coordination_log_wal).
%% For how many milliseconds a look uses the free space and the settings that an earlier one has read.
-define(KEPT_FOR, 4000).
%% For how many milliseconds this node's last answer is used while no new one comes. After that the fact is unknown.
-define(SPLIT_GRACE, 30000).
-define(SETTINGS_GRACE, 60000).
-define(SPACE_GRACE, 10000).
%% For how many milliseconds at most a fully replicated queue is not asked, however seldom the agent polls.
-define(LONGEST_REST, 60000).
%% After how many milliseconds a poll stops waiting for data in flight. The agent gives it 10 s.
-define(LONGEST_WAIT, 4000).
%% For how many milliseconds regular polls go on listing a node that was late. On a full link only some answers are late.
-define(LATE_FOR, 5000).
%% How many milliseconds the target of a change has for its answers. They can wait behind the copy of a queue.
-define(TARGET_PATIENCE, 8000).
%% The size of a message, in bytes, until its queue shows one.
-define(NOMINAL_SIZE, 1024).
%% The agent decodes each group whose text has changed. So among more quorum queues than this, whole ones show new figures seldom.
-define(MANY_QUEUES, 100).
%% The least time for which they keep their figures, in milliseconds.
-define(FIGURES_FOR, 40000).
%% How many changes one request may have.
-define(BATCH, 16).
%% A node with so many bytes above its limit cannot fill up within a second.
-define(AMPLE_SPACE, (4 bsl 30)).
%% The alarm of all nodes while Mnesia is split.
-define(SPLIT, 'network partition in Mnesia').
%% The alarm of a node whose Raft system has given up, as it does on a full disk. Only a restart brings it back.
-define(RAFT_DOWN, 'all quorum queues have stopped').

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
        %% Erlang makes up no long name on a host without a domain. The node replaces `undefined` with a name of its choice.
        [_, Host] = string:split(Name, "@"),
        {ok, _} = case lists:member($., Host) of
            true -> net_kernel:start(list_to_atom("undefined@" ++ Host), #{name_domain => longnames});
            false -> net_kernel:start(undefined, #{name_domain => shortnames})
        end,
        erlang:set_cookie(Node, Cookie),
        runs(Node, 10) orelse throw(absence(Node, CookieFile)),
        load(Node, amqqueue),
        process_flag(min_heap_size, 1000000),       % words: a look at 1,000 queues then needs few collections
        ok = io:setopts([binary, {encoding, latin1}]),
        has_change_pipes() andalso spawn_link(fun() -> serve_changes(Node) end),
        serve(Node, open_port({fd, 1, 1}, [out, binary]), 0, #{})       % `standard_io` would convert each answer twice
    catch
        throw:Reason -> io:format(standard_error, "~ts: ~ts~n", [Name, Reason]), halt(1);
        _:Reason -> io:format(standard_error, "~ts: ~0tp~n", [Name, Reason]), halt(1)
    end.

serve(Node, Output, Turn, Memory) ->
    case file:read_line(standard_io) of
        eof -> ok;
        {ok, Line} ->
            %% The node may have restarted since the last change, which was long ago. After the status 0 the agent repeats this
            %% request with a new program. The program that looks, and so has a memory, tells the bad news at once.
            runs(Node, 1) orelse Memory =:= #{} andalso halt(0) orelse throw("is no longer running"),
            {Answer, Next} = case call(Node, rabbit_json, decode, [Line]) of
                #{<<"do">> := <<"look">>, <<"overview">> := true} = Look -> {overview(Node, contract(Look)), Memory};
                #{<<"do">> := <<"look">>} = Look -> look(Node, Look, Turn, Memory);
                Request -> {respond(Node, Request), Memory}
            end,
            port_command(Output, [json(Answer), $\n]),
            serve(Node, Output, Turn + 1, Next)
    end.

%% If a wrapper has closed them, Erlang uses their numbers for its own files.
has_change_pipes() ->
    Pipes = [Inode || Number <- ["3", "4"], {ok, "pipe:" ++ Inode} <- [file:read_link("/proc/self/fd/" ++ Number)]],
    os:getenv("MUSTER_CHANGE_PIPES") =:= "1" andalso length(lists:usort(Pipes)) =:= 2.

%% Takes changes from the agent's second pair of pipes. A second instance would have to compile this file before the first change.
serve_changes(Node) ->
    Pipes = open_port({fd, 3, 4}, [binary, eof, {line, 65536}]),
    port_command(Pipes, "ready\n"),
    serve_changes(Node, Pipes, []).

%% A failure must not end the program, because a poll may be running.
serve_changes(Node, Pipes, Start) ->
    receive
        {Pipes, eof} -> ok;
        {Pipes, {data, {noeol, Part}}} -> serve_changes(Node, Pipes, [Start, Part]);
        {Pipes, {data, {eol, End}}} ->
            [Result] = in_parallel(fun(Line) ->
                runs(Node, 1) orelse throw(not_running),
                respond(Node, call(Node, rabbit_json, decode, [Line]))
            end, [iolist_to_binary([Start, End])]),
            port_command(Pipes, [json(case Result of #{} -> Result; _ -> failed(Result) end), $\n]),
            serve_changes(Node, Pipes, [])
    end.

%% The answer to any request but a poll.
respond(Node, Request) ->
    case Request of
        #{<<"do">> := <<"describe">>} -> describe(Node);
        #{<<"do">> := <<"change">>} -> hd(changes(Node, [Request]));
        #{<<"do">> := <<"changes">>, <<"changes">> := Changes} -> #{answers => changes(Node, Changes)};
        #{<<"do">> := <<"hand-over">>, <<"groups">> := Groups} -> #{answers => hand_over(Node, Groups)};
        #{<<"do">> := <<"take-over">>, <<"groups">> := Groups} -> #{answers => take_over(Node, Groups)};
        #{<<"do">> := <<"delete-leftovers">>, <<"groups">> := Groups} ->
            #{answers => [delete_leftover(Node, Key) || #{<<"key">> := Key} <- Groups]};
        #{<<"do">> := <<"check">>} -> #{problems => problems(Node)};
        _ -> #{failed => <<"this version does not support the request">>}
    end.

%% Takes a module from the node. Only RabbitMQ's own `amqqueue` can read its records of queues, which differ between versions.
load(Node, Module) ->
    {Module, Code, File} = call(Node, code, get_object_code, [Module]),
    code:load_binary(Module, File, Code) =:= {module, Module} orelse throw(io_lib:format(
        "runs on Erlang ~ts, whose code this host's Erlang ~ts cannot load: put that Erlang's escript first in PATH",
        [call(Node, erlang, system_info, [otp_release]), erlang:system_info(otp_release)])).

%% Erlang has a module for JSON only since version 27. `{json, Text}` is a value that was written before.
json({json, Text}) -> Text;
json(Map) when is_map(Map) -> [${, lists:join($,, [[json(Key), $:, json(Value)] || {Key, Value} <- maps:to_list(Map)]), $}];
json(List) when is_list(List) -> [$[, lists:join($,, [json(Value) || Value <- List]), $]];
json(Number) when is_integer(Number) -> integer_to_binary(Number);
json(Word) when Word =:= null; is_boolean(Word) -> atom_to_binary(Word);
json(Name) when is_atom(Name) -> json(atom_to_binary(Name));
json(Text) -> [$", << <<(escape(Byte))/binary>> || <<Byte>> <= Text >>, $"].

escape(Byte) when Byte < 32; Byte =:= $"; Byte =:= $\\ -> iolist_to_binary(io_lib:format("\\u~4.16.0b", [Byte]));
escape(Byte) -> <<Byte>>.

encoded(Value) -> {json, iolist_to_binary(json(Value))}.

text(Format, Values) -> unicode:characters_to_binary(io_lib:format(Format, Values)).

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
                true -> ["rejects the cookie in ", CookieFile, ", or requires TLS: for that, put ERL_FLAGS in driver.adapter.environment_file"];
                false -> ["is not running; the Erlang nodes on ", Host, " are: ", lists:join(", ", [Other || {Other, _} <- Names])]
            end;
        {error, _} -> ["is not running: there is no Erlang node on ", Host]
    end.

call(Node, Module, Function, Arguments) -> erpc:call(Node, Module, Function, Arguments, 5000).

%% The arguments of `erl_eval:expr/5`, which neither lints the expression nor sends its variables back. A text is parsed only once.
expression(Text, Bindings) ->
    get(Text) =/= undefined orelse begin
        {ok, Tokens, _} = erl_scan:string("begin " ++ Text ++ " end."),
        {ok, [Expression]} = erl_parse:parse_exprs(Tokens),
        put(Text, Expression)
    end,
    [get(Text), lists:sort(Bindings), none, none, value].

%% Calls on one node, which answer `none` if they fail or are late.
asking(Node) -> fun(Module, Function, Arguments) -> answer(erpc:send_request(Node, Module, Function, Arguments), deadline(500)) end.

%% What RabbitMQ says of itself.
describe(Node) ->
    Hosts = [lists:last(string:split(atom_to_binary(Member), "@")) || Member <- call(Node, rabbit_nodes, all, [])],
    Version = call(Node, rabbit_misc, version, []),
    #{broker => iolist_to_binary(["RabbitMQ ", Version]), node => Node, hosts => lists:usort(Hosts)}.

%% The records of all queues, with their digest. They seldom change, so the node sends them only if they differ from `Earlier`.
%% Versions that have `list_durable` ask all nodes for `list`, and wait 10 s for one that does not answer.
all_queues(Node, {Known, _} = Earlier) ->
    IsThere = call(Node, erlang, function_exported, [rabbit_amqqueue, list_durable, 0]),
    List = case IsThere of true -> list_durable; false -> list end,
    Text = "All = rabbit_amqqueue:List(), case erlang:md5(term_to_binary(All)) of Known -> same; New -> {New, All} end",
    case call(Node, erl_eval, expr, expression(Text, [{'Known', Known}, {'List', List}])) of
        same -> Earlier;
        Changed -> Changed
    end.

is_quorum_queue(Q) -> amqqueue:get_type(Q) =:= rabbit_quorum_queue.

lookup(Node, Host, Name) -> call(Node, rabbit_amqqueue, lookup, [{resource, Host, queue, Name}]).

%% Those of some nodes that `rabbitmq-upgrade drain` has not put into maintenance mode: it stops their replicas.
working(Node, Nodes) -> call(Node, rabbit_maintenance, filter_out_drained_nodes_local_read, [Nodes]).

%% The same for a poll. RabbitMQ 3.10 keeps that table on one node only, so the answer can wait behind the copy of a queue. Regular polls
%% leave a late request open, and use the last answer meanwhile.
ask_drained(Node, Nodes, IsFresh) ->
    case get(asked_drained) of
        undefined ->
            put(asked_drained, {Nodes, erpc:send_request(Node, rabbit_maintenance, filter_out_drained_nodes_local_read, [Nodes])}),
            deadline(patience(#{fresh => IsFresh}));
        {_, Request} when IsFresh ->
            answer(Request, deadline(0)),       % abandons it
            erase(asked_drained),
            ask_drained(Node, Nodes, IsFresh);
        _ -> deadline(0)
    end.

%% The nodes in maintenance mode; none before the first answer.
drained(Deadline) ->
    {Nodes, Request} = get(asked_drained),
    case erpc:wait_response(Request, max(0, Deadline - deadline(0))) of
        {response, Working} -> erase(asked_drained), put(drained, Nodes -- Working);
        no_response -> ok
    end,
    case get(drained) of undefined -> []; Drained -> Drained end.

%% The names of the processes on each node that answers within 2 s. A leader's state does not show that a follower's process is gone:
%% the follower of an idle queue keeps the leader's index.
%% Each comes with the time of its answer. A node that is only late keeps its `Earlier` one, or else has the time `never`.
processes(Node, Nodes, Time, Earlier) ->
    Asked = [{N, erpc:send_request(Node, erpc, call, [N, erlang, registered, [], 2000])} || N <- Nodes],
    Half = deadline(1000),
    Early = [{N, Request, catch erpc:wait_response(Request, max(0, Half - deadline(0)))} || {N, Request} <- Asked],
    Busy = sending(asking(Node), [N || {N, _, no_response} <- Early]),
    Answers = [{N, Names, Time} || {N, Request, First} <- Early, Names <- [case First of
        {response, Answer} -> Answer;
        no_response -> answer(Request, deadline(0));
        _ -> none
    end], is_list(Names)],
    Late = Busy -- [N || {N, _, _} <- Answers],
    lists:sort(Answers ++ [hd([Kept || {Its, _, _} = Kept <- Earlier, Its =:= N] ++ [{N, [rabbit], never}]) || N <- Late]).

%% Those of some nodes from which packets come within a second to the node that `Ask` asks. A question can wait for seconds behind the
%% copy of a queue, but a node that hangs or is cut off sends nothing.
sending(_, []) -> [];
sending(Ask, Nodes) ->
    Counts = [{N, Ask(net_kernel, node_info, [N, in])} || N <- Nodes],
    timer:sleep(1000),
    [N || {N, {ok, Then}} <- Counts, {ok, Now} <- [Ask(net_kernel, node_info, [N, in])], Now > Then].

response(Request, Deadline) -> erpc:receive_response(Request, max(0, Deadline - erlang:monotonic_time(millisecond))).

deadline(Milliseconds) -> erlang:monotonic_time(millisecond) + Milliseconds.

%% The response, or `none` if it fails or is late.
answer(Request, Deadline) -> try response(Request, Deadline) catch _:_ -> none end.

%% Starts a call on any node, through this one. A timeout among the arguments runs there, so a process that hangs still yields a reply,
%% and only a late node yields none.
request(#{node := Node}, Node, Module, Function, Arguments) -> erpc:send_request(Node, Module, Function, Arguments);
request(#{node := Node}, N, Module, Function, Arguments) -> erpc:send_request(Node, erpc, call, [N, Module, Function, Arguments, 5000]).

%% The response to such a call, or `none`. Another node that misses its deadline is late.
reply(Survey, N, Request, Deadlines) ->
    try
        response(Request, Deadlines(N))
    catch
        error:{erpc, timeout} -> note_late(Survey, [N]), none;
        _:_ -> none
    end.

%% The other nodes that run, but have missed a deadline since the survey began. Any stage of a poll can add one, and no later stage
%% waits for it again. So they are in the process dictionary.
late() -> get(late).

is_late(N) -> lists:member(N, late()).

note_late(#{node := Node}, Nodes) -> put(late, lists:usort(late() ++ Nodes) -- [Node]).

%% What all parts of a look start from: the nodes that are not in maintenance mode, and the processes of those that run.
survey(Node) -> survey(Node, true, 0, []).

survey(Node, IsFresh, Turn, Earlier) ->
    Connected = lists:sort([Node | call(Node, erlang, nodes, [])]),
    {Time, Deadline} = {deadline(0), ask_drained(Node, Connected, IsFresh)},
    Answers = processes(Node, Connected, Time, Earlier),
    Up = Connected -- drained(Deadline),
    put(late, [N || {N, _, At} <- Answers, At =/= Time]),
    #{node => Node, fresh => IsFresh, turn => Turn, time => Time, until => infinity, up => Up, answers => Answers,
      processes => [{N, Names} || {N, Names, _} <- Answers], silent => #{}, hung => #{}}.

%% The nodes that run a process of this name.
running(#{processes := Processes}, Name) -> [N || {N, Names} <- Processes, lists:member(Name, Names)].

%% What is remembered of a queue, with its record and the nodes that run its replicas (`Now`). If these have changed, it may not be whole.
recall(Name, Now, Memory) ->
    case Memory of
        #{Name := #{now := Now} = Seen} -> Seen;
        _ -> (outdated(maps:get(Name, Memory, #{})))#{now => Now}
    end.

outdated(Seen) -> maps:remove(asked, Seen#{whole => false}).

%% A fully replicated queue is asked again in every 16th poll, after a minute, or in a fresh poll. Until then its JSON stays.
is_at_rest(Survey, Name, #{whole := IsWhole} = Seen) -> IsWhole andalso is_recent(Survey, Name, Seen).

is_recent(#{fresh := false, turn := Turn, time := Time}, Name, #{asked := Asked}) ->
    Time - Asked < ?LONGEST_REST andalso (Turn + erlang:phash2(Name)) rem 16 > 0;
is_recent(_, _, _) -> false.

%% An agent refuses the keys of a later contract than its own.
contract(Request) -> maps:get(<<"contract">>, Request, 1).

%% A first poll has nothing to compare with, so it is a fresh one.
look(Node, Look, Turn, Earlier) ->
    Run = run(Node),        % first, so that a new run never comes with the queues of the former one
    IsFresh = maps:get(<<"fresh">>, Look, false) orelse Earlier =:= #{},
    #{up := Up, answers := Answers} = Nodes = survey(Node, IsFresh, Turn, maps:get(answers, Earlier, [])),
    {_, Queues} = Records = all_queues(Node, maps:get(records, Earlier, {none, []})),
    #{groups := Known, others := Others} = Stock =
        take_stock(Nodes, Queues, contract(Look), Earlier#{records => Records, answers => Answers}),
    Survey = with_progress(Nodes#{records => Records, until => wait_limit(Nodes, Look, Earlier)}, Stock),
    Found = groups(Survey, Known),
    IsOutdated = map_size(Found) < map_size(Known)
        orelse lists:any(fun({Name, #{now := Now}}) -> maps:get(now, maps:get(Name, Known)) =/= Now end, maps:to_list(Found)),
    Kept = maps:without([stock || IsOutdated], Stock),
    #{groups := Groups} = Memory = renew_figures(Survey, Found, maps:merge(Kept, maps:with([written, silent], Survey))),
    Answer = #{node => Node, drained => not lists:member(Node, Up), groups => case contract(Look) >= 8 of
        true -> with_positions(Survey, maps:values(Groups));
        false -> shown(Look, maps:values(Groups))
    end},
    case contract(Look) of
        Contract when Contract < 2 -> {Answer, Memory};
        2 -> {Answer#{relays => true}, Memory};
        Contract ->
            {Rules, #{split_off := SplitOff, settings := Settings, quorums := Quorums, watched := Watched} = Next} =
                rules(Survey#{contract => Contract}, Others, Memory),
            Late = listed_late(Survey, maps:get(late, Earlier, #{})),
            Later = [{relays, true}, {watched, shown(Look, maps:values(Quorums) ++ maps:values(Watched))}]
                ++ [Key || Contract >= 5, Key <- [{showsAll, true}, {remedies, remedies(Node, SplitOff, Contract)}, {batch, ?BATCH}]]
                ++ [Key || Contract >= 6, Key <- [{takesOver, true}, {tool, tool("rabbitmqctl", Node)} | Run]]
                ++ [Key || Contract >= 7, Key <- [{recovery, recovery(Node, Next)} | resize(Settings)]]
                ++ [{late, lists:sublist(lists:sort(maps:keys(Late)), 256)} || takes_late(Look), map_size(Late) > 0],
            {maps:merge(Answer, maps:merge(Rules, maps:from_list(Later))), Next#{late => Late}}
    end.

takes_late(Look) -> maps:get(takes_late, Look, contract(Look) >= 8).

%% The nodes for the key `late`, each with the time until which it stays there. Each change of that key is costly for the agent.
listed_late(#{fresh := IsFresh, time := Time} = Survey, Earlier) ->
    Kept = maps:filter(fun(_, Until) -> Time < Until andalso not IsFresh end, maps:with(running(Survey, rabbit), Earlier)),
    maps:merge(Kept, maps:from_keys(late(), deadline(?LATE_FOR))).

%% The groups of a poll. An agent that does not know `late` would take the earlier answers of late nodes for fresh ones.
shown(Look, Groups) ->
    case takes_late(Look) orelse late() =:= [] of
        true -> [Text || #{group := Text} <- Groups];
        false -> [without_late(maps:get(latest, Seen, Facts)) || #{facts := Facts} = Seen <- Groups]
    end.

without_late(#{leader := Leader, members := Members} = Group) ->
    case is_late(Leader) of
        true -> maps:without([bytes, written, failed], Group#{leader := null, members := maps:map(fun(_, _) -> null end, Members)});
        false -> Group#{members := maps:merge(Members, maps:with(maps:keys(Members), maps:from_keys(late(), null)))}
    end.

%% When a regular poll stops waiting for other nodes. Their responses can queue behind the copy of a queue, and the waits of all stages
%% together must not make the poll overdue. The poll that loses a node has spent its time on that one, and needs the answers of the others.
wait_limit(#{answers := Now}, _, #{answers := Earlier}) when length(Now) < length(Earlier) -> infinity;
wait_limit(#{fresh := false, time := Time}, #{<<"patience">> := Patience}, _) when is_integer(Patience) -> Time + Patience - 1000;
wait_limit(_, _, _) -> infinity.

%% The deadline of one stage of a poll, as a function of the node that has to respond. Prompt nodes are heard even after the limit.
deadlines(#{node := Node, until := Until}, Milliseconds) ->
    Own = deadline(Milliseconds),
    Others = min(Own, max(Until, deadline(100))),
    fun(N) when N =:= Node -> Own; (_) -> Others end.

%% RabbitMQ gets a new supervisor at each start, also by `start_app`. A process id contains a number that is new in each Erlang node.
run(Node) ->
    [{run, binary:encode_hex(erlang:md5(term_to_binary(Pid, [{minor_version, 2}])))}
        || Pid <- [call(Node, erlang, whereis, [rabbit_sup])], is_pid(Pid)].

%% Commands for operators

%% What an operator runs for an alarm. Before contract 7 also for a watched group whose member is lost.
remedies(Node, SplitOff, Contract) ->
    maps:from_list([{?RAFT_DOWN, rejoin([Node])}] ++ [{?SPLIT, rejoin(SplitOff)} || SplitOff =/= []]
        ++ [Remedy || Contract < 7, Remedy <- [{stream, text("~ts delete_replica --vhost {1} {2} {node}", [tool("rabbitmq-streams", Node)])},
            {'classic queue', forget(Node)}]]).

%% Before RabbitMQ 3.13 no policy sets the size of a queue.
resize(#{size_policy := {error, _}}) -> [{resize, <<"muster topics set {name} --partitions 1 --replicas {replicas}">>}];
resize(_) -> [].

%% Erlang for `rabbitmqctl eval`. `Q` is the queue that the first two arguments name. `R` names a Raft group, and `Ns` its nodes.
-define(QUEUE, "{ok, Q} = rabbit_amqqueue:lookup(rabbit_misc:r(_1, queue, _2)), ").
-define(REPLICAS, ?QUEUE "{R, _} = amqqueue:get_pid(Q), [{_, Ns}] = rabbit_amqqueue:info(Q, [members]), ").
%% `Best` has the newest log among the nodes that are `Up`. It fails if one of them does not answer, or if a majority has returned.
-define(SURVIVORS, "Up = [N || N <- [node() | nodes()], lists:member(N, Ns)], 2 * length(Up) > length(Ns) andalso error(majority_is_up), "
    "{_, _, Best} = lists:max([begin {ok, #{log := #{last_written_index_term := {I, T}}}, _} = ra:member_overview({R, N}), {T, I, N} end "
    "|| N <- Up]), ").

%% The procedures for what Muster does not repair. Those that keep the data come first.
recovery(Node, #{settings := Settings, quorums := Quorums}) ->
    Shrinks = maps:get(shrinks, Settings, true),
    Deletion = #{action => <<"delete it, and declare it again">>, risk => <<"all its messages are lost">>,
        command => text("~ts delete_queue -p {1} -- {2}", [tool("rabbitmqctl", Node)])},
    %% No stream can be changed without the coordinator.
    ChangesStreams = case Quorums of #{<<"stream coordinator">> := #{leader := null}} -> false; _ -> true end,
    [force_quorum(Node, Key) || Shrinks, Key <- maps:keys(Quorums)]
    ++ [#{'when' => When, kind => quorum, name => Key, action => <<"restart its stopped members">>,
        command => eval(Node, ["[ra:restart_server(coordination, {", atom_to_list(Ra), ", N}) || N <- [node() | nodes()]]"], "")}
        || {Key, Ra} <- maps:to_list(?QUORUMS), When <- ['member-stopped', 'no-leader']]
    ++ [#{'when' => 'no-leader', action => <<"restart its stopped replicas">>, command => eval(Node,
        ?REPLICAS "[ra:restart_server(quorum_queues, {R, N}) || N <- Ns]", "{1} {2}")}]
    ++ [#{'when' => 'quorum-lost', action => <<"shrink it to its newest surviving replica, from which Muster rebuilds the others">>,
        risk => <<"messages that only the lost nodes had are lost, and these nodes must not return with their data">>,
        command => eval(Node, ?REPLICAS ?SURVIVORS
            "ok = erpc:call(Best, rabbit_quorum_queue, force_shrink_member_to_current_member, [_1, _2])", "{1} {2}")} || Shrinks]
    ++ [Procedure#{kind => stream}
        || ChangesStreams, Procedure <- stream_recovery(Node, Settings) ++ [Deletion#{'when' => 'all-lost'}]]
    ++ [Deletion#{'when' => 'quorum-lost', action => <<"delete it and declare it again, because this RabbitMQ cannot force a quorum">>}
        || not Shrinks]
    ++ [Deletion#{'when' => 'all-lost'}, Deletion#{'when' => 'all-lost', kind => 'classic queue'}].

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

%% Overviews

%% A look with the facts of all nodes that run RabbitMQ. They are asked through this node: the adapter may not reach them.
overview(Node, Contract) ->
    #{up := Up} = Survey = survey(Node),
    Ask = fun(N, Module, Function, Arguments) -> erpc:send_request(Node, erpc, call, [N, Module, Function, Arguments, 2000]) end,
    Asked = [{N, Ask(N, ra_env, data_dir, []), Ask(N, rabbit_disk_monitor, get_disk_free_limit, [])} || N <- running(Survey, rabbit)],
    Deadline = deadline(2000),
    Tags = maps:from_list([{N, Ask(N, application, get_env, [rabbit, node_tags, []])} || {N, _, _} <- Asked]),
    Measured = [{N, answer(Limit, Deadline), case answer(Directory, Deadline) of none -> none; Path -> Ask(N, os, cmd, [df(Path)]) end}
        || {N, Directory, Limit} <- Asked],
    Poll = #{<<"contract">> => 3, takes_late => Contract >= 8},
    {Settled, Memory} = settled_look(Node, Poll, #{}, -1),
    Look = case Contract < 4 of true -> Settled; false -> look_with_traffic(Node, Poll, Memory) end,
    Alarms = [{N, Resource} || {{resource_limit, Resource, N}, _} <- call(Node, rabbit_alarm, get_alarms, [])]
        ++ [{N, ?SPLIT} || [_ | _] = SplitOff <- [split_off(Survey)], N <- SplitOff],
    Last = deadline(2000),
    Nodes = [{N, maps:from_list(
        [{drained, not lists:member(N, Up)}, {alarms, lists:usort(proplists:get_all_values(N, Alarms))}]
        ++ [{rack, Zone} || Zone <- zone(answer(maps:get(N, Tags), Last), maps:get(settings, Memory), Memory)]
        ++ [{room, Space#{reserve => number(Limit)}}
            || Request =/= none, Output <- [answer(Request, Last)], Output =/= none, Space <- space(Output)])}
        || {N, Limit, Request} <- Measured],
    Look#{overview => #{broker => maps:get(broker, describe(Node)), nodes => maps:from_list(Nodes)}}.

%% Thousands of leaders do not all answer one poll in time. So it is repeated until no more groups turn out to be fully replicated.
settled_look(Node, Poll, Memory, Before) ->
    {Look, #{groups := Groups, watched := Watched, quorums := Quorums} = Next} = look(Node, Poll, 0, Memory),
    All = lists:flatmap(fun maps:values/1, [Groups, Watched, Quorums]),
    case length([whole || #{whole := true} <- All]) of
        Count when Count =:= length(All); Count =< Before -> {Look, Next};
        Count -> timer:sleep(100), settled_look(Node, Poll, Next, Count)
    end.

%% Asks the leaders again after a second, and gives each queue the bytes per second since their last answers.
look_with_traffic(Node, Poll, #{groups := Before} = Memory) ->
    timer:sleep(1000),
    {Look, #{groups := Groups}} = settled_look(Node, Poll, Memory#{groups => maps:map(fun(_, Seen) -> outdated(Seen) end, Before)}, -1),
    Look#{groups => [case {Before, Seen} of
        {#{Name := #{meter := #{total := First, time := Start}}}, #{meter := #{total := Last, time := End}}} when End > Start ->
            Facts#{traffic => (Last - First) * 1000 div (End - Start)};
        _ -> Facts
    end || {Name, #{facts := Known} = Seen} <- maps:to_list(Groups),
        Facts <- [case takes_late(Poll) of true -> Known; false -> without_late(Known) end]]}.

%% Progress of replicas

%% The last index that each of the `Encoded` replicas has written. It is read from Ra's counters, so no replica has to answer. Before
%% RabbitMQ 3.13 only the tables of the current WAL file have it.
-define(WRITTEN, "
    case erlang:function_exported(ra_counters, counters, 2) of
        true ->
            Servers = binary_to_term(Encoded),
            lists:zipwith(fun ra_counters:counters/2, Servers, lists:duplicate(length(Servers), [last_written_index]));
        false ->
            {ets:select(ra_directory, [{{'$1', '_', '_', '$2', '_'}, [], [{{'$1', '$2'}}]}]),
                ets:select(ra_log_open_mem_tables, [{{'$1', '_', '$2', '_'}, [], [{{'$1', '$2'}}]}])}
    end").

%% The processes that do not answer a system message in time, among `Names` and the members of `Streams`.
-define(SILENT, "
    Members = [{iolist_to_binary(Id), Pid} || Streams =/= [], {Id, Pid, _, _} <- gen_server:call(osiris_server_sup, which_children, Time)],
    Processes = lists:zip(Names, Names) ++ [Member || {Id, _} = Member <- Members, Streams =:= all orelse lists:member(Id, Streams)],
    Asked = [{Id, erpc:send_request(node(), sys, statistics, [Process, get, Time])} || {Id, Process} <- Processes],
    [Id || {Id, Request} <- Asked, element(1, catch erpc:receive_response(Request)) =/= ok]").

%% Adds what the nodes themselves know of their replicas, which costs far less than asking each leader:
%% - `written`: the last index of each queue's replica, by node. `previous` has those of the previous poll.
%% - `silent`: the processes that have not answered, as {Node, Name}. An idle replica does not lag if it hangs, or if its WAL does.
%% - `hung`: those that were silent in the previous poll, too. A fresh poll waits longer instead.
with_progress(#{fresh := IsFresh, answers := Answers} = Survey, #{replicas := Replicas} = Memory) ->
    Patience = patience(Survey),
    Earlier = maps:get(silent, Memory, #{}),
    Asked = [begin
        {Names, Encoded} = maps:get(N, Replicas, {[], term_to_binary([])}),
        {Queues, Streams} = case IsFresh of
            true -> {Names, all};
            false -> {[Name || map_size(Earlier) > 0, Name <- Names, is_map_key({N, Name}, Earlier)],
                [Id || {Its, Id} <- maps:keys(Earlier), Its =:= N, is_binary(Id)]}
        end,
        Always = [?QUEUE_WAL, ?QUORUM_WAL | [Name || Name <- maps:values(?QUORUMS), lists:member(Name, Registered)]],
        {N, Names, evaluate(Survey, N, ?WRITTEN, [{'Encoded', Encoded}]),
            evaluate(Survey, N, ?SILENT, [{'Names', Always ++ Queues}, {'Streams', Streams}, {'Time', Patience}])}
    end || {N, Registered, _} <- Answers, not is_late(N), lists:member(rabbit, Registered)],
    Deadlines = deadlines(Survey, Patience + 1000),
    Written = [{N, indexes(Names, Value)}
        || {N, Names, Request, _} <- Asked, Value <- [reply(Survey, N, Request, Deadlines)], Value =/= none],
    Told = maps:from_list([{N, Ids} || {N, _, _, Request} <- Asked, Ids <- [reply(Survey, N, Request, Deadlines)], Ids =/= none]),
    %% A missing answer changes nothing, except that a fresh poll needs good news from each node that it does not list as late.
    Silent = maps:from_keys([{N, Id} || {N, _, _} <- Answers, Id <- case {Told, IsFresh andalso not is_late(N)} of
        {#{N := Ids}, _} -> Ids;
        {_, true} -> [?QUEUE_WAL, ?QUORUM_WAL];
        {_, false} -> [Name || {Its, Name} <- maps:keys(Earlier), Its =:= N]
    end], true),
    Survey#{written => maps:from_list(Written), previous => maps:get(written, Memory, #{}), silent => Silent,
        hung => case IsFresh of true -> Silent; false -> maps:intersect(Silent, Earlier) end}.

evaluate(Survey, N, Text, Bindings) -> request(Survey, N, erl_eval, expr, expression(Text, Bindings)).

indexes(_, {Names, Indexes}) ->
    Known = maps:from_list(Names),
    maps:from_list([{Name, Index} || {Id, Index} <- Indexes, #{Id := Name} <- [Known]]);
indexes(Names, Counters) -> maps:from_list([{Name, Index} || {Name, #{last_written_index := Index}} <- lists:zip(Names, Counters)]).

%% How many milliseconds a process has to answer, and data in flight has to arrive. Other polls have had the time since the previous one.
patience(#{fresh := true}) -> 2000;
patience(_) -> 1000.

%% Those of some nodes on which one of these processes hangs.
hung(#{hung := Hung}, _, _) when map_size(Hung) =:= 0 -> [];
hung(#{hung := Hung}, Nodes, Names) -> [N || N <- Nodes, lists:any(fun(Name) -> is_map_key({N, Name}, Hung) end, Names)].

%% The index that a member needs to be in sync: what its group had at the previous poll, because the rest may be in flight. A fresh poll
%% compares with its own first attempt.
due(_, #{due := Due}, _, Index) -> min(Due, Index);
due(#{fresh := false}, _, Previous, Index) when is_integer(Previous) -> min(Previous, Index);
due(_, _, _, Index) -> Index.

%% Asks groups, and asks again for a moment while a member that is not known to lag may only be waiting for data in flight, or for a new
%% leader to hear from it. `Ask` gets the last attempt for each group that it is to ask.
settled(#{fresh := IsFresh, time := Time, until := Until} = Survey, Known, Ask) ->
    Latest = max(min(Time + ?LONGEST_WAIT, Until), deadline(250)),
    First = Ask(maps:map(fun(_, _) -> #{} end, Known)),
    IsOpen = fun(Name, Seen) ->
        maps:get(awaited, Seen, []) -- [N || not IsFresh, N <- maps:get(behind, maps:get(Name, Known), [])] =/= []
    end,
    repeat(Ask, IsOpen, First, 25, min(deadline(patience(Survey)), Latest)).

repeat(Ask, IsOpen, Attempts, Pause, Deadline) ->
    case {maps:filter(IsOpen, Attempts), Deadline - deadline(0)} of
        {Open, Left} when map_size(Open) > 0, Left > 0 ->
            timer:sleep(min(Pause, Left)),
            maps:merge(Attempts, repeat(Ask, IsOpen, Ask(Open), 2 * Pause, Deadline));
        _ -> Attempts
    end.

%% The same for the `Due` ones among the `Known` queues. A queue that is being declared or deleted, or gets another leader, can look damaged
%% because its record and its processes were not read at the same moment. So they are read again for each further attempt, and a queue that
%% has gone is left out. `Ask` also gets the queues as they are then.
settled_queues(Survey, Known, Due, Ask) ->
    Results = settled(Survey, Due, fun(Attempts) ->
        Doubted = [Name || {Name, #{facts := #{members := Members}, awaited := Awaited}} <- maps:to_list(Attempts),
            lists:member(null, maps:values(maps:with(Awaited, Members)))],
        Renewed = renewed(Survey, maps:with(Doubted, Known)),
        Gone = Doubted -- maps:keys(Renewed),
        Current = maps:map(fun(Name, Attempt) -> maps:merge(maps:get(Name, Known), maps:with([now], Attempt)) end, Attempts),
        maps:merge(Ask(maps:merge(Current, Renewed), maps:without(Gone, Attempts)), maps:from_keys(Gone, #{}))
    end),
    maps:without([Name || {Name, Seen} <- maps:to_list(Results), Seen =:= #{}], maps:merge(Known, Results)).

%% Those of some queues that still exist, with their present records and processes. A node that is late keeps its processes.
renewed(_, Known) when map_size(Known) =:= 0 -> Known;
renewed(#{node := Node, up := Up, processes := Processes} = Survey, Known) ->
    {_, Queues} = all_queues(Node, maps:get(records, Survey, {none, []})),
    Asked = [{N, Names, erpc:send_request(Node, erpc, call, [N, erlang, registered, [], 250])} || {N, Names} <- Processes],
    Deadline = deadline(250),
    Sets = [{N, maps:from_keys(case answer(Request, Deadline) of none -> Names; New -> New end, true)} || {N, Names, Request} <- Asked],
    maps:from_list([{Name, Before#{now => case Now of {_, _, Shows} -> {Q, replica_nodes(Q, Sets, Up), Shows}; {_, Live} -> {Q, Live} end}}
        || Q <- Queues, Name <- [amqqueue:get_name(Q)], #{Name := #{now := Now} = Before} <- [Known],
        amqqueue:get_type(Q) =:= amqqueue:get_type(element(1, Now))]).

%% What `settled` needs to know of a group's members. `Able` are those that may be in sync in a moment.
standing(Members, Able) ->
    Behind = [N || {N, Lag} <- maps:to_list(Members), Lag =/= 0],
    #{whole => Behind =:= [] andalso map_size(Members) > 0, behind => Behind, awaited => [N || N <- Behind, lists:member(N, Able)]}.

%% The lag of a running member while it or its leader is late: what it was under that leader. Without such an answer it is behind.
earlier_lag(N, Leader, Before) ->
    case Before of
        #{facts := #{leader := Leader, members := #{N := Lag}}} when Lag =/= null -> Lag;
        _ when N =:= Leader -> 0;
        _ -> 1
    end.

%% The position of this node's replicas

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
with_positions(#{node := Node} = Survey, Groups) ->
    {Behind, Others} = lists:partition(fun(#{now := {_, Running, _}, facts := #{members := Members}}) ->
        case Members of #{Node := Lag} -> Lag =/= 0; _ -> lists:member(Node, Running) end
    end, Groups),
    Replicas = [{element(1, amqqueue:get_pid(Q)), amqqueue:get_name(Q)} || #{now := {Q, _, _}} <- Behind],
    Stored = for_each(Survey, ?STORED, 'Replicas', Replicas),
    %% A stalled disk holds up this call, and must not hide the other replicas.
    Directories = [Directory || {_, _, [Directory]} <- Stored],
    Sizes = maps:from_list(lists:zip(Directories, for_each(Survey, ?SNAPSHOTS, 'Directories', Directories))),
    Keys = fun
        (Seen, {Index, Installed, Receiving}) ->
            [Key || Bytes <- [case Receiving of [] -> 0; [Directory] -> maps:get(Directory, Sizes) end], Bytes =/= none,
                Key <- [{position, position(Index + Installed, Bytes)} | stored(Seen, Index)]];
        (#{now := {_, Running, _}}, none) -> [{position, 0} || lists:member(Node, running(Survey, rabbit) -- Running)]
    end,
    [Text || #{group := Text} <- Others]
        ++ [maps:merge(Group, maps:from_list(Keys(Seen, Its))) || {#{latest := Group} = Seen, Its} <- lists:zip(Behind, Stored)].

%% The results of an expression over a list on this node, or `none` for each.
for_each(_, _, _, []) -> [];
for_each(#{node := Node} = Survey, Text, Variable, Values) ->
    case answer(evaluate(Survey, Node, Text, [{Variable, Values}]), deadline(1000)) of
        none -> [none || _ <- Values];
        Results -> Results
    end.

%% The index rises with each log entry, also with those that RabbitMQ 4.3 sends as the first part of a snapshot. It stands still while
%% the snapshot's chunks arrive, so the low bits count these, in units of 16 KiB. The agent rejects a poll with a number of more than
%% 53 bits, so the position wraps around every 2^33 entries.
position(Index, SnapshotBytes) -> ((max(0, Index) bsl 20) + SnapshotBytes div 16384) rem (1 bsl 53).

%% The share of a queue's bytes that a replica has, if its messages are spread evenly from the oldest one to the end of the leader's log.
%% The replica's files would not tell, because what it has received stays in the shared WAL for long.
stored(#{span := {First, Last}, facts := #{bytes := Bytes}}, Index) when is_integer(First), First =< Last ->
    [{stored, Bytes * max(0, min(Index, Last) - First + 1) div (Last - First + 1)}];
stored(_, _) -> [].

%% Quorum queues

%% Sorts the queues into the quorum queues and the others. That is needed only if a record, a node or a node's processes have changed.
%% `Shows` has the contract, which decides on a quorum queue's keys, and whether this node has files of a stopped replica.
take_stock(#{up := Up, processes := Processes}, Queues, Contract, #{stock := {Queues, Up, Processes, Contract}} = Memory) -> Memory;
take_stock(#{node := Node, up := Up, processes := Processes}, Queues, Contract, Memory) ->
    {Managed, Others} = lists:partition(fun is_quorum_queue/1, Queues),
    Sets = [{N, maps:from_keys(Names, true)} || {N, Names} <- Processes],
    Stopped = case Contract >= 5 of true -> stopped_replicas(Node, Sets); false -> #{} end,
    Groups = [begin
        {Name, {Ra, _}} = {amqqueue:get_name(Q), amqqueue:get_pid(Q)},
        Shows = {Contract, is_map_key(Ra, Stopped)},
        {Name, recall(Name, {Q, replica_nodes(Q, Sets, Up), Shows}, maps:get(groups, Memory, #{}))}
    end || Q <- Managed],
    %% Files go without a change of processes.
    Stock = case map_size(Stopped) of 0 -> {Queues, Up, Processes, Contract}; _ -> again end,
    Servers = [{element(1, amqqueue:get_pid(Q)), N} || {_, #{now := {Q, Running, _}}} <- Groups, N <- Running],
    %% Each poll sends them to their nodes, and encoding thousands of atoms is slow.
    Replicas = maps:map(fun(_, Its) -> {[Ra || {Ra, _} <- Its], term_to_binary(Its)} end,
        maps:groups_from_list(fun({_, N}) -> N end, Servers)),
    Memory#{stock => Stock, groups => maps:from_list(Groups), others => Others, replicas => Replicas,
        zone_tags => zone_tags(Managed)}.

%% The nodes that run a replica of a queue.
replica_nodes(Q, Sets, Up) ->
    {Ra, Leader} = amqqueue:get_pid(Q),
    [N || {N, Names} <- Sets, is_map_key(Ra, Names), N =:= Leader orelse lists:member(N, Up)].

groups(#{node := Node} = Survey, Known) ->
    Sizes = {call(Node, application, get_env, [rabbit, quorum_cluster_size, 3]),
        call(Node, application, get_env, [rabbit, quorum_membership_reconciliation_target_group_size, 0])},
    Due = maps:filter(fun(Name, Before) -> not (is_recent(Survey, Name, Before) andalso is_steady(Survey, Before)) end, Known),
    AreMany = map_size(Known) > ?MANY_QUEUES,
    settled_queues(Survey, Known, Due, fun(Current, Attempts) -> ask_leaders(Survey, Sizes, AreMany, Current, Attempts) end).

%% Whether a queue's leader would answer as before. After the loss of a node, all its queues lack a replica for a long time. Such a queue
%% is the same while its log is, because each election and each change of members adds an entry.
is_steady(Survey, #{whole := true} = Before) -> keeps_up(Survey, Before);
is_steady(#{node := Node, written := Written} = Survey, #{now := {Q, Running, _}, index := Index, facts := #{members := Members}}) ->
    {Ra, _} = amqqueue:get_pid(Q),
    hung(Survey, Running, [?QUEUE_WAL, Ra]) =:= [] andalso lists:all(fun
        ({N, null}) -> N =/= Node;
        ({N, Lag}) -> case Written of #{N := #{Ra := Index}} -> Lag =:= 0; _ -> false end
    end, maps:to_list(Members));
is_steady(_, _) -> false.

%% Whether each replica of a fully replicated queue has written what any of them had at the previous poll.
keeps_up(#{node := Node, written := Written} = Survey, #{now := {Q, Running, _}, due := Had}) ->
    {Ra, _} = amqqueue:get_pid(Q),
    Due = highest_before(Survey, Ra, Running, Had),
    Has = fun(N) -> case Written of #{N := #{Ra := Index}} -> Index >= Due; _ -> false end end,
    is_map_key(Node, Written) andalso hung(Survey, Running, [?QUEUE_WAL, Ra]) =:= []
        andalso (Due =:= Had orelse lists:all(Has, Running)).

%% The highest index that a queue's replicas had written at the previous poll, and at least `Least`.
highest_before(#{previous := Previous}, Ra, Nodes, Least) ->
    lists:foldl(fun(N, Most) -> case Previous of #{N := #{Ra := Index}} -> max(Index, Most); _ -> Most end end, Least, Nodes).

%% The leaders are asked all at once, and have 1.5 s together. A queue's record names a new leader later than its former leader does.
ask_leaders(#{node := Node, fresh := IsFresh, up := Up} = Survey, Sizes, AreMany, Known, Attempts) ->
    Due = [{Name, Before, Attempt, maps:get(server, Attempt, amqqueue:get_pid(Q))}
        || {Name, Attempt} <- maps:to_list(Attempts), #{now := {Q, _, _}} = Before <- [maps:get(Name, Known)]],
    Statuses = statuses(Survey, [Server || not IsFresh, {_, #{whole := true}, _, {_, Leader} = Server} <- Due, not is_late(Leader)]),
    Timeout = deadline(1500),
    Asked = [{Name, Before, Attempt#{server => Server}, case Statuses of
        #{Server := Status} -> {status, Status};
        _ ->
            lists:member(Leader, Running -- hung(Survey, Running, [Ra])) andalso not is_late(Leader)
                andalso {request, request(Survey, Leader, sys, get_status, [Ra, 1500])}
    end} || {Name, #{now := {_, Running, _}} = Before, Attempt, {Ra, Leader} = Server} <- Due],
    Deadlines = deadlines(Survey, 2000),
    Serving = [N || N <- running(Survey, rabbit) -- late(), lists:member(N, Up)],
    maps:from_list([begin
        State = state(case Question of
            {request, Request} -> reply(Survey, Leader, Request, Deadlines);
            {status, Answer} -> Answer;
            false -> none
        end),
        Wants = wants(Q, Sizes),
        {Name, case late_leader(Survey, Server, State) of
            [Late] -> unconfirmed(Survey, Wants, Late, Before, Attempt);
            [] ->
                Led = with_majority(State, Node, Running ++ late()),
                confirmed(Survey, AreMany, Led, doubted(group(Survey, Wants, Led, Before, Attempt), Serving, Timeout), Before)
        end}
    end || {Name, #{now := {Q, Running, _}} = Before, #{server := {_, Leader} = Server} = Attempt, Question} <- Asked]).

%% The node of a leader that has not answered because that node is late. A process that hung before still counts as hung.
late_leader(Survey, _, {follows, Other}) -> late_leader(Survey, Other, none);
late_leader(Survey, {Ra, Leader}, none) -> [Leader || is_late(Leader), hung(Survey, [Leader], [Ra]) =:= []];
late_leader(_, _, _) -> [].

%% Completes what this poll has `Seen` of a queue with the keys that depend on the contract, and with its JSON.
confirmed(#{node := Node, fresh := IsFresh, time := Time} = Survey, AreMany, State, #{facts := Facts} = Seen, Before) ->
    #{now := {_, _, {Contract, IsStopped}} = Now} = Before,
    #{total := Total} = Meter = meter(State, Time, maps:get(meter, Before, #{total => 0, size => ?NOMINAL_SIZE})),
    IsLeftover = IsStopped andalso not is_map_key(Node, maps:get(members, Facts)),
    Group = maps:merge(Facts, maps:from_list(
        [{written, Total} || Contract >= 4, is_map(State)] ++ [{leftover, true} || IsLeftover]
        ++ [{failed, [Node]} || Contract >= 3, has_crashed(Survey, Facts)])),
    Text = case not IsFresh andalso AreMany andalso has_only_grown(Before, Seen) of
        true -> maps:get(group, Before);
        false -> encoded(Group)
    end,
    Seen#{now => Now, asked => Time, meter => Meter, latest => Group, group => Text}.

%% A queue whose leader is late: that leader's last answer, or else the queue's record, with the bad news that other nodes have since.
%% Its `index` is forgotten, so that the next answer is not compared with an old one.
unconfirmed(#{node := Node, up := Up, written := Written} = Survey, Wants, Leader, #{now := Now} = Before, Attempt) ->
    {Q, Running, {Contract, _}} = Now,
    {{resource, Host, queue, Name}, {Ra, _}, Recorded} = {amqqueue:get_name(Q), amqqueue:get_pid(Q), recorded_nodes(Q)},
    Last = case Attempt of #{facts := #{leader := Leader}} -> Attempt; _ -> Before end,
    Earlier = case Last of #{latest := #{leader := Leader} = Latest} -> Latest; _ -> #{members => maps:from_keys(Recorded, null)} end,
    Live = Running ++ [N || N <- late(), N =:= Leader orelse lists:member(N, Up)],
    %% A member may have been removed or added since. The record can show that as late as the leader does.
    Nodes = [N || N <- maps:keys(maps:get(members, Earlier)), lists:member(N, Live ++ Recorded)]
        ++ [Leader | [N || N <- Running, lists:member(N, [Node | Recorded])]],
    {Hung, Due} = {hung(Survey, Running, [?QUEUE_WAL, Ra]), highest_before(Survey, Ra, Running, 0)},
    Members = maps:from_list([{N, case lists:member(N, Live) of
        true -> lists:max([earlier_lag(N, Leader, Last) | [1 || lists:member(N, Hung)]]
            ++ [1 || #{N := #{Ra := Has}} <- [Written], Has < Due]);
        false -> null
    end} || N <- Nodes]),
    Heading = #{key => [Host, Name], wants => Wants},
    Facts = case 2 * length([N || {N, null} <- maps:to_list(Members)]) > map_size(Members) of
        true -> Heading#{leader => null, members => maps:map(fun(_, _) -> null end, Members)};
        false -> maps:merge(maps:with([bytes], Earlier), Heading#{leader => Leader, members => Members})
    end,
    Group = maps:merge(maps:with([written || Contract >= 4] ++ [failed || Contract >= 3, has_crashed(Survey, Facts)], Earlier), Facts),
    outdated(maps:merge(Last, (standing(maps:get(members, Facts), []))#{now => Now, index => none, facts => Facts, latest => Group,
        group => case Last of #{latest := Group, group := Text} -> Text; _ -> encoded(Group) end})).

%% Also awaits the members that are missing on `Serving` nodes, unless this attempt has used up its time.
doubted(#{facts := #{members := Members}, awaited := Awaited} = Seen, Serving, Deadline) ->
    Seen#{awaited => lists:usort(Awaited ++ [N || N <- Serving, #{N := null} <- [Members], deadline(0) < Deadline])}.

%% Whether this node is a member of a queue, and has no process for it. RabbitMQ does not restart a replica that has crashed again and
%% again. In maintenance mode it stops replicas on purpose.
has_crashed(#{node := Node, up := Up, answers := Answers}, #{leader := Leader, members := Members}) ->
    Leader =/= null andalso maps:get(Node, Members, 0) =:= null andalso lists:member(Node, Up)
        andalso get(drained) =/= undefined andalso lists:keymember(Node, 1, Answers).

has_only_grown(#{whole := true, facts := Earlier}, #{whole := true, facts := Facts}) -> Earlier#{bytes => 0} =:= Facts#{bytes => 0};
has_only_grown(_, _) -> false.

%% All queues show their latest figures in the same look, because the agent has least to do for a look that is like the one before.
%% That is a 16th look, so that each queue's figures are always of the same age.
renew_figures(#{turn := Turn, time := Time}, Groups, Memory) ->
    case Turn rem 16 =:= 0 andalso Time >= maps:get(figures_until, Memory, Time) of
        true ->
            Renewed = maps:map(fun(_, #{latest := Group} = Seen) -> Seen#{group => encoded(Group)} end, Groups),
            Memory#{groups => Renewed, figures_until => Time + ?FIGURES_FOR};
        false -> Memory#{groups => Groups}
    end.

%% The statuses of leaders that are likely to answer, with one request for each node, which costs less than one for each queue. If one
%% leader fails or is slow, all leaders on its node are left out.
statuses(#{node := Node} = Survey, Servers) ->
    Asked = [{N, Its, erpc:send_request(Node, erpc, call, [N, lists, zipwith, [fun sys:get_status/2, Its, [300 || _ <- Its]], 300])}
        || {N, Its} <- maps:to_list(maps:groups_from_list(fun({_, Leader}) -> Leader end, Servers))],
    Deadline = deadlines(Survey, 300),
    maps:from_list([Pair || {N, Its, Request} <- Asked, [_ | _] = All <- [answer(Request, Deadline(N))], Pair <- lists:zip(Its, All)]).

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
        case lists:keyfind(Name, 1, amqqueue:get_arguments(Q)) of {_, _, Value} -> Value; false -> Default end
    end,
    Policies = [Policy || Policy <- [amqqueue:get_policy(Q), amqqueue:get_operator_policy(Q)], is_list(Policy)],
    Targets = [proplists:get_value(<<"target-group-size">>, proplists:get_value(definition, Policy, []), 0) || Policy <- Policies],
    Sizes = [Argument(<<"x-quorum-initial-group-size">>, Initial), Argument(<<"x-quorum-target-group-size">>, 0), Target | Targets],
    min(lists:max([1 | lists:map(fun number/1, Sizes)]), 64).      % the most that Muster takes

%% RabbitMQ accepts a value of any type as the target size. In Erlang's order, all others are larger than any number.
number(Value) when is_number(Value) -> trunc(Value);
number(Value) -> try binary_to_integer(Value) catch error:badarg -> 0 end.

%% A queue as its leader sees it. It counts the leader's last entry and not the last committed one, which stays where it is if a majority
%% hangs.
group(Survey, Wants, State, #{now := {Q, Running, _}} = Before, #{server := {Ra, _} = Server} = Attempt) ->
    {resource, Host, queue, Name} = amqqueue:get_name(Q),
    Group = #{key => [Host, Name], wants => Wants},
    Hung = hung(Survey, Running, [?QUEUE_WAL, Ra]),
    case State of
        #{cluster := Cluster, leader_id := {_, Leader}, machine := Machine, log := Log} ->
            #{last_index := Index, last_written_index_term := {Written, _}} = Log,
            {Servers, New} = newcomers(Survey, Cluster, Running, Before),
            Previous = case highest_before(Survey, Ra, Running, maps:get(index, Before, -1)) of -1 -> none; Highest -> Highest end,
            Due = due(Survey, Attempt, Previous, Index),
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
            (standing(Members, Able -- New))#{server => Server, servers => Servers, index => Index, due => Due,
                span => {maps:get(smallest_raft_index, Machine, none), Index},
                facts => Group#{leader => Leader, bytes => held_bytes(Machine), members => Members}};
        _ ->
            Members = maps:from_keys(recorded_nodes(Q), null),
            {Next, Able} = case State of {follows, Other} -> {#{server => Other}, Running -- Hung}; none -> {#{}, []} end,
            maps:merge(standing(Members, Able), Next#{facts => Group#{leader => null, members => Members}})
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

recorded_nodes(Q) ->
    case amqqueue:get_type_state(Q) of
        #{nodes := #{} = Map} -> maps:keys(Map);        % since RabbitMQ 4.3
        #{nodes := List} -> List
    end.

held_bytes(#{enqueue_message_bytes := Ready, checkout_message_bytes := Delivered}) -> Ready + Delivered.

%% Adds what was written to a queue since its leader's last answer to `total`. A replica's own count of bytes is exact, but compares
%% only within one term. Otherwise each new message counts with `size`, the last known mean.
meter(State, _, Meter) when not is_map(State) -> Meter;
meter(#{machine := Machine} = State, Time, #{total := Total, size := Known} = Meter) ->
    {Term, Bytes, Messages} = {maps:get(current_term, State, none), bytes_in(State), messages_in(State)},
    New = max(0, Messages - maps:get(messages, Meter, Messages)),
    {Growth, Size} = case {Meter, Machine} of
        {#{term := Term, bytes := Then}, _} when is_integer(Then), is_integer(Bytes), Bytes >= Then ->
            {Bytes - Then, case New of 0 -> Known; _ -> (Bytes - Then) div New end};
        {_, #{num_messages := Held}} when Held > 0 -> {New * held_bytes(Machine) div Held, held_bytes(Machine) div Held};
        _ -> {New * Known, Known}
    end,
    #{total => Total + Growth, size => Size, term => Term, bytes => Bytes, messages => Messages, time => Time}.

%% The bytes that a replica has enqueued since its start. RabbitMQ 4.2 counts them to time its checkpoints.
bytes_in(#{aux := {aux_v3, _, _, _, _, _, _, _, Bytes, _}}) -> Bytes;
%% RabbitMQ 4.3 counts the bytes of its log that it needs no more: consumed messages, with some hundred bytes for each.
bytes_in(#{machine := #{reclaimable_bytes_count := Gone} = Machine}) -> Gone + held_bytes(Machine);
bytes_in(_) -> none.

%% How many messages a queue has taken. Queues have priorities since RabbitMQ 4.0. Before that they reset this count again and again,
%% so all commands count instead, acknowledgements too.
messages_in(#{machine := #{release_cursor_enqueue_counter := Count, num_ready_messages_high := _}}) -> Count;
messages_in(#{commit_index := Commit}) -> Commit.

%% The keys of contract 3

rules(#{node := Node, fresh := IsFresh, time := Time} = Survey, Queues, Memory) ->
    AskedAlarms = erpc:send_request(Node, rabbit_alarm, get_alarms, []),
    Settings = settings(Survey, maps:get(settings, Memory, #{})),
    Disk = disk(Survey, Settings, maps:get(disk, Memory, #{})),
    Alarms = answer(AskedAlarms, deadline(1500)),
    {SplitOff, SplitKnownUntil} = case split_off(Survey) of
        none -> {maps:get(split_off, Memory, []), case IsFresh of true -> Time; false -> maps:get(split_known_until, Memory, Time) end};
        Answer -> {Answer, Time + ?SPLIT_GRACE}
    end,
    %% An exclusive queue ends with its connection, and a transient one with its node: their applications expect that.
    Lasting = [Q || Q <- Queues, amqqueue:is_durable(Q), not is_pid(amqqueue:get_exclusive_owner(Q))],
    {Known, Unknown} = lists:partition(fun(Q) -> kind(Q) =/= unknown end, Lasting),
    Watched = watch(Survey, Known, maps:get(restarts, Settings, false), maps:get(watched, Memory, #{})),
    Quorums = quorums(Survey, quorum_keys(Survey, Settings, Known), maps:get(quorums, Memory, #{})),
    Unseen = [<<"the node's alarms, which it did not report in time">> || Alarms =:= none]
        ++ [<<"whether Mnesia is split, which the node did not report in time">> || Time >= SplitKnownUntil]
        ++ [text("the members of the quorum \"~ts\", none of which is responding", [Key]) || {Key, Seen} <- maps:to_list(Quorums), Seen =:= #{}]
        ++ [text("queues of the type ~ts", [Type]) || Type <- lists:usort(lists:map(fun amqqueue:get_type/1, Unknown))],
    Rules = [{checks, true} | rack(Settings, Memory, maps:get(contract, Survey))]
        ++ [{cluster, Id} || #{cluster := Id} <- [Settings], is_binary(Id)]
        ++ [Key || #{nodes := [_ | _] = Nodes} <- [Settings], Key <- [{nodes, lists:sort(Nodes)}, {forget, forget(Node)}]]
        ++ [{room, Space#{reserve => number(maps:get(limit, Settings, 0))}}
            || #{space := Space, measured := At} <- [Disk], Time - At < ?SPACE_GRACE]
        ++ [{alarms, lists:usort([Name || {Alarm, _} <- Alarms, Name <- alarm(Alarm, Node)] ++ [?SPLIT || SplitOff =/= []]
            ++ [?RAFT_DOWN || has_lost_raft(Survey)])} || Alarms =/= none]
        ++ [{unseen, lists:sublist(Unseen, 20)} || Unseen =/= []],
    {maps:from_list(Rules), Memory#{settings => Settings, disk => Disk, watched => Watched, quorums => Quorums, split_off => SplitOff,
        split_known_until => SplitKnownUntil}}.

%% Whether this node's WAL writer does not exist, and was silent in the previous poll, too.
has_lost_raft(#{node := Node} = Survey) ->
    hung(Survey, [Node], [?QUEUE_WAL]) =/= [] andalso not lists:member(Node, running(Survey, ?QUEUE_WAL)).

%% Every node lists the alarms of all nodes.
alarm({resource_limit, Resource, Node}, Node) -> [Resource];
alarm(file_descriptor_limit, _) -> ['file descriptors'];
alarm(_, _) -> [].

%% The nodes outside the largest side of a split Mnesia, or `none` if no answer comes. Mnesia does not merge when the nodes reach each
%% other again. RabbitMQ's list of partitions is not enough, because it can keep a node that has joined again.
split_off(#{node := Node} = Survey) ->
    case (asking(Node))(erlang, whereis, [mnesia_sup]) =/= undefined andalso (asking(Node))(rabbit_node_monitor, partitions, []) of
        [_ | _] ->
            Asked = [erpc:send_request(Node, erpc, call, [N, mnesia_lib, val, [{current, db_nodes}], 1000]) || N <- running(Survey, rabbit)],
            Deadline = deadline(1000),
            Sides = lists:usort([{-length(Side), lists:sort(Side)} || Request <- Asked, [_ | _] = Side <- [answer(Request, Deadline)]]),
            case Sides of
                [{_, Largest} | Others] -> lists:usort([N || {_, Side} <- Others, N <- Side]) -- Largest;
                [] -> none
            end;
        none -> none;
        _ -> []
    end.

is_due(#{fresh := false}, #{until := Until}) -> erlang:monotonic_time(millisecond) >= Until;
is_due(_, _) -> true.

%% What changes seldom. If an answer does not come, the last one stands for a while.
settings(#{node := Node, time := Time} = Survey, Kept) ->
    case is_due(Survey, Kept) of
        false -> Kept;
        true ->
            Asked = [{Key, erpc:send_request(Node, Module, Function, Arguments)} || {Key, Module, Function, Arguments} <- [
                %% The cluster's name is no identity: by default each node makes one up from its own name.
                {cluster, rabbit_runtime_parameters, value_global, [internal_cluster_id]},
                {nodes, rabbit_nodes, all, []},
                {khepri, rabbit_feature_flags, is_enabled, [khepri_db, non_blocking]},
                {limit, rabbit_disk_monitor, get_disk_free_limit, []},
                {node_tags, application, get_env, [rabbit, node_tags, []]},
                {zone_tag, application, get_env, [rabbit, quorum_queue_member_placement_tag, undefined]},
                {directory, ra_env, data_dir, []},
                {shrinks, erlang, function_exported, [rabbit_quorum_queue, force_shrink_member_to_current_member, 2]},
                {size_policy, rabbit_registry, lookup_module, [operator_policy_validator, 'target-group-size']},
                {restarts, erlang, function_exported, [rabbit_stream_coordinator, restart_stream, 2]}]],
            Deadline = deadline(1500),
            Answers = [{Key, Value} || {Key, Request} <- Asked, Value <- [answer(Request, Deadline)], Value =/= none],
            Times = maps:merge(maps:get(times, Kept, #{}), maps:from_list([{Key, Time} || {Key, _} <- Answers])),
            Expired = [Key || {Key, At} <- maps:to_list(Times), Time - At >= ?SETTINGS_GRACE],
            maps:without(Expired, maps:merge(Kept#{until => deadline(?KEPT_FOR), times => Times}, maps:from_list(Answers)))
    end.

%% The size and the free space of the file system with the quorum queues. RabbitMQ's own monitor knows no size, and may be 10 s behind.
%% So the node runs `df`, as that monitor does: the agent's user may not enter the directory. A `df` that hangs gets no successor.
disk(_, _, #{request := {Request, Started}} = Kept) ->
    Next = (maps:remove(request, Kept))#{until => deadline(?KEPT_FOR)},
    try erpc:wait_response(Request, 1000) of
        no_response -> Kept;
        {response, Output} ->
            case space(Output) of
                [Space] -> Next#{space => Space, measured => Started};
                [] -> maps:remove(space, Next)
            end
    catch
        _:_ -> maps:remove(space, Next)
    end;
disk(#{node := Node} = Survey, #{directory := Directory} = Settings, Kept) ->
    case is_due(Survey, Kept) of
        false -> Kept;
        true -> disk(Survey, Settings, Kept#{request => {erpc:send_request(Node, os, cmd, [df(Directory)]), deadline(0)}})
    end;
disk(_, _, Kept) -> Kept.

df(Directory) -> unicode:characters_to_list(["exec df -kP '", string:replace(Directory, "'", "'\\''", all), "'"]).

%% The size and the free space in the output of `df`; nothing if it has failed.
space(Output) ->
    [#{capacity => 1024 * number(Size), free => 1024 * number(Free)}
        || {match, [Size, Free]} <- [re:run(Output, " (\\d+) +\\d+ +(\\d+) +\\d+% ", [unicode, {capture, all_but_first, binary}])]].

%% Zones

%% This node's zone, or else the rack in the environment. Nothing while it is unknown whether it has a zone.
rack(#{node_tags := Tags, zone_tag := _} = Settings, Memory, Contract) ->
    case zone(Tags, Settings, Memory) of
        [] -> [{rack, Rack} || Rack <- rack_name(text("~ts", [os:getenv("MUSTER_RABBITMQ_RACK", "")]))];
        [Zone] -> [{rack, Zone} | [{rackInferred, true} || Contract >= 7]]
    end;
rack(_, _, _) -> [].

%% Since 4.4, RabbitMQ spreads a queue's members over the values of a node tag. A node has one rack for all queues, so the tag in the
%% node's settings comes first: it does not change while queues come and go.
zone(Tags, #{zone_tag := Default}, #{zone_tags := Named}) when is_list(Tags) ->
    lists:sublist([Zone || Tag <- [Default | Named], Zone <- rack_name(proplists:get_value(Tag, Tags))], 1);
zone(_, _, _) -> [].

%% The node tags that queues name, the most frequent one first. A policy overrides an argument.
zone_tags(Queues) ->
    Named = [Tag || Q <- Queues, [Tag | _] <- [
        [Value || Policy <- [amqqueue:get_operator_policy(Q), amqqueue:get_policy(Q)], is_list(Policy),
            {<<"member-placement-tag">>, Value} <- proplists:get_value(definition, Policy, [])]
        ++ [Value || {<<"x-member-placement-tag">>, _, Value} <- amqqueue:get_arguments(Q)]]],
    Counts = [{-length(Uses), Tag} || {Tag, Uses} <- maps:to_list(maps:groups_from_list(fun(Tag) -> Tag end, Named))],
    [Tag || {_, Tag} <- lists:sort(Counts)].

%% The agent would reject the whole poll for a name that is too long or not printable, so that is replaced by its digest.
rack_name(Text) when is_binary(Text), Text =/= <<>> ->
    case byte_size(Text) =< 255 andalso (catch re:run(Text, "[\\p{C}\\p{Zl}\\p{Zp}]", [unicode])) of
        nomatch -> [Text];
        _ -> [binary:encode_hex(erlang:md5(Text))]
    end;
rack_name(_) -> [].

%% Watched groups

%% Khepri's process also runs while Mnesia is in use. The stream coordinator starts with the first stream, and then stays.
quorum_keys(Survey, Settings, Queues) ->
    HasKhepri = maps:get(khepri, Settings, running(Survey, rabbitmq_metadata) =/= []) =:= true,
    HasStreams = running(Survey, rabbit_stream_coordinator) =/= [] orelse lists:any(fun(Q) -> kind(Q) =:= stream end, Queues),
    [<<"Khepri">> || HasKhepri] ++ [<<"stream coordinator">> || HasStreams].

quorums(Survey, Keys, Memory) ->
    Known = maps:from_list([{Key, maps:get(Key, Memory, #{})} || Key <- Keys]),
    settled(Survey, Known, fun(Attempts) ->
        maps:map(fun(Key, Attempt) -> quorum(Survey, Key, maps:get(Key, Known), Attempt) end, Attempts)
    end).

%% One of RabbitMQ's own Raft groups; an empty map if its members are unknown. Each member is asked for its index, its leader and the
%% members, with queries that read nothing: the status of Khepri's leader would contain the whole database.
quorum(#{fresh := IsFresh, silent := Silent} = Survey, Key, Before, Attempt) ->
    Ra = maps:get(Key, ?QUORUMS),
    Running = running(Survey, Ra),
    Asked = [{N, request(Survey, N, ra, local_query, [{Ra, N}, {erlang, is_atom, []}, 1000]),
        request(Survey, N, ra, members, [{local, {Ra, N}}, 1000])} || N <- Running -- late(), not is_map_key({N, Ra}, Silent)],
    Deadlines = deadlines(Survey, 1250),
    Views = [{N, Index, Leader, [Member || {_, Member} <- Servers]} || {N, Query, Listing} <- Asked,
        {{ok, {{Index, _}, _}, Leader}, {ok, Servers, _}} <- [{reply(Survey, N, Query, Deadlines), reply(Survey, N, Listing, Deadlines)}]],
    Answering = [N || {N, _, _, _} <- Views],
    Hung = hung(Survey, Running, [?QUORUM_WAL, Ra]),
    %% A process that misses one regular poll may only be busy.
    Mute = (Running -- Answering) -- late(),
    Busy = [N || not IsFresh, #{mute := Earlier} <- [Before], N <- Mute -- (Earlier ++ Hung)],
    note_late(Survey, Busy),
    Leading = [View || {N, _, {_, N}, _} = View <- Views],
    Nodes = hd([Listed || {_, _, _, Listed} <- Leading ++ Views] ++ [maps:get(nodes, Before, [])]),
    Unheard = [N || N <- Nodes -- Answering, lists:member(N, Busy ++ late())],
    Named = [N || {_, _, {_, N}, _} <- Views] ++ [N || Views =:= [], #{leader := N} <- [Before]],
    Followers = fun(Leader) -> [{N, Index} || {N, Index, {_, Its}, _} <- Views, Its =:= Leader, lists:member(N, Nodes)] end,
    Led = hd([{Leader, Indexes} || Leader <- [N || {N, _, _, _} <- Leading] ++ [N || N <- Named, lists:member(N, Unheard)],
        Indexes <- [Followers(Leader)], 2 * (length(Indexes) + length(Unheard)) > length(Nodes)] ++ [{null, []}]),
    Members = #{nodes => Nodes, answering => Answering, unheard => Unheard, hung => Hung},
    case Nodes of
        [] -> #{};
        _ -> (watched(Survey, #{kind => quorum, key => [Key], handsOver => true}, Members, Led, Before, Attempt))#{mute => Mute}
    end.

%% A watched group, from the indexes of the members that follow its leader. `Unheard` members run, but have not answered in time. They
%% keep their earlier lag, and so do all members if the leader is one of them.
watched(Survey, Group, #{nodes := Nodes, answering := Answering, unheard := Unheard, hung := Hung}, {Leader, Indexes}, Before, Attempt) ->
    Index = proplists:get_value(Leader, Indexes, none),
    Due = due(Survey, Attempt, maps:get(index, Before, none), Index),
    {Measured, Able} = case lists:member(Leader, Unheard) of
        true -> {[{N, earlier_lag(N, Leader, Before)} || {N, _} <- Indexes], []};
        false -> {[{N, max(0, Due - Has)} || {N, Has} <- Indexes], Answering -- Hung}
    end,
    Lags = maps:from_list(Measured ++ [{N, earlier_lag(N, Leader, Before)} || Leader =/= null, N <- Unheard]),
    Members = maps:from_list([{N, case Leader =/= null andalso lists:member(N, Hung) of
        true -> max(1, maps:get(N, Lags, 1));
        false -> maps:get(N, Lags, null)
    end} || N <- Nodes]),
    Facts = Group#{leader => Leader, members => Members, relayed => true},
    #{whole := IsWhole} = Standing = standing(Members, Able),
    Standing#{whole := IsWhole andalso Unheard =:= [], nodes => Nodes, leader => Leader, index => Index, due => Due, facts => Facts,
        group => case Before of #{facts := Facts, group := Text} -> Text; _ -> encoded(Facts) end}.

kind(Q) ->
    case amqqueue:get_type(Q) of
        rabbit_classic_queue -> 'classic queue';
        rabbit_stream_queue -> stream;
        _ -> unknown
    end.

%% Classic queues and streams. Streams are asked in each poll, because their members can lag. `Restarts` says whether RabbitMQ can give
%% a stream another leader.
watch(Survey, Queues, Restarts, Memory) ->
    Live = running(Survey, rabbit),
    Known = maps:from_list([{Name, recall(Name, {Q, Live}, Memory)} || Q <- Queues, Name <- [amqqueue:get_name(Q)]]),
    Due = maps:filter(fun(Name, #{now := {Q, _}} = Before) -> kind(Q) =:= stream orelse not is_at_rest(Survey, Name, Before) end, Known),
    settled_queues(Survey, Known, Due, fun(Current, Attempts) -> ask_members(Survey, Restarts, Current, Attempts) end).

%% Each node gets one request for all its members.
ask_members(#{node := Node, time := Time} = Survey, Restarts, Known, Attempts) ->
    Due = [{Name, Before, Attempt, questions(Node, kind(Q), Q)}
        || {Name, Attempt} <- maps:to_list(Attempts), #{now := {Q, _}} = Before <- [maps:get(Name, Known)]],
    Batches = maps:groups_from_list(fun({Batch, _}) -> Batch end, fun({_, Argument}) -> Argument end,
        [{{N, Function}, Argument} || {_, _, _, Questions} <- Due, {N, _, Function, Argument} <- Questions]),
    Live = running(Survey, rabbit),
    Asked = [{N, Arguments, request(Survey, N, lists, map, [Function, Arguments])}
        || {{N, Function}, Arguments} <- maps:to_list(Batches), lists:member(N, Live -- late())],
    Deadlines = deadlines(Survey, 1500),
    Answers = maps:from_list([{{N, Argument}, Answer} || {N, Arguments, Request} <- Asked,
        [_ | _] = All <- [reply(Survey, N, Request, Deadlines)], {Argument, Answer} <- lists:zip(Arguments, All)]),
    maps:from_list([begin
        Nodes = [N || {N, _, _, _} <- Questions],
        Answered = [{N, view(Role, Answer)} || {N, Role, _, Argument} <- Questions, #{{N, Argument} := Answer} <- [Answers]],
        Unheard = [N || N <- Nodes, is_late(N), lists:member(N, Live), not lists:keymember(N, 1, Answered)],
        Members = case kind(Q) of
            stream -> #{answering => [N || {N, _} <- Answered], hung => hung_members(Survey, Q, Nodes)};
            _ -> #{answering => [], hung => []}
        end,
        Led = writer([{N, View} || {N, [View]} <- Answered], [N || N <- Unheard, N =:= recorded_writer(kind(Q), Q)]),
        Heading = heading(Survey#{live => Live}, Q, Restarts, Nodes, Before),
        Seen = watched(Survey, Heading, Members#{nodes => Nodes, unheard => Unheard}, Led, Before, Attempt),
        {Name, doubted(Seen#{now => Now, asked => Time}, Live -- late(), Deadlines(Node))}
    end || {Name, #{now := {Q, _} = Now} = Before, Attempt, Questions} <- Due]).

recorded_writer(stream, Q) -> maps:get(leader_node, amqqueue:get_type_state(Q));
recorded_writer('classic queue', Q) -> is_pid(amqqueue:get_pid(Q)) andalso node(amqqueue:get_pid(Q)).

hung_members(Survey, Stream, Nodes) -> hung(Survey, Nodes, [iolist_to_binary(maps:get(name, amqqueue:get_type_state(Stream)))]).

%% The writer with the latest epoch, and the indexes of the members in that epoch. If none has answered, it may be a `Late` one.
writer(Views, Late) ->
    case {lists:reverse(lists:sort([{Epoch, N} || {N, {writer, Epoch, _}} <- Views])), Late} of
        {[], []} -> {null, []};
        {[], [Writer | _]} -> {Writer, [{N, Index} || {N, {_, _, Index}} <- Views]};
        {[{Epoch, Writer} | _], _} -> {Writer, [{N, Index} || {N, {_, Its, Index}} <- Views, Its =:= Epoch]}
    end.

heading(Survey, Q, Restarts, Nodes, Before) ->
    {resource, Host, queue, Name} = amqqueue:get_name(Q),
    maps:from_list([{key, [Host, Name]}, {kind, kind(Q)} | case kind(Q) of
        stream ->
            [{handsOver, true} || Restarts]
                ++ [{wants, min(max(1, number(Size)), 64)}
                    || maps:get(contract, Survey, 1) >= 7, [Size | _] <- [declared_size(Q) ++ size_before_loss(Survey, Nodes, Before)]];
        _ -> [{needs, 1}]
    end]).

declared_size(Stream) ->
    [Size || Policy <- [amqqueue:get_policy(Stream)], is_list(Policy),
        {<<"initial-cluster-size">>, Size} <- proplists:get_value(definition, Policy, [])]
    ++ [Size || {<<"x-initial-cluster-size">>, _, Size} <- amqqueue:get_arguments(Stream)].

%% By default a stream gets a member on each node, and RabbitMQ does not record that number. So it is remembered from the moment in which a
%% member's node is down until the stream has it again. Three members are enough.
size_before_loss(Survey, Nodes, Before) ->
    [Size || #{facts := #{wants := Size}} <- [Before], Size > length(Nodes)]
        ++ [min(3, length(Nodes)) || Nodes -- maps:get(live, Survey) =/= []].

%% The nodes of a queue's members, each with what the record says of it, and the function and argument that show whether it runs.
questions(_, stream, Q) ->
    #{leader_node := Leader, replica_nodes := Replicas} = amqqueue:get_type_state(Q),
    [{N, stream, fun rabbit_stream_queue:get_overview/1, amqqueue:get_name(Q)} || N <- lists:usort([Leader | Replicas])];
questions(Node, 'classic queue', Q) ->
    [{node(Pid), Role, fun erlang:is_process_alive/1, Pid}
        || {Pid, Role} <- [{amqqueue:get_pid(Q), writer} | mirrors(Node, Q)], is_pid(Pid)].

%% RabbitMQ 3 mirrors classic queues by a policy. The list of durable queues leaves the mirrors out.
mirrors(Node, Q) ->
    {resource, Host, queue, Name} = amqqueue:get_name(Q),
    MayHave = erlang:function_exported(amqqueue, get_sync_slave_pids, 1) andalso is_list(amqqueue:get_policy(Q)),
    [{Pid, case lists:member(Pid, amqqueue:get_sync_slave_pids(Present)) of true -> mirror; false -> behind end}
        || MayHave, {ok, Present} <- [lookup(Node, Host, Name)], Pid <- amqqueue:get_slave_pids(Present)].

%% A member's role, epoch and index; nothing if it does not run. A classic queue has no index: a mirror is in sync, or 1 behind.
view(stream, {Role, #{offset := Offset} = Counters}) -> [{Role, maps:get(epoch, Counters, 0), Offset}];
view(behind, true) -> [{mirror, 0, -1}];
view(Role, true) -> [{Role, 0, 0}];
view(_, _) -> [].

%% Hands watched groups to members that are in sync. All hand-overs have a second together to fail; their ends are not waited for.
hand_over(Node, Groups) ->
    Survey = survey(Node),
    Live = running(Survey, rabbit) -- late(),
    Able = [N || N <- Live, N =/= Node, element(2, objection(Node, N, Live)) =:= none],
    Begun = [case succession(Survey, Kind, Key) of
        {#{leader := Node, nodes := Nodes, behind := Behind}, Begin} ->
            case [N || N <- lists:sort(Nodes -- Behind), lists:member(N, Able)] of
                [] -> #{refused => <<"no other member is in sync and can lead">>};
                Successors -> {request, Begin(lists:nth(1 + erlang:phash2(Key, length(Successors)), Successors))}
            end;
        {_, _} -> #{};
        none -> #{refused => <<"RabbitMQ cannot transfer its leadership">>}
    end || #{<<"kind">> := Kind, <<"key">> := Key} <- Groups],
    outcomes(Begun).

%% Makes this node the leader of streams.
take_over(Node, Groups) ->
    Survey = survey(Node),
    outcomes([case Kind =:= <<"stream">> andalso succession(Survey, Kind, Key) of
        {#{leader := Node}, _} -> #{};
        {#{whole := true}, Begin} -> {request, Begin(Node)};
        _ -> #{refused => <<"it is not a stream with all members in sync">>}
    end || #{<<"kind">> := Kind, <<"key">> := Key} <- Groups]).

outcomes(Begun) ->
    Deadline = deadline(1000),
    [case Each of {request, Request} -> outcome(Request, Deadline); Answer -> Answer end || Each <- Begun].

%% A watched group as it is now, and a function that begins to give it a leader.
succession(#{node := Node} = Survey, <<"quorum">>, [Key]) when is_map_key(Key, ?QUORUMS) ->
    Ra = maps:get(Key, ?QUORUMS),
    {maps:get(Key, quorums(Survey, [Key], #{})),
        fun(Target) -> erpc:send_request(Node, ra, transfer_leadership, [{Ra, Node}, {Ra, Target}]) end};
succession(#{node := Node} = Survey, <<"stream">>, [Host, Name]) ->
    Restarts = call(Node, erlang, function_exported, [rabbit_stream_coordinator, restart_stream, 2]),
    case [Q || {ok, Q} <- [lookup(Node, Host, Name)], kind(Q) =:= stream] of
        [] -> {#{}, deleted};
        [Q] when Restarts ->
            {maps:get(amqqueue:get_name(Q), watch(Survey, [Q], true, #{}), #{}), fun(Target) ->
                erpc:send_request(Node, rabbit_stream_coordinator, restart_stream, [Q, #{preferred_leader_node => Target}])
            end};
        _ -> none
    end;
succession(_, _, _) -> none.

%% What keeps Muster from working with this node, whatever the state of the cluster. It changes nothing.
problems(Node) ->
    Version = call(Node, rabbit_misc, version, []),
    Missing = [{Module, Function, Arity} || {Module, Function, Arity} <- [
        {rabbit_quorum_queue, add_member, 4}, {rabbit_quorum_queue, delete_member, 3}, {ra, transfer_leadership, 2},
        {ra, force_delete_server, 2}, {ra, members, 2}],
        not lists:member({Function, Arity}, call(Node, Module, module_info, [exports]))],
    Survey = survey(Node),
    Settings = settings(Survey, #{}),
    [text("RabbitMQ ~ts lacks ~ts:~ts/~b, which moves need: use a version listed in Muster's manual", [Version, Module, Function, Arity])
        || {Module, Function, Arity} <- Missing]
    ++ [text("`df` fails for ~ts on ~ts, so copies may fill its disk: make it work for RabbitMQ's user", [Directory, Node])
        || #{directory := Directory} <- [Settings], Disk <- [disk(Survey, Settings, #{})],
        not is_map_key(space, Disk), not is_map_key(request, Disk)].

%% Changes

%% Starts changes of different queues. It checks them and moves leaders side by side. Members are added and removed one after
%% the other: a node that starts fifty replicas at once answers nobody for seconds. RabbitMQ refuses within a second, if at all; the end
%% is not waited for.
changes(Node, Changes) ->
    Objections = objections(Node, Changes),
    Checked = in_parallel(fun(Change) -> check(Node, Objections, Change) end, Changes),
    {Answers, _} = lists:mapfoldl(fun
        (#{target := _} = Change, Roomy) -> try change_members(Node, Change, Roomy) catch error:Reason -> {failed(Reason), Roomy} end;
        (#{} = Answer, Roomy) -> {Answer, Roomy};
        (Other, Roomy) -> {failed(Other), Roomy}
    end, #{}, Checked),
    Answers.

%% The result of a function for each value, or its exception.
in_parallel(Function, Values) ->
    Calls = [spawn_monitor(fun() -> exit(catch Function(Value)) end) || Value <- Values],
    [receive {'DOWN', Monitor, process, _, Result} -> Result end || {_, Monitor} <- Calls].

%% The objection to each target, by its name and those of the members. Most changes of a request share them.
objections(Node, Changes) ->
    Cases = lists:usort([{Whom, lists:sort(Now)}
        || #{<<"now">> := Now, <<"next">> := Next} <- Changes, {What, Whom} <- maps:to_list(Next), What =/= <<"drop">>]),
    Find = fun({Whom, Now}) ->
        Known = lists:usort(call(Node, rabbit_nodes, all, []) ++ call(Node, erlang, nodes, [])),
        objection(Node, hd(named([Whom], Known)), named(Now, Known))
    end,
    maps:from_list(lists:zip(Cases, in_parallel(Find, Cases))).

named(Names, Nodes) -> [N || N <- Nodes, lists:member(atom_to_binary(N), Names)].

failed(Reason) -> #{failed => text("~0tP", [Reason, 12])}.

%% The members are read again at the last moment: since the check, the agent of a former leader may have begun the same change.
%% A process at the target may be that agent's new replica, which gets a second to become a member.
change_members(Node, #{what := What, key := Key, leader := {Ra, _} = Leader, servers := Servers, target := Target}, Roomy) ->
    IsAdding = What =:= <<"add">>,
    Ask = fun(Module, Function, Arguments) -> call(Node, erpc, call, [Target, Module, Function, Arguments, 1000]) end,
    Traces = [Trace || IsAdding,
        Trace <- [catch Ask(erlang, whereis, [Ra]), catch Ask(ra_directory, uid_of, [quorum_queues, Ra])], Trace =/= undefined],
    lists:any(fun is_pid/1, Traces) andalso timer:sleep(1000),
    {IsFull, StillRoomy} = case IsAdding of true -> is_full(Ask, Target, Roomy); false -> {false, Roomy} end,
    {ok, Now, _} = call(Node, ra, members, [Leader, 1000]),
    Start = fun(Function, More) -> outcome(erpc:send_request(Node, rabbit_quorum_queue, Function, Key ++ [Target | More]), deadline(1000)) end,
    Answer = case {lists:member({Ra, Target}, Now), lists:sort(Now) =:= lists:sort(Servers)} of
        {IsAdding, _} -> #{};
        {_, false} -> #{refused => <<"its members have changed">>};
        {false, true} when IsFull -> #{refused => <<"the disk there is full">>};
        {false, true} ->
            repair_record(Node, Key, Target, false),
            Traces =:= [] orelse clear(Node, {Ra, Target}),
            Start(add_member, [5000]);
        {true, true} ->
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
    case Time < maps:get(Target, Roomy, Time) orelse (catch headroom(Ask)) of
        Bytes when is_integer(Bytes), Bytes >= ?AMPLE_SPACE -> {false, Roomy#{Target => Time + 1000}};
        Bytes -> {is_integer(Bytes) andalso Bytes < 0, Roomy}
    end.

headroom(Ask) ->
    [#{free := Free}] = space(Ask(os, cmd, [df(Ask(ra_env, data_dir, []))])),
    Free - number(Ask(rabbit_disk_monitor, get_disk_free_limit, [])).

%% After a change that has timed out, a queue's record can disagree with its Raft group. RabbitMQ goes by the record, and would answer
%% `ok` without doing anything.
repair_record(Node, Key, Target, IsMember) ->
    is_recorded(Node, Key, Target) =:= IsMember orelse call(Node, rabbit_quorum_queue, repair_amqqueue_nodes, Key).

is_recorded(Node, [Host, Name], Target) ->
    {ok, Q} = lookup(Node, Host, Name),
    lists:member(Target, recorded_nodes(Q)).

%% RabbitMQ 4.3 does not record a member that has no replica, so only Ra can remove it.
remove_unrecorded(Node, Leader, Server) -> outcome(erpc:send_request(Node, ra, remove_member, [Leader, Server]), deadline(1000)).

%% Checks a change, and starts it if it only moves the leader. Returns its answer, or what `change_members` needs.
check(Node, Objections, #{<<"key">> := [Host, Name], <<"now">> := Now, <<"next">> := Next}) ->
    try
        [{What, Whom}] = maps:to_list(Next),
        {_, {ok, Q}} = {"there is no such queue", lookup(Node, Host, Name)},
        {Ra, _} = Server = amqqueue:get_pid(Q),
        {_, {ok, Servers, Leader}} = {"no leader is responding", call(Node, ra, members, [Server, 1000])},
        %% A node that was reset or forgotten is no longer in the cluster, and still in its queues.
        Nodes = case What of <<"drop">> -> [N || {_, N} <- Servers]; _ -> call(Node, rabbit_nodes, all, []) end,
        {_, [Target]} = {"there is no such node", named([Whom], Nodes)},
        {_, true} = {"its members have changed", lists:sort([atom_to_binary(N) || {_, N} <- Servers]) =:= lists:sort(Now)},
        {_, none} = case What of <<"drop">> -> {"", none}; _ -> maps:get({Whom, lists:sort(Now)}, Objections) end,
        %% A leader that hands over to a stopped member takes no writes while it waits for that one.
        {_, false} = {"its replica there is not running",
            What =:= <<"lead">> andalso call(Node, erpc, call, [Target, erlang, whereis, [Ra], 2000]) =:= undefined},
        {_, none} = case What of <<"lead">> -> dissent(Node, {Ra, Target}, Leader); _ -> {"", none} end,
        {_, false} = {"it is already a member", What =:= <<"add">> andalso lists:member({Ra, Target}, Servers)},
        case What of
            %% RabbitMQ's own function only wraps this one, and its answers differ between versions.
            <<"lead">> -> outcome(erpc:send_request(Node, ra, transfer_leadership, [Server, {Ra, Target}]), deadline(1000));
            _ when What =:= <<"add">>; What =:= <<"drop">> ->
                #{what => What, key => [Host, Name], leader => Server, servers => Servers, target => Target}
        end
    catch
        error:{badmatch, {'EXIT', Reason}} -> failed(Reason);
        error:{badmatch, {Why, _}} -> #{refused => unicode:characters_to_binary(Why)}
    end.

%% A leader that does not know yet of its successor would come back from a transfer as a second leader of that one's term.
dissent(Node, Server, Leader) ->
    case answer(erpc:send_request(Node, ra, local_query, [Server, {erlang, is_atom, []}, 3000]), deadline(3000)) of
        {ok, _, {_, _} = Its} when Its =/= Leader -> {"its replica there follows another leader", Its};
        {ok, _, _} -> {"", none};
        _ -> {"its replica there is not responding", Server}
    end.

%% The answer to a change. One that is not refused until the deadline is under way.
outcome(Request, Deadline) ->
    case catch response(Request, Deadline) of
        Done when Done =:= ok; Done =:= already_leader -> #{};
        Done when element(1, Done) =:= ok -> #{};
        {'EXIT', {{erpc, timeout}, _}} -> #{};
        Refusal -> #{refused => text("~0tp", [Refusal])}
    end.

%% Why a node gets neither a replica nor the lead now. If two nodes do not reach each other, RabbitMQ elects a leader that reaches
%% both: a queue that is led by one of the two takes no writes for half a minute.
objection(Node, Target, Members) ->
    ByNode = answering(fun(Module, Function, Arguments) -> call(Node, Module, Function, Arguments) end, [Target | Members]),
    Deadline = deadline(?TARGET_PATIENCE),
    Through = fun(Module, Function, Arguments) ->
        response(erpc:send_request(Node, erpc, call, [Target, Module, Function, Arguments, ?TARGET_PATIENCE]), Deadline)
    end,
    {Answers, ByTarget} = try
        true = lists:member(Target, ByNode),
        {true, answering(Through, Members)}
    catch
        error:_ -> {false, []}
    end,
    case {Answers, ByNode -- [Target | ByTarget], working(Node, [Target])} of
        {false, _, _} -> {io_lib:format("~ts is not responding to ~ts", [Target, Node]), Target};
        {_, [Lost | _], _} -> {io_lib:format("~ts is not responding to ~ts", [Lost, Target]), Lost};
        {_, _, []} -> {io_lib:format("~ts is in maintenance mode", [Target]), Target};
        _ -> {"", none}
    end.

%% Those of some nodes that answer another one, which `Ask` asks, or are only late. For up to a minute a connection looks well that is cut.
answering(Ask, Nodes) ->
    Connected = [Ask(erlang, node, []) | Ask(erlang, nodes, [])],
    Asked = [Node || Node <- lists:usort(Nodes), lists:member(Node, Connected)],
    Prompt = [Node || {ok, Node} <- Ask(erpc, multicall, [Asked, erlang, node, [], 3000])],
    Prompt ++ sending(Ask, Asked -- Prompt).

%% RabbitMQ sometimes leaves the process of a replica behind that it has removed, and then takes no new one there.
clear(Node, Server) ->
    catch call(Node, gen_statem, stop, [Server, {shutdown, delete}, 2000]),
    catch call(Node, ra, force_delete_server, [quorum_queues, Server]).

%% The replicas that this node has files of, and no process. One that was removed while the node was down stays so for ever.
stopped_replicas(Node, Sets) ->
    Running = proplists:get_value(Node, Sets, #{}),
    Registered = answer(erpc:send_request(Node, ra_directory, list_registered, [quorum_queues]), deadline(1500)),
    maps:from_keys([Ra || is_list(Registered), map_size(Running) > 0, {Ra, _} <- Registered, not is_map_key(Ra, Running)], true).

%% Deletes the files of a replica, if it still has no process, and its leader says that it is no member.
delete_leftover(Node, [Host, Name]) ->
    try
        {_, {ok, Q}} = {"there is no such queue", lookup(Node, Host, Name)},
        {Ra, _} = Leader = amqqueue:get_pid(Q),
        {_, {ok, Servers, _}} = {"no leader is responding", call(Node, ra, members, [Leader, 1000])},
        {_, false} = {"this node is a member", lists:member({Ra, Node}, Servers)},
        {_, undefined} = {"its replica here is running", call(Node, erlang, whereis, [Ra])},
        Id = call(Node, ra_directory, uid_of, [quorum_queues, Ra]),
        Answer = outcome(erpc:send_request(Node, ra, force_delete_server, [quorum_queues, {Ra, Node}]), deadline(1000)),
        Answer =:= #{} andalso (catch unregister_deleted(Node, Ra, Id)),
        Answer
    catch
        error:{badmatch, {Why, _}} -> #{refused => unicode:characters_to_binary(Why)}
    end.

%% RabbitMQ 3.10 keeps the name of a deleted replica that has not run since the node's start. A new replica has another `Id`.
unregister_deleted(Node, Ra, Id) ->
    #{names := #{directory_rev := Table}} = call(Node, ra_system, fetch, [quorum_queues]),
    call(Node, dets, delete_object, [Table, {Ra, Id}]).
