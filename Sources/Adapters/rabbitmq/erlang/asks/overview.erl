%% The poll of `muster inspect`, which covers all nodes.
-module(overview).

-export([poll/2]).
-import(progress, [running/2]).
-import(remote, [answer/2, call/4, deadline/1, send/4]).

-include("../adapter.hrl").

%% A look with the facts of all nodes that run RabbitMQ. They are asked through this node: the adapter may not reach them.
poll(Node, Request) ->
    #{up := Up} = Survey = survey:take(Node),
    Ask = fun(N, Module, Function, Arguments) -> send(Node, erpc, call, [N, Module, Function, Arguments, 2000]) end,
    Asked = [{N, Ask(N, ra_env, data_dir, []), Ask(N, rabbit_disk_monitor, get_disk_free_limit, [])} || N <- running(Survey, rabbit)],
    Deadline = deadline(2000),
    Tags = maps:from_list([{N, Ask(N, application, get_env, [rabbit, node_tags, []])} || {N, _, _} <- Asked]),
    Measured = [{N, answer(Limit, Deadline),
        case answer(Directory, Deadline) of none -> none; Path -> Ask(N, os, cmd, [node_state:df(Path)]) end}
        || {N, Directory, Limit} <- Asked],
    Poll = maps:with([<<"contract">>, <<"overview">>], Request),
    {_, Memory} = settled_look(Node, Poll, #{}, -1),
    Look = look_with_traffic(Node, Poll, Memory),
    Alarms = [{N, Resource} || {{resource_limit, Resource, N}, _} <- call(Node, rabbit_alarm, get_alarms, [])]
        ++ [{N, ?SPLIT} || [_ | _] = SplitOff <- [node_facts:split_off(Survey)], N <- SplitOff],
    Last = deadline(2000),
    Nodes = [{N, maps:from_list(
        [{drained, not lists:member(N, Up)}, {alarms, lists:usort(proplists:get_all_values(N, Alarms))}]
        ++ [{rack, Zone} || Zone <- node_state:zone(answer(maps:get(N, Tags), Last), maps:get(settings, Memory), Memory)]
        ++ [{room, Space#{reserve => queue_record:number(Limit)}}
            || Df =/= none, Output <- [answer(Df, Last)], Output =/= none, Space <- node_state:space(Output)])}
        || {N, Limit, Df} <- Measured],
    Look#{overview => #{broker => maps:get(broker, adapter:describe(Node)), nodes => maps:from_list(Nodes)}}.

%% Thousands of leaders do not all answer one poll in time. So it is repeated until no more groups turn out to be fully replicated.
settled_look(Node, Poll, Memory, Before) ->
    {Look, #{groups := Groups, watched := Watched, quorums := Quorums} = Next} = poll:look(Node, Poll, 0, Memory),
    All = lists:flatmap(fun maps:values/1, [Groups, Watched, Quorums]),
    case length([whole || #{whole := true} <- All]) of
        Count when Count =:= length(All); Count =< Before -> {Look, Next};
        Count -> timer:sleep(100), settled_look(Node, Poll, Next, Count)
    end.

%% Asks the leaders again after a second, and gives each queue the bytes per second since their last answers.
look_with_traffic(Node, Poll, #{groups := Before} = Memory) ->
    timer:sleep(1000),
    Outdated = maps:map(fun(_, Seen) -> inventory:outdated(Seen) end, Before),
    {Look, #{groups := Groups}} = settled_look(Node, Poll, Memory#{groups => Outdated}, -1),
    Look#{groups => [case {Before, Seen} of
        {#{Name := #{meter := #{total := First, time := Start}}}, #{meter := #{total := Last, time := End}}} when End > Start ->
            Facts#{traffic => (Last - First) * 1000 div (End - Start)};
        _ -> Facts
    end || {Name, #{facts := Facts} = Seen} <- maps:to_list(Groups)]}.
