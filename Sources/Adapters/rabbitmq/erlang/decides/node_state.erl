%% What the settings, alarms and free space of the node mean.
-module(node_state).

-export([df/1, keys/5, merge_settings/3, merge_split/3, outside_largest/1, space/1, zone/3]).
-import(json_text, [text/2]).
-import(progress, [hung/3, running/2]).

-include("../adapter.hrl").

%% For how many milliseconds this node's last answer is used while no new one comes. After that the fact is unknown.
-define(SPLIT_GRACE, 30000).
-define(SETTINGS_GRACE, 60000).
-define(SPACE_GRACE, 10000).

%% The keys of a poll that describe the node. `Unknown` are the queues of other types than those that Muster knows.
-spec keys(progress:survey(), [{term(), term()}] | none, [queue_record:queue()], string(), progress:memory()) -> map().
keys(#{node := Node, time := Time} = Survey, Alarms, Unknown, DefaultRack, Memory) ->
    #{settings := Settings, disk := Disk, quorums := Quorums, split_off := SplitOff, split_known_until := SplitKnownUntil} = Memory,
    #{hangs := #{hung := Hung}} = Memory,
    Unseen = [<<"the node's alarms, which it did not report in time">> || Alarms =:= none]
        ++ [<<"whether Mnesia is split, which the node did not report in time">> || Time >= SplitKnownUntil]
        ++ [text("the members of the quorum \"~ts\", none of which is responding", [Key])
            || {Key, Seen} <- maps:to_list(Quorums), Seen =:= #{}]
        ++ [text("queues of the type ~ts", [Type]) || Type <- lists:usort(lists:map(fun queue_record:type/1, Unknown))],
    Keys = [{checks, true} | rack(Settings, Memory, DefaultRack)]
        ++ [{cluster, Id} || #{cluster := Id} <- [Settings], is_binary(Id)]
        ++ [Key || #{nodes := [_ | _] = Nodes} <- [Settings], Key <- [{nodes, lists:sort(Nodes)}, {forget, advice:forget(Node)}]]
        ++ [{room, Space#{reserve => queue_record:number(maps:get(limit, Settings, 0))}}
            || #{space := Space, measured := At} <- [Disk], Time - At < ?SPACE_GRACE]
        ++ [{alarms, lists:usort([Name || {Alarm, _} <- Alarms, Name <- alarm(Alarm, Node)] ++ [?SPLIT || SplitOff =/= []]
            ++ [?RAFT_DOWN || has_lost_raft(Survey)] ++ [Name || {Name, _, _} <- hung_process:alarms(Hung)])} || Alarms =/= none]
        ++ [{unseen, lists:sublist(Unseen, 20)} || Unseen =/= []],
    maps:from_list(Keys).

%% Whether this node's WAL writer does not exist, and was silent in the previous poll, too.
has_lost_raft(#{node := Node} = Survey) ->
    hung(Survey, [Node], [?QUEUE_WAL]) =/= [] andalso not lists:member(Node, running(Survey, ?QUEUE_WAL)).

%% Every node lists the alarms of all nodes.
alarm({resource_limit, Resource, Node}, Node) -> [Resource];
alarm(file_descriptor_limit, _) -> ['file descriptors'];
alarm(_, _) -> [].

%% Adds new answers to the settings, and drops those that have had none for too long.
-spec merge_settings(progress:survey(), map(), map()) -> map().
merge_settings(#{time := Time}, Kept, Answers) ->
    Times = maps:merge(maps:get(times, Kept, #{}), maps:from_keys(maps:keys(Answers), Time)),
    Expired = [Key || {Key, At} <- maps:to_list(Times), Time - At >= ?SETTINGS_GRACE],
    maps:without(Expired, maps:merge(Kept#{times => Times}, Answers)).

%% Remembers the nodes that Mnesia has split off, and until when that is known. A fresh poll needs an answer of its own.
-spec merge_split(progress:survey(), [node()] | none, progress:memory()) -> progress:memory().
merge_split(#{fresh := IsFresh, time := Time}, none, Memory) ->
    Memory#{split_off => maps:get(split_off, Memory, []),
        split_known_until => case IsFresh of true -> Time; false -> maps:get(split_known_until, Memory, Time) end};
merge_split(#{time := Time}, SplitOff, Memory) -> Memory#{split_off => SplitOff, split_known_until => Time + ?SPLIT_GRACE}.

%% The nodes outside the largest of the sides that the nodes see, or `none` if no node has answered.
-spec outside_largest([[node()]]) -> [node()] | none.
outside_largest(Sides) ->
    case lists:usort([{-length(Side), lists:sort(Side)} || Side <- Sides]) of
        [{_, Largest} | Others] -> lists:usort([N || {_, Side} <- Others, N <- Side]) -- Largest;
        [] -> none
    end.

df(Directory) -> unicode:characters_to_list(["exec df -kP '", string:replace(Directory, "'", "'\\''", all), "'"]).

%% The size and the free space in the output of `df`; nothing if it has failed.
space(Output) ->
    [#{capacity => 1024 * queue_record:number(Size), free => 1024 * queue_record:number(Free)}
        || {match, [Size, Free]} <- [re:run(Output, " (\\d+) +\\d+ +(\\d+) +\\d+% ", [unicode, {capture, all_but_first, binary}])]].

%% This node's zone, or else the rack in the environment. Nothing while it is unknown whether it has a zone.
rack(#{node_tags := Tags, zone_tag := _} = Settings, Memory, Default) ->
    case zone(Tags, Settings, Memory) of
        [] -> [{rack, Rack} || Rack <- rack_name(text("~ts", [Default]))];
        [Zone] -> [{rack, Zone}, {rackInferred, true}]
    end;
rack(_, _, _) -> [].

%% Since 4.4, RabbitMQ spreads a queue's members over the values of a node tag. A node has one rack for all queues, so the tag in the
%% node's settings comes first: it does not change while queues come and go.
zone(Tags, #{zone_tag := Default}, #{zone_tags := Named}) when is_list(Tags) ->
    lists:sublist([Zone || Tag <- [Default | Named], Zone <- rack_name(proplists:get_value(Tag, Tags))], 1);
zone(_, _, _) -> [].

%% The agent would reject the whole poll for a name that is too long or not printable, so that is replaced by its digest.
rack_name(Text) when is_binary(Text), Text =/= <<>> ->
    IsText = byte_size(Text) =< 255 andalso is_binary(unicode:characters_to_binary(Text)),
    case IsText andalso re:run(Text, "[\\p{C}\\p{Zl}\\p{Zp}]", [unicode]) of
        nomatch -> [Text];
        _ -> [binary:encode_hex(erlang:md5(Text))]
    end;
rack_name(_) -> [].
