%% Reads the agent's requests, and writes their answers.
-module(adapter).

-export([describe/1, main/1]).
-import(remote, [call/4]).

-define(OLDEST_CONTRACT, 9).

%% Takes the arguments of the program.
-spec main([string()]) -> ok.
main([]) -> main([""]);
main(["" | Rest]) -> main(["rabbit" | Rest]);
main([Name]) -> main([Name, "/var/lib/rabbitmq/.erlang.cookie"]);
main([Given, CookieFile]) ->
    Name = case lists:member($@, Given) of
        true -> Given;
        false -> Given ++ "@" ++ hd(string:split(net_adm:localhost(), "."))
    end,
    try
        Node = connection:open(Name, CookieFile),
        ok = io:setopts(user, [binary, {encoding, latin1}]),
        node_watch:start(Node),
        has_change_pipes() andalso spawn_link(fun() -> serve_changes(Node) end),
        serve(Node, open_port({fd, 1, 1}, [out, binary]), 0, #{})       % `user` would convert each answer twice
    catch
        throw:Reason -> io:format(standard_error, "~ts: ~ts~n", [Name, Reason]), halt(1);
        _:Reason -> io:format(standard_error, "~ts: ~0tp~n", [Name, Reason]), halt(1)
    end.

serve(Node, Output, Turn, Memory) ->
    case file:read_line(user) of
        eof -> ok;
        {ok, Line} ->
            %% The node may have restarted since the last change, which was long ago. After the status 0 the agent repeats this
            %% request with a new program. The program that looks, and so has a memory, tells the bad news at once.
            connection:runs(Node, 1) orelse case map_size(Memory) of 0 -> halt(0); _ -> throw("is no longer running") end,
            {Answer, Next} = case call(Node, rabbit_json, decode, [Line]) of
                #{<<"contract">> := Contract} when Contract < ?OLDEST_CONTRACT -> {#{failed => too_old(Contract)}, Memory};
                #{<<"do">> := <<"look">>, <<"overview">> := true} = Look -> {overview:poll(Node, Look), Memory};
                #{<<"do">> := <<"look">>} = Look ->
                    {_, Found} = Result = poll:look(Node, Look, Turn, Memory),
                    promotion:release(Node, Found),
                    Result;
                Request -> {respond(Node, Request), Memory}
            end,
            port_command(Output, [json_text:encode(Answer), $\n]),
            serve(Node, Output, Turn + 1, Next)
    end.

too_old(Contract) ->
    json_text:text("the agent has adapter contract ~b, and this adapter needs ~b: upgrade the agent to 0.8.0 or later, and restart it",
        [Contract, ?OLDEST_CONTRACT]).

%% If a wrapper has closed them, Erlang uses their numbers for its own files.
has_change_pipes() ->
    Pipes = [Inode || Number <- ["3", "4"], {ok, "pipe:" ++ Inode} <- [file:read_link("/proc/self/fd/" ++ Number)]],
    os:getenv("MUSTER_CHANGE_PIPES") =:= "1" andalso length(lists:usort(Pipes)) =:= 2.

%% Takes changes from the agent's second pair of pipes. A second instance would have to compile the adapter before the first change.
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
            [Result] = remote:in_parallel(fun(Line) ->
                connection:runs(Node, 1) orelse throw(not_running),
                respond(Node, call(Node, rabbit_json, decode, [Line]))
            end, [iolist_to_binary([Start, End])]),
            port_command(Pipes, [json_text:encode(case Result of #{} -> Result; _ -> change_rules:failed(Result) end), $\n]),
            serve_changes(Node, Pipes, [])
    end.

%% The answer to any request but a poll.
respond(Node, Request) ->
    case Request of
        #{<<"do">> := <<"describe">>} -> describe(Node);
        #{<<"do">> := <<"change">>} -> hd(changes:start(Node, [Request]));
        #{<<"do">> := <<"changes">>, <<"changes">> := Changes} -> #{answers => changes:start(Node, Changes)};
        #{<<"do">> := <<"hand-over">>, <<"groups">> := Groups} -> #{answers => succession:hand_over(Node, Groups)};
        #{<<"do">> := <<"take-over">>, <<"groups">> := Groups} -> #{answers => succession:take_over(Node, Groups)};
        #{<<"do">> := <<"delete-leftovers">>, <<"groups">> := Groups} ->
            #{answers => [leftovers:delete(Node, Key) || #{<<"key">> := Key} <- Groups]};
        #{<<"do">> := <<"check">>} -> #{problems => node_facts:problems(Node)};
        _ -> #{failed => <<"this version does not support the request">>}
    end.

%% What RabbitMQ says of itself.
describe(Node) ->
    Hosts = [lists:last(string:split(atom_to_binary(Member), "@")) || Member <- call(Node, rabbit_nodes, all, [])],
    Version = call(Node, rabbit_misc, version, []),
    #{broker => iolist_to_binary(["RabbitMQ ", Version]), node => Node, hosts => lists:usort(Hosts)}.
