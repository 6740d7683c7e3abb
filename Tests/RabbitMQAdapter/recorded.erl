%% The answers that `record` has kept, and the polls in which they arrive. n1 leads all groups but the stream coordinator.
-module(recorded).

-export([for_versions/1, for_versions/2, survey/1, nodes/0]).

%% A test for each version. It gets a function that returns the answer with a label.
for_versions(Test) -> for_versions(["3.10", "4.2", "4.3"], Test).

for_versions(Versions, Test) ->
    [{Version, fun() ->
        {ok, Terms} = file:consult("Tests/RabbitMQAdapter/recorded/" ++ Version ++ ".terms"),
        Test(fun(Label) -> maps:get(Label, maps:from_list([{version, Version} | Terms])) end)
    end} || Version <- Versions].

nodes() -> [n1@localhost, n2@localhost, n3@localhost].

%% A fresh poll on n1 in which all nodes answer and run everything, but for the given keys.
survey(Keys) ->
    Names = [rabbit, ra_log_wal, rabbit_stream_coordinator, '%2F_orders'],
    #{processes := Processes, time := Time} = Survey = maps:merge(#{
        node => n1@localhost, fresh => true, turn => 1, time => 0, up => ?MODULE:nodes(), live => ?MODULE:nodes(), late => [],
        processes => [{N, Names} || N <- ?MODULE:nodes()], silent => #{}, hung => #{}, written => #{}, previous => #{},
        knows_drained => true, sizes => {3, 0}, queue_count => 1, restarts => true}, Keys),
    Survey#{answers => [{N, Its, Time} || {N, Its} <- Processes]}.
