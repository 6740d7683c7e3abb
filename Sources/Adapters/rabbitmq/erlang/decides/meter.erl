%% Counts the bytes that are written to a quorum queue.
-module(meter).

-export([held_bytes/1, new/0, read/3]).

%% The size of a message, in bytes, until its queue shows one.
-define(NOMINAL_SIZE, 1024).

-spec new() -> #{total := 0, size := pos_integer()}.
new() -> #{total => 0, size => ?NOMINAL_SIZE}.

%% Adds what was written to a queue since its leader's last answer to `total`. A replica's own count of bytes is exact, but compares
%% only within one term. Otherwise each new message counts with `size`, the last known mean.
read(State, _, Meter) when not is_map(State) -> Meter;
read(#{machine := Machine} = State, Time, #{total := Total, size := Known} = Meter) ->
    {Term, Bytes, Messages} = {maps:get(current_term, State, none), bytes_in(State), messages_in(State)},
    New = max(0, Messages - maps:get(messages, Meter, Messages)),
    {Growth, Size} = case {Meter, Machine} of
        {#{term := Term, bytes := Then}, _} when is_integer(Then), is_integer(Bytes), Bytes >= Then ->
            {Bytes - Then, case New of 0 -> Known; _ -> (Bytes - Then) div New end};
        {_, #{num_messages := Held}} when Held > 0 -> {New * held_bytes(Machine) div Held, held_bytes(Machine) div Held};
        _ -> {New * Known, Known}
    end,
    #{total => Total + Growth, size => Size, term => Term, bytes => Bytes, messages => Messages, time => Time}.

held_bytes(#{enqueue_message_bytes := Ready, checkout_message_bytes := Delivered}) -> Ready + Delivered.

%% The bytes that a replica has enqueued since its start. RabbitMQ 4.2 counts them to time its checkpoints.
bytes_in(#{aux := {aux_v3, _, _, _, _, _, _, _, Bytes, _}}) -> Bytes;
%% RabbitMQ 4.3 counts the bytes of its log that it needs no more: consumed messages, with some hundred bytes for each.
bytes_in(#{machine := #{reclaimable_bytes_count := Gone} = Machine}) -> Gone + held_bytes(Machine);
bytes_in(_) -> none.

%% How many messages a queue has taken. Queues have priorities since RabbitMQ 4.0. Before that they reset this count again and again,
%% so all commands count instead, acknowledgements too.
messages_in(#{machine := #{release_cursor_enqueue_counter := Count, num_ready_messages_high := _}}) -> Count;
messages_in(#{commit_index := Commit}) -> Commit.
