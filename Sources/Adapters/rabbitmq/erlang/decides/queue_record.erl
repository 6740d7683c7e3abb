%% What the record of a queue says.
-module(queue_record).

-export([declared_size/1, is_lasting/1, is_quorum_queue/1, kind/1, name/1, number/1, pid/1, recorded_nodes/1, recorded_writer/2,
    stream_id/1, type/1, type_state/1, wants/2, zone_tags/1]).
-export_type([queue/0, resource/0]).

-type resource() :: {resource, VirtualHost :: binary(), queue, Name :: binary()}.
%% `pid` is the leader of a quorum queue, and the process of any other queue. `home` is the node of that process.
-type queue() :: #{name := resource(), type := module(), pid := term(), home := node() | false, type_state := map(),
    arguments := [{binary(), atom(), term()}], policy := term(), operator_policy := term(), durable := boolean(), exclusive := boolean()}.

-spec name(queue()) -> resource().
name(#{name := Value}) -> Value.

-spec type(queue()) -> module().
type(#{type := Value}) -> Value.

-spec pid(queue()) -> term().
pid(#{pid := Value}) -> Value.

-spec type_state(queue()) -> map().
type_state(#{type_state := Value}) -> Value.

-spec arguments(queue()) -> [{binary(), atom(), term()}].
arguments(#{arguments := Value}) -> Value.

-spec policy(queue()) -> term().
policy(#{policy := Value}) -> Value.

-spec operator_policy(queue()) -> term().
operator_policy(#{operator_policy := Value}) -> Value.

%% An exclusive queue ends with its connection, and a transient one with its node: their applications expect that.
-spec is_lasting(queue()) -> boolean().
is_lasting(#{durable := IsDurable, exclusive := IsExclusive}) -> IsDurable andalso not IsExclusive.

is_quorum_queue(Q) -> type(Q) =:= rabbit_quorum_queue.

kind(Q) ->
    case type(Q) of
        rabbit_classic_queue -> 'classic queue';
        rabbit_stream_queue -> stream;
        _ -> unknown
    end.

recorded_nodes(Q) ->
    case type_state(Q) of
        #{nodes := #{} = Map} -> maps:keys(Map);        % since RabbitMQ 4.3
        #{nodes := List} -> List
    end.

stream_id(Stream) -> iolist_to_binary(maps:get(name, type_state(Stream))).

recorded_writer(stream, Q) -> maps:get(leader_node, type_state(Q));
recorded_writer('classic queue', Q) -> maps:get(home, Q).

%% How many replicas a queue should have: as many as RabbitMQ gives it, or the size up to which RabbitMQ grows it by itself.
%% With a lower number Muster would remove again and again what RabbitMQ adds.
wants(Q, {Initial, Target}) ->
    Argument = fun(Name, Default) ->
        case lists:keyfind(Name, 1, arguments(Q)) of {_, _, Value} -> Value; false -> Default end
    end,
    Policies = [Policy || Policy <- [policy(Q), operator_policy(Q)], is_list(Policy)],
    Targets = [proplists:get_value(<<"target-group-size">>, proplists:get_value(definition, Policy, []), 0) || Policy <- Policies],
    Sizes = [Argument(<<"x-quorum-initial-group-size">>, Initial), Argument(<<"x-quorum-target-group-size">>, 0), Target | Targets],
    min(lists:max([1 | lists:map(fun number/1, Sizes)]), 64).      % the most that Muster takes

%% RabbitMQ accepts a value of any type as the target size. In Erlang's order, all others are larger than any number.
number(Value) when is_number(Value) -> trunc(Value);
number(Value) -> try binary_to_integer(Value) catch error:badarg -> 0 end.

declared_size(Stream) ->
    [Size || Policy <- [policy(Stream)], is_list(Policy),
        {<<"initial-cluster-size">>, Size} <- proplists:get_value(definition, Policy, [])]
    ++ [Size || {<<"x-initial-cluster-size">>, _, Size} <- arguments(Stream)].

%% The node tags that queues name, the most frequent one first. A policy overrides an argument.
zone_tags(Queues) ->
    Named = [Tag || Q <- Queues, [Tag | _] <- [
        [Value || Policy <- [operator_policy(Q), policy(Q)], is_list(Policy),
            {<<"member-placement-tag">>, Value} <- proplists:get_value(definition, Policy, [])]
        ++ [Value || {<<"x-member-placement-tag">>, _, Value} <- arguments(Q)]]],
    Counts = [{-length(Uses), Tag} || {Tag, Uses} <- maps:to_list(maps:groups_from_list(fun(Tag) -> Tag end, Named))],
    [Tag || {_, Tag} <- lists:sort(Counts)].
