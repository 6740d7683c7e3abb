%% The connection to the node.
-module(connection).

-export([open/2, runs/2]).
-import(remote, [call/4]).

%% The capabilities that a node demands in a handshake, from Erlang 23 to 29.
-define(CAPABILITIES, 16#D07070F94).

%% Connects to a node that runs RabbitMQ, or throws the reason why that fails.
-spec open(string(), file:filename()) -> node().
open(Name, CookieFile) ->
    Node = list_to_atom(Name),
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
    runs(Node, 10) orelse throw(advice:absence(Name, CookieFile, probe(Node))),
    load(Node, amqqueue),
    Node.

%% A node that boots is asked nothing else, for that can hang its boot.
runs(Node, Tries) ->
    (net_kernel:connect_node(Node) andalso remote:attempt(fun() -> call(Node, rabbit, is_running, []) end) =:= true)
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

%% Takes a module from the node. Only RabbitMQ's own `amqqueue` can read its records of queues, which differ between versions.
load(Node, Module) ->
    {Module, Code, File} = call(Node, code, get_object_code, [Module]),
    code:load_binary(Module, File, Code) =:= {module, Module} orelse throw(io_lib:format(
        "runs on Erlang ~ts, whose code this host's Erlang ~ts cannot load: put that Erlang's escript first in PATH",
        [call(Node, erlang, system_info, [otp_release]), erlang:system_info(otp_release)])).

%% What can be found out about a node that does not answer.
-spec probe(node()) -> advice:probe().
probe(Node) ->
    [Name, Host] = string:split(atom_to_list(Node), "@"),
    case lists:member(Node, nodes(connected)) orelse erl_epmd:names(Host) of
        true -> connected;
        {ok, Ports} ->
            case lists:keyfind(Name, 1, Ports) of
                {_, Port} -> {listens, own_name(Host, Port)};
                false -> {others, [Other || {Other, _} <- Ports]}
            end;
        {error, _} = Error -> Error
    end.

%% The full name of the node at a port. A node tells it in the handshake before it asks for the cookie, unless it requires TLS.
-spec own_name(string(), inet:port_number()) -> string() | unknown.
own_name(Host, Port) ->
    Caller = <<"muster-probe@localhost">>,
    try
        {ok, Socket} = gen_tcp:connect(Host, Port, [binary, {packet, 2}, {active, false}], 1000),
        ok = gen_tcp:send(Socket, <<$N, ?CAPABILITIES:64, 1:32, (byte_size(Caller)):16, Caller/binary>>),
        {ok, <<"sok">>} = gen_tcp:recv(Socket, 0, 1000),
        {ok, <<$N, _:128, Length:16, Name:Length/binary, _/binary>>} = gen_tcp:recv(Socket, 0, 1000),
        gen_tcp:close(Socket),
        binary_to_list(Name)
    catch
        error:_ -> unknown
    end.
