%% The stages of one poll.
-module(poll).

-export([look/4]).
-import(remote, [call/4, deadline/1]).

%% A first poll has nothing to compare with, so it is a fresh one.
look(Node, Look, Turn, Earlier) ->
    Run = run(Node),        % first, so that a new run never comes with the queues of the former one
    IsFresh = maps:get(<<"fresh">>, Look, false) orelse Earlier =:= #{},
    #{up := Up, answers := Answers} = Nodes = survey:take(Node, IsFresh, Turn, maps:get(answers, Earlier, [])),
    {_, Queues} = Records = catalog:all_queues(Node, maps:get(records, Earlier, {none, []})),
    #{groups := Known, others := Others} = Stock = take_stock(Nodes, Queues, Earlier#{records => Records, answers => Answers}),
    Survey = survey:with_progress(Nodes#{records => Records, until => poll_answer:wait_limit(Nodes, Look, Earlier)}, Stock),
    Found = leaders:poll(Survey#{takes_learners => poll_answer:takes_learners(Look)}, Known),
    IsOutdated = map_size(Found) < map_size(Known)
        orelse lists:any(fun({Name, #{now := Now}}) -> maps:get(now, maps:get(Name, Known)) =/= Now end, maps:to_list(Found)),
    Kept = maps:without([stock || IsOutdated], Stock),
    #{groups := Groups} = Memory = poll_answer:renew_figures(Survey, Found, maps:merge(Kept, maps:with([written, silent], Survey))),
    IsOverview = maps:get(<<"overview">>, Look, false) =:= true,        % it lists the groups itself
    Answer = #{node => Node, drained => not lists:member(Node, Up), groups => case IsOverview of
        true -> [];
        false -> positions:poll(Survey, maps:values(Groups))
    end},
    {Facts, Polled} = node_facts:poll(Survey#{overview => IsOverview}, Others, Memory),
    Next = Polled#{late => poll_answer:listed_late(remote:with_late(Survey), deadline(0), maps:get(late, Earlier, #{}))},
    Keys = poll_answer:cluster_keys(Next) ++ [Key || not IsOverview, Key <- Run ++ poll_answer:agent_keys(Node, Next)],
    {maps:merge(Answer, maps:merge(Facts, maps:from_list(Keys))), Next}.

%% Sorts the queues into the quorum queues and the others. That is needed only if a record, a node or a node's processes have changed.
take_stock(#{up := Up, processes := Processes}, Queues, #{stock := {Queues, Up, Processes}} = Memory) -> Memory;
take_stock(#{node := Node, processes := Processes} = Survey, Queues, Memory) ->
    inventory:take(Survey, Queues, leftovers:stopped(Node, proplists:get_value(Node, Processes, [])), Memory).

%% RabbitMQ gets a new supervisor at each start, also by `start_app`. A process id contains a number that is new in each Erlang node.
run(Node) ->
    [{run, binary:encode_hex(erlang:md5(term_to_binary(Pid, [{minor_version, 2}])))}
        || Pid <- [call(Node, erlang, whereis, [rabbit_sup])], is_pid(Pid)].
