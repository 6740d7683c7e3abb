"""What `rabbitmqctl eval` does, in milliseconds instead of seconds."""
import subprocess
from collections.abc import Callable, Iterator
from contextlib import contextmanager

from foreign_brokers import Failure
from rabbitmq import RabbitMQ

Evaluate = Callable[[str, str], None]
"""Evaluates Erlang expressions on a node, and fails if they do."""

# Erlang: a hidden node that reads a node's name and expressions from each line, and prints `ok` or the error.
SERVE = """
(fun Serve() ->
    Line = case io:get_line("") of eof -> halt(); Text -> Text end,
    [Node, Source] = string:split(Line, " "),
    Result = try
        {ok, Tokens, _} = erl_scan:string(Source),
        {ok, Expressions} = erl_parse:parse_exprs(Tokens),
        {value, _, _} = erpc:call(list_to_atom(Node), erl_eval, exprs, [Expressions, []], 60000),
        ok
    catch
        _:Reason -> Reason
    end,
    io:format("~0p~n", [Result]),
    Serve()
end)().
"""


@contextmanager
def shell(broker: RabbitMQ) -> Iterator[Evaluate]:
    process = subprocess.Popen(
        [broker.escript.with_name("erl"), "-noshell", "+S", "1:1", "+sbwt", "none", "-sname", "shell@localhost", "-dist_listen", "false",
            "-start_epmd", "false", "-kernel", "logger_level", "none", "-eval", SERVE],
        env=broker.environment | {"ERL_CRASH_DUMP_SECONDS": "0"}, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
    assert process.stdin and process.stdout
    requests, answers = process.stdin, process.stdout

    def evaluate(name: str, expressions: str) -> None:
        print(broker.full_name(name), " ".join(expressions.split()) + ".", file=requests, flush=True)
        if (answer := answers.readline().strip()) != "ok":
            raise Failure(f"{expressions} fails on {name}: {answer}")

    try:
        yield evaluate
    finally:
        process.kill()
        process.communicate()
