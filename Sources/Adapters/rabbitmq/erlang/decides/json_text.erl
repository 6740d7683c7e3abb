%% Writes JSON, and the texts in it.
-module(json_text).

-export([encode/1, encoded/1, printable/2, text/2]).

%% Erlang has a module for JSON only since version 27. `{json, Text}` is a value that was written before.
encode({json, Text}) -> Text;
encode(Map) when is_map(Map) -> [${, lists:join($,, [[encode(Key), $:, encode(Value)] || {Key, Value} <- maps:to_list(Map)]), $}];
encode(List) when is_list(List) -> [$[, lists:join($,, [encode(Value) || Value <- List]), $]];
encode(Number) when is_integer(Number) -> integer_to_binary(Number);
encode(Word) when Word =:= null; is_boolean(Word) -> atom_to_binary(Word);
encode(Name) when is_atom(Name) -> encode(atom_to_binary(Name));
encode(Text) -> [$", << <<(escape(Byte))/binary>> || <<Byte>> <= Text >>, $"].

escape(Byte) when Byte < 32; Byte =:= $"; Byte =:= $\\ -> iolist_to_binary(io_lib:format("\\u~4.16.0b", [Byte]));
escape(Byte) -> <<Byte>>.

encoded(Value) -> {json, iolist_to_binary(encode(Value))}.

text(Format, Values) -> unicode:characters_to_binary(io_lib:format(Format, Values)).

%% The first characters of a name, with `?` for each that would make the agent reject the poll.
-spec printable(binary(), pos_integer()) -> binary().
printable(Name, Length) ->
    Characters = case unicode:characters_to_list(Name) of Valid when is_list(Valid) -> Valid; _ -> [$?] end,
    << <<(if C < 16#20; C >= 16#7F, C =< 16#9F -> $?; true -> C end)/utf8>> || C <- lists:sublist(Characters, Length) >>.
