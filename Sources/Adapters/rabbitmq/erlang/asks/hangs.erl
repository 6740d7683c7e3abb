%% Asks this node which of its processes hang.
-module(hangs).

-export([poll/3]).
-import(remote, [deadline/1]).

%% How many milliseconds a process has to answer.
-define(PATIENCE, 10000).
%% The least time from one request to the next, in milliseconds.
-define(INTERVAL, 4000).

%% The processes among `Names` and the members of `Streams` that neither answer a system message in time nor work meanwhile. One that
%% recovers a long log answers nothing either, but uses millions of reductions. One that waits uses a few for each new message.
-define(HUNG, "
    Children = try [_ | _] = Streams, gen_server:call(osiris_server_sup, which_children, 1000) catch _:_ -> [] end,
    Processes = [{Name, whereis(Name)} || Name <- Names] ++ [{iolist_to_binary(Id), Pid} || {Id, Pid, _, _} <- Children],
    Asked = [{Id, Pid, Before, erpc:send_request(node(), sys, statistics, [Pid, get, Time])}
        || {Id, Pid} <- Processes, lists:member(Id, Names ++ Streams), is_pid(Pid), {_, Before} <- [process_info(Pid, reductions)]],
    [Id || {Id, Pid, Before, Request} <- Asked, try erpc:receive_response(Request), false catch _:_ -> true end,
        {_, After} <- [process_info(Pid, reductions)], After - Before < 100000]").

%% Updates `hung`, which has those of the `Suspects` that hang. No poll waits for them: the request stays open until a later one.
-spec poll(progress:survey(), hung_process:suspects(), map()) -> #{hung := hung_process:suspects(), atom() => term()}.
poll(Survey, Suspects, Kept) ->
    #{hung := Hung} = Answered = collect(Suspects, maps:merge(#{hung => #{}, until => deadline(0)}, Kept)),
    ask(Survey, Suspects, Answered#{hung := maps:intersect(Hung, Suspects)}).

collect(Suspects, #{request := Request} = Kept) ->
    case remote:attempt(fun() -> erpc:wait_response(Request, 0) end) of
        no_response -> Kept;
        {response, Ids} -> maps:remove(request, Kept#{hung := maps:with(Ids, Suspects)});
        _ -> maps:remove(request, Kept#{hung := #{}})
    end;
collect(_, Kept) -> Kept.

ask(Survey, Suspects, #{until := Until} = Kept) ->
    case map_size(Suspects) > 0 andalso not is_map_key(request, Kept) andalso deadline(0) >= Until of
        true ->
            {Names, Streams} = lists:partition(fun erlang:is_atom/1, maps:keys(Suspects)),
            Request = remote:evaluate(Survey, maps:get(node, Survey), ?HUNG, [{'Names', Names}, {'Streams', Streams}, {'Time', ?PATIENCE}]),
            Kept#{request => Request, until := deadline(?INTERVAL)};
        false -> Kept
    end.
