%% Reads the records of queues.
-module(catalog).

-export([all_queues/2, find/3, lookup/3, mirrors/2, read/1]).
-import(remote, [call/4]).

%% The records of all queues, with their digest. They seldom change, so the node sends them only if they differ from `Earlier`.
%% Versions that have `list_durable` ask all nodes for `list`, and wait 10 s for one that does not answer.
all_queues(Node, {Known, _} = Earlier) ->
    IsThere = call(Node, erlang, function_exported, [rabbit_amqqueue, list_durable, 0]),
    List = case IsThere of true -> list_durable; false -> list end,
    Text = "All = rabbit_amqqueue:List(), case erlang:md5(term_to_binary(All)) of Known -> same; New -> {New, All} end",
    case call(Node, erl_eval, expr, remote:expression(Text, [{'Known', Known}, {'List', List}])) of
        same -> Earlier;
        {Digest, All} -> {Digest, lists:map(fun read/1, All)}
    end.

lookup(Node, Host, Name) -> call(Node, rabbit_amqqueue, lookup, [{resource, Host, queue, Name}]).

%% A queue's record, if it exists.
-spec find(node(), binary(), binary()) -> {ok, queue_record:queue()} | {error, term()}.
find(Node, Host, Name) ->
    case lookup(Node, Host, Name) of
        {ok, Q} -> {ok, read(Q)};
        Error -> Error
    end.

%% Only RabbitMQ's own `amqqueue` can read its records, so no other module gets them.
-spec read(tuple()) -> queue_record:queue().
read(Q) ->
    Pid = amqqueue:get_pid(Q),
    #{name => amqqueue:get_name(Q), type => amqqueue:get_type(Q), pid => Pid, home => is_pid(Pid) andalso node(Pid),
      type_state => amqqueue:get_type_state(Q), arguments => amqqueue:get_arguments(Q), policy => amqqueue:get_policy(Q),
      operator_policy => amqqueue:get_operator_policy(Q), durable => amqqueue:is_durable(Q),
      exclusive => is_pid(amqqueue:get_exclusive_owner(Q))}.

%% RabbitMQ 3 mirrors classic queues by a policy. The list of durable queues leaves the mirrors out.
-spec mirrors(node(), queue_record:queue()) -> [{pid(), mirror | behind}].
mirrors(Node, #{name := {resource, Host, queue, Name}, policy := Policy}) ->
    MayHave = erlang:function_exported(amqqueue, get_sync_slave_pids, 1) andalso is_list(Policy),
    [{Pid, case lists:member(Pid, amqqueue:get_sync_slave_pids(Present)) of true -> mirror; false -> behind end}
        || MayHave, {ok, Present} <- [lookup(Node, Host, Name)], Pid <- amqqueue:get_slave_pids(Present)].
