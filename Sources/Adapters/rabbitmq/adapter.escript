#!/usr/bin/env escript
%%! -setcookie none +S 1:1 +sbwt none +sbwtdcpu none +sbwtdio none +Q 1024
%% Speaks for the quorum queues of a RabbitMQ node: the program for Muster's driver `rabbitmq`.
%%
%%     adapter.escript [NODE [COOKIE_FILE]]      one request per line in, one answer per line out, both JSON
%%
%% Without NODE, or if it is empty, it is the node that a package installs: rabbit@ and the host's short name.
%% It stays connected to its node, as a hidden one without a port of its own, and loads no code into the node. The expressions that it
%% has evaluated there are constant: the names of queues never become code. Its host needs Erlang, and none of RabbitMQ's files.
%% MUSTER_RABBITMQ_RACK is the rack of a node that has no zone in RabbitMQ.
%%
%% This file compiles the modules in the folder `erlang` beside it, because compiled code runs only on a few versions of Erlang.
%% Without +Q, Erlang would take memory for as many ports as the host allows open files.
-mode(interpret).       % in the other mode, escript prints warnings about this file to standard output

-spec main([string()]) -> ok.
main(Arguments) ->
    %% Standard output is for answers. Whatever the compiler or another process prints or logs goes to standard error.
    group_leader(whereis(standard_error), self()),
    logger:remove_handler(default),
    logger:add_handler(default, logger_std_h, #{config => #{type => standard_error}}),
    process_flag(min_heap_size, 1000000),       % words: the compiler, and a poll of 1,000 queues, then need few collections
    Folder = filename:join(filename:dirname(resolve(escript:script_name())), "erlang"),
    case filelib:wildcard("*/*.erl", Folder) of
        [] -> fail("~ts is missing: install it beside the adapter", [Folder]);
        Files -> lists:foreach(fun(File) -> load(filename:join(Folder, File)) end, Files)
    end,
    adapter:main(Arguments).

-spec resolve(file:filename()) -> file:filename().
resolve(Path) ->
    case file:read_link_all(Path) of
        {ok, Target} -> resolve(filename:join(filename:dirname(Path), Target));
        {error, _} -> Path
    end.

%% Optimizing would double the time of each start.
-spec load(file:filename()) -> term().
load(File) ->
    Unoptimized = [no_copt, no_ssa_opt, no_bool_opt, no_share_opt, no_recv_opt, no_bsm_opt, no_throw_opt, no_postopt],
    case compile:noenv_file(File, [binary, report_errors, no_spawn_compiler_process | Unoptimized]) of
        {ok, Module, Code} -> {module, Module} = code:load_binary(Module, File, Code);
        error -> fail("Erlang ~ts cannot compile ~ts", [erlang:system_info(otp_release), File])
    end.

-spec fail(io:format(), [term()]) -> no_return().
fail(Format, Values) -> io:format(Format ++ "~n", Values), halt(1).
