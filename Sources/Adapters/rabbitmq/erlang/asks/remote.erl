%% Calls on the node and, through it, on the others. The deadlines of these calls, and the nodes that miss them.
-module(remote).

-export([answer/2, asking/1, attempt/1, call/4, deadline/1, deadlines/2, evaluate/4, expression/2, in_parallel/2, is_late/1, late/0,
    note_late/2, reply/4, request/5, response/2, send/4, sending/2, with_late/1]).

call(Node, Module, Function, Arguments) -> erpc:call(Node, Module, Function, Arguments, 5000).

-spec send(node(), module(), atom(), [term()]) -> erpc:request_id().
send(Node, Module, Function, Arguments) -> erpc:send_request(Node, Module, Function, Arguments).

response(Request, Deadline) -> erpc:receive_response(Request, max(0, Deadline - deadline(0))).

deadline(Milliseconds) -> erlang:monotonic_time(millisecond) + Milliseconds.

%% The response, or `none` if it fails or is late.
answer(Request, Deadline) -> try response(Request, Deadline) catch _:_ -> none end.

%% Calls on one node, which answer `none` if they fail or are late.
asking(Node) -> fun(Module, Function, Arguments) -> answer(send(Node, Module, Function, Arguments), deadline(500)) end.

%% Starts a call on any node, through this one. A timeout among the arguments runs there, so a process that hangs still yields a reply,
%% and only a late node yields none.
request(#{node := Node}, Node, Module, Function, Arguments) -> send(Node, Module, Function, Arguments);
request(#{node := Node}, N, Module, Function, Arguments) -> send(Node, erpc, call, [N, Module, Function, Arguments, 5000]).

%% The response to such a call, or `none`. Another node that misses its deadline is late.
reply(Survey, N, Request, Deadlines) ->
    try
        response(Request, Deadlines(N))
    catch
        error:{erpc, timeout} -> note_late(Survey, [N]), none;
        _:_ -> none
    end.

%% The deadline of one stage of a poll, as a function of the node that has to respond. Prompt nodes are heard even after the limit.
deadlines(#{node := Node, until := Until}, Milliseconds) ->
    Own = deadline(Milliseconds),
    Others = min(Own, max(Until, deadline(100))),
    fun(N) when N =:= Node -> Own; (_) -> Others end.

evaluate(Survey, N, Text, Bindings) -> request(Survey, N, erl_eval, expr, expression(Text, Bindings)).

%% The arguments of `erl_eval:expr/5`, which neither lints the expression nor sends its variables back. A text is parsed only once.
expression(Text, Bindings) ->
    get(Text) =/= undefined orelse begin
        {ok, Tokens, _} = erl_scan:string("begin " ++ Text ++ " end."),
        {ok, [Expression]} = erl_parse:parse_exprs(Tokens),
        put(Text, Expression)
    end,
    [get(Text), lists:sort(Bindings), none, none, value].

%% Those of some nodes from which packets come within a second to the node that `Ask` asks. A question can wait for seconds behind the
%% copy of a queue, but a node that hangs or is cut off sends nothing.
sending(_, []) -> [];
sending(Ask, Nodes) ->
    Counts = [{N, Ask(net_kernel, node_info, [N, in])} || N <- Nodes],
    timer:sleep(1000),
    [N || {N, {ok, Then}} <- Counts, {ok, Now} <- [Ask(net_kernel, node_info, [N, in])], Now > Then].

%% The other nodes that run, but have missed a deadline since the survey began. Any stage of a poll can add one, and no later stage
%% waits for it again. So they are in the process dictionary.
late() -> get(late).

is_late(N) -> lists:member(N, late()).

note_late(#{node := Node}, Nodes) -> put(late, lists:usort(late() ++ Nodes) -- [Node]).

%% Adds the nodes that are late by now to a survey, for a decision.
-spec with_late(progress:survey()) -> progress:survey().
with_late(Survey) -> Survey#{late => late()}.

%% The result of a function, what it throws, or `{'EXIT', Reason}`.
-spec attempt(fun(() -> term())) -> term().
attempt(Function) ->
    try
        Function()
    catch
        throw:Value -> Value;
        exit:Reason -> {'EXIT', Reason};
        error:Reason:Stack -> {'EXIT', {Reason, Stack}}
    end.

%% The result of a function for each value, or its exception.
in_parallel(Function, Values) ->
    Calls = [spawn_monitor(fun() -> exit(attempt(fun() -> Function(Value) end)) end) || Value <- Values],
    [receive {'DOWN', Monitor, process, _, Result} -> Result end || {_, Monitor} <- Calls].
