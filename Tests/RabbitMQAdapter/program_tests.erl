%% The adapter as a whole, without RabbitMQ.
-module(program_tests).

-include_lib("eunit/include/eunit.hrl").

-define(SOURCE, "Sources/Adapters/rabbitmq").
-define(FOLDER, ".build/erlang/installed").

%% What an installed adapter prints to standard output and to standard error. `Edit` changes its files first.
run(Edit) ->
    "" = os:cmd("rm -rf " ?FOLDER " && " ?SOURCE "/build " ?FOLDER " && ln -s rabbitmq " ?FOLDER "/link"),
    Edit(),
    Output = os:cmd(filename:join([code:root_dir(), bin, escript]) ++ " " ?FOLDER "/link n1@localhost /nowhere 2>" ?FOLDER "/errors"),
    {ok, Errors} = file:read_file(?FOLDER "/errors"),
    {Output, Errors}.

append(File, Text) -> ok = file:write_file(filename:join(?FOLDER, File), Text, [append]).

starts_without_a_warning_test_() ->
    {timeout, 60, ?_assertEqual({"", <<"n1@localhost: no cookie in /nowhere: no such file or directory\n">>}, run(fun() -> ok end))}.

the_compiler_prints_nothing_to_standard_output_test_() ->
    {timeout, 60, fun() ->
        {Output, Errors} = run(fun() -> [append(File, "unused() -> ok.\n") || File <- ["rabbitmq", "erlang/asks/poll.erl"]] end),
        ?assertEqual("", Output),
        ?assertMatch({match, _}, re:run(Errors, "unused/0.*no cookie", [dotall])),
        {"", Refusal} = run(fun() -> append("erlang/asks/poll.erl", "broken(") end),
        ?assertMatch({match, _}, re:run(Refusal, "cannot compile .*poll.erl\n$"))
    end}.

decisions_ask_nothing_test() ->
    Modules = [list_to_atom(filename:basename(File, ".erl")) || File <- filelib:wildcard(?SOURCE "/erlang/decides/*.erl")],
    Pure = [binary, io_lib, lists, maps, proplists, re, string, unicode | Modules],
    Calls = [Call || Module <- Modules, {ok, {_, [{_, Its}]}} <- [beam_lib:chunks(code:which(Module), [imports])], Call <- Its],
    Builtins = [Name || {erlang, Name, Arity} <- Calls, not erl_internal:guard_bif(Name, Arity), not erl_internal:arith_op(Name, Arity),
        not erl_internal:comp_op(Name, Arity), not erl_internal:bool_op(Name, Arity), not erl_internal:list_op(Name, Arity)],
    ?assertEqual([erlang], lists:usort([Module || {Module, _, _} <- Calls]) -- Pure),
    ?assertEqual([], lists:usort(Builtins) -- [atom_to_binary, atom_to_list, binary_to_integer, error, get_module_info, integer_to_binary,
        iolist_to_binary, md5, phash2, term_to_binary]).

json_escapes_what_it_must_test() ->
    ?assertEqual(<<"[{\"a\":null},1,\"\\u0022\\u005c\\u000a", 195, 164, "\"]">>,
        iolist_to_binary(json_text:encode([#{a => null}, 1, <<"\"\\\n", 195, 164>>]))).

an_absent_node_is_explained_test() ->
    [?assertMatch({match, _}, re:run(advice:absence("rabbit@mq1", "/cookie", Probe), Text)) || {Probe, Text} <- [
        {connected, "start_app"},
        {{listens, "rabbit@mq1"}, "rejects the cookie in /cookie"},
        {{listens, unknown}, "requires TLS"},
        {{listens, "rabbit@mq1.example.com"}, "^the node there is named rabbit@mq1.example.com"},
        {{others, ["hare"]}, "^is not running.*hare"},
        {{error, nxdomain}, "^the host name mq1 does not resolve"},
        {{error, address}, "no Erlang node on mq1"}]].
