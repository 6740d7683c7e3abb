%% Tells the agent at once that RabbitMQ has stopped on the node.
-module(node_watch).

-export([start/1]).

%% Does nothing unless the agent has opened the pipe for that. If a wrapper has closed it, Erlang uses its number for a file of its own.
-spec start(node()) -> ok.
start(Node) ->
    case {os:getenv("MUSTER_DOWN_PIPE"), file:read_link("/proc/self/fd/5")} of
        {"1", {ok, "pipe:" ++ _}} -> spawn(fun() -> watch(Node, open_port({fd, 5, 5}, [out])) end), ok;
        _ -> ok
    end.

watch(Node, Pipe) ->
    case connection:runs(Node, 1) andalso net_kernel:node_info(Node, address) of
        {ok, {net_address, Address, _, _, _}} -> has_stopped(Node, Address) andalso port_command(Pipe, "down\n");
        _ -> ok
    end,
    timer:sleep(1000),
    watch(Node, Pipe).

%% Waits for the end of RabbitMQ's supervisor. The connection to a node that is paused for long ends too, but its port stays open.
has_stopped(Node, Address) ->
    Monitor = monitor(process, {rabbit_sup, Node}),
    receive
        {'DOWN', Monitor, process, _, noconnection} -> is_refused(Address, 3);
        {'DOWN', Monitor, process, _, _} -> true
    end.

%% A process that is killed may close its listener after its connections.
is_refused(_, 0) -> false;
is_refused({Host, Port} = Address, Tries) ->
    case gen_tcp:connect(Host, Port, [], 1000) of
        {error, econnrefused} -> true;
        {ok, Socket} -> gen_tcp:close(Socket), timer:sleep(10), is_refused(Address, Tries - 1);
        {error, _} -> is_refused(Address, Tries - 1)
    end.
