"""RabbitMQ's faults. All queues are declared on n1, which leads them and is never lost."""
from broker import Key
from children import Failure, wait_until
from row import Row
from set_up_rabbitmq import CLASSIC, STREAMS, Featured
from trial import Trial

# The printed commands have to quote this name.
ORDERS, CLICKS, REPORTS = ("/", "-örders $(false) \"'; {1}"), STREAMS[1], next(iter(CLASSIC))
# Erlang: the members of RabbitMQ's own Raft groups that are not running nodes, and the reverse.
QUORUM_DIFFERENCES = """
    Nodes = [node() | nodes()],
    Groups = [rabbitmq_metadata || (catch rabbit_khepri:is_enabled()) =:= true]
        ++ [rabbit_stream_coordinator || is_pid(whereis(rabbit_stream_coordinator))],
    Lists = [rabbit_nodes:all() | [[N || {_, N} <- element(2, ra:members({Group, node()}))] || Group <- Groups]],
    lists:append([(List -- Nodes) ++ (Nodes -- List) || List <- Lists])"""
# Erlang: the process of the only quorum queue on a node.
REPLICA = "whereis(element(1, amqqueue:get_pid(hd(rabbit_amqqueue:list()))))"


class OneQueue(Featured):
    queues = [ORDERS]

    def arguments(self, queue: Key) -> dict[str, object]:
        """By default a stream gets a replica on every node."""
        is_limited = queue in STREAMS and len(self.children) > 3
        return super().arguments(queue) | ({"x-initial-cluster-size": 3} if is_limited else {})

    def declare(self, queues: list[Key]) -> None:
        """A node that is still starting would get no replicas."""
        self.evaluate("[ok = erpc:call(N, rabbit, await_startup, []) || N <- nodes()]")
        super().declare(queues)


class WithStream(OneQueue):
    queues = [ORDERS, CLICKS, ("/", "payments")]


def rabbitmq(trial: Trial) -> Featured:
    assert isinstance(trial.broker, Featured)
    return trial.broker


def install_tools(trial: Trial) -> None:
    trial.environment |= {"PATH": f"{rabbitmq(trial).server.parent}:{trial.environment['PATH']}", "RABBITMQ_CONF_ENV_FILE": "/dev/null"}


def followers(trial: Trial, queue: Key) -> list[str]:
    return [node for node in trial.groups()[queue].members if node != "n1"]


def lose_host(trial: Trial) -> None:
    """It also has a classic queue, which is lost with it."""
    trial.victim = followers(trial, ORDERS)[-1]
    trial.broker.create_at(trial.victim, REPORTS)
    trial.lose(trial.victim)


def lose_stream_member(trial: Trial) -> None:
    trial.victim = followers(trial, CLICKS)[-1]
    trial.lose(trial.victim)


def lose_majority(trial: Trial) -> None:
    trial.lose(*followers(trial, ORDERS))


def stop_replica(trial: Trial) -> None:
    """It is the only replica of its node, and there is no spare node."""
    trial.victim = "n3"
    trial.broker.stop_replica("n3", ORDERS)


def stop_majority(trial: Trial) -> None:
    """Both stop at once, so that Muster cannot rebuild the first."""
    rabbitmq(trial).evaluate("[ok = ra:stop_server(quorum_queues, {element(1, amqqueue:get_pid(Q)), N})"
        " || Q <- rabbit_amqqueue:list(), N <- nodes()]")


def hang(trial: Trial, node: str, process: str) -> None:
    """A process stays suspended for as long as the one that has suspended it lives."""
    rabbitmq(trial).evaluate(f"P = {process}, spawn(fun() -> erlang:suspend_process(P), timer:sleep(infinity) end)", node)


def hang_leader(trial: Trial) -> None:
    trial.victim = trial.groups()[ORDERS].leader or ""
    hang(trial, trial.victim, REPLICA)


def hang_followers(trial: Trial) -> None:
    leader = trial.groups()[ORDERS].leader
    for node in {"n1", "n2", "n3"} - {leader}:
        hang(trial, node, REPLICA)


def hang_stream_leader(trial: Trial) -> None:
    trial.victim = trial.groups()[CLICKS].leader or ""
    hang(trial, trial.victim, "element(2, hd(supervisor:which_children(osiris_server_sup)))")


def hang_wal(trial: Trial) -> None:
    trial.victim = "n3"
    hang(trial, "n3", "whereis(ra_log_wal)")


def stop_raft(trial: Trial) -> None:
    """Its supervisors give up, as on a full disk. The node also has a transient message, which a restart would lose.

    RabbitMQ 4.2 can fail this row: while Khepri is down, it deletes the node's classic queues by itself.
    """
    trial.victim = "n3"
    trial.broker.create_at("n3", REPORTS)
    channel = rabbitmq(trial).channel("n3", REPORTS[0])
    channel.confirm_delivery()
    channel.basic_publish("", REPORTS[1], b"transient")
    channel.connection.close()
    rabbitmq(trial).evaluate("[begin catch exit(whereis(ra_log_wal), kill), timer:sleep(30) end || _ <- lists:seq(1, 200)]", "n3")


def transient_message(trial: Trial) -> str:
    channel = rabbitmq(trial).channel("n3", REPORTS[0])
    count = channel.queue_declare(REPORTS[1], passive=True).method.message_count
    channel.connection.close()
    if count != 1:
        raise Failure("the transient message of a classic queue is lost")
    return "a classic queue has kept its transient message"


def fill_disk(trial: Trial) -> None:
    trial.victim = "n3"
    trial.network.shrink("n3", 0)
    wait_until("a write to fail, or an alarm", lambda: trial.broker.could_not_write("n3") or not trial.is_healthy(), 120)


def enlarge_disk(trial: Trial, node: str) -> None:
    trial.network.resize(node)


def enlarge_and_restart(trial: Trial, node: str) -> None:
    enlarge_disk(trial, node)
    trial.restart(node)


def own_groups(trial: Trial) -> str:
    """The stream coordinator follows the cluster's nodes only once a minute."""
    if not trial.wait(lambda: rabbitmq(trial).evaluate(QUORUM_DIFFERENCES) == "[]", 150):
        raise Failure(f"RabbitMQ's own groups differ from the running nodes by {rabbitmq(trial).evaluate(QUORUM_DIFFERENCES)}")
    return "its cluster and metadata groups have exactly the running nodes"


NEW_NODES = {r"add a node": Trial.add_node}
ROWS = [
    Row("lost-host", WithStream, lose_host, prepare=install_tools, verify=own_groups),
    Row("lost-majority", WithStream, lose_majority, nodes=3, spare_hosts=2, prepare=install_tools, manual=NEW_NODES, verify=own_groups),
    Row("lost-half", WithStream, lose_majority, prepare=install_tools, manual=NEW_NODES, verify=own_groups),
    Row("dead-replica", OneQueue, stop_replica, nodes=3, prepare=install_tools),
    Row("dead-majority", OneQueue, stop_majority, nodes=3, prepare=install_tools),
    Row("hung-leader", OneQueue, hang_leader, nodes=3, prepare=install_tools),
    Row("hung-followers", OneQueue, hang_followers, nodes=3, prepare=install_tools),
    Row("hung-stream-leader", WithStream, hang_stream_leader, nodes=3, prepare=install_tools),
    Row("hung-wal", WithStream, hang_wal, nodes=3, prepare=install_tools),
    Row("stopped-raft", WithStream, stop_raft, nodes=3, prepare=install_tools, verify=transient_message),
    Row("full-disk", WithStream, fill_disk, nodes=3, prepare=install_tools, manual={
        r"free up space on (n\d)": enlarge_disk, r"broker on (n\d) .* disk space and start it": enlarge_and_restart}),
    Row("lost-watched-member", WithStream, lose_stream_member, prepare=install_tools, verify=own_groups),
]
