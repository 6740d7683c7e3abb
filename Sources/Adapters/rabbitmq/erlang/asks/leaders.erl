%% Asks the leaders of quorum queues.
-module(leaders).

-export([poll/2]).
-import(progress, [hung/3, running/2]).
-import(remote, [answer/2, call/4, deadline/1, late/0, reply/4, request/5, send/4]).

%% The `Known` quorum queues as they are now.
poll(#{node := Node} = Survey, Known) ->
    Sizes = {call(Node, application, get_env, [rabbit, quorum_cluster_size, 3]),
        call(Node, application, get_env, [rabbit, quorum_membership_reconciliation_target_group_size, 0])},
    Due = maps:filter(fun(Name, Before) -> inventory:is_outdated(Survey, Name, Before) end, Known),
    %% RabbitMQ 3.13.1 has introduced the flag, and 4.3 requires it.
    HasLearners = call(Node, rabbit_feature_flags, is_enabled, [quorum_queue_non_voters, non_blocking]) =:= true,
    Informed = Survey#{sizes => Sizes, queue_count => map_size(Known), has_learners => HasLearners},
    settling:settled_queues(Survey, Known, Due, fun(Current, Attempts) -> ask_leaders(Informed, Current, Attempts) end).

%% The leaders are asked all at once, and have 1.5 s together. A queue's record names a new leader later than its former leader does.
ask_leaders(#{fresh := IsFresh, up := Up} = Survey, Known, Attempts) ->
    Due = [{Name, Before, Attempt, maps:get(server, Attempt, queue_record:pid(Q))}
        || {Name, Attempt} <- maps:to_list(Attempts), #{now := {Q, _, _}} = Before <- [maps:get(Name, Known)]],
    Statuses = statuses(Survey, [Server || not IsFresh, {_, #{whole := true}, _, {_, Leader} = Server} <- Due, not remote:is_late(Leader)]),
    Timeout = deadline(1500),
    Asked = [{Name, Before, Attempt#{server => Server}, case Statuses of
        #{Server := Status} -> {status, Status};
        _ ->
            lists:member(Leader, Running -- hung(Survey, Running, [Ra])) andalso not remote:is_late(Leader)
                andalso {request, request(Survey, Leader, sys, get_status, [Ra, 1500])}
    end} || {Name, #{now := {_, Running, _}} = Before, Attempt, {Ra, Leader} = Server} <- Due],
    Deadlines = remote:deadlines(Survey, 2000),
    Serving = [N || N <- running(Survey, rabbit) -- late(), lists:member(N, Up)],
    maps:from_list([begin
        Status = case Question of
            {request, Request} -> reply(Survey, Leader, Request, Deadlines);
            {status, Answer} -> Answer;
            false -> none
        end,
        %% An attempt that has used up its time does not wait for missing members.
        {Name, quorum_queue:assess(remote:with_late(Survey), Before, Attempt, Status, [N || deadline(0) < Timeout, N <- Serving])}
    end || {Name, Before, #{server := {_, Leader}} = Attempt, Question} <- Asked]).

%% The statuses of leaders that are likely to answer, with one request for each node, which costs less than one for each queue. If one
%% leader fails or is slow, all leaders on its node are left out.
statuses(#{node := Node} = Survey, Servers) ->
    Asked = [{N, Its, send(Node, erpc, call, [N, lists, zipwith, [fun sys:get_status/2, Its, [300 || _ <- Its]], 300])}
        || {N, Its} <- maps:to_list(maps:groups_from_list(fun({_, Leader}) -> Leader end, Servers))],
    Deadline = remote:deadlines(Survey, 300),
    maps:from_list([Pair || {N, Its, Request} <- Asked, [_ | _] = All <- [answer(Request, Deadline(N))], Pair <- lists:zip(Its, All)]).
