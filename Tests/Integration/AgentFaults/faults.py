"""What happens to the agents. The times are those that the manual states."""
import signal
from functools import partial

from children import Failure, wait_for_port
from cluster import AGENTS, EMBEDDED, MEMBERS, PATIENCE, PERIOD, address
from drivers import REPLICAS
from trial import BYSTANDERS, SPARE, VICTIM, Trial, eventually, first

# Seconds until a client gives up a silent agent, until an agent says that it hears nobody, and for an attempt to connect.
SILENCE, ISOLATION, TIMEOUT = 15, 5 * PERIOD, 5


def restart(number: signal.Signals, trial: Trial) -> None:
    """As under systemd: the agent is back before the others give it up."""
    trial.cluster.stop(number, VICTIM, EMBEDDED)
    trial.cluster.start(VICTIM, EMBEDDED)
    await_answer(trial, VICTIM)
    trial.expect_honest_answers(trial.places, must_answer=False)
    trial.recover()
    trial.expect_nothing_lost(BYSTANDERS)


def stay_away(number: signal.Signals, trial: Trial) -> None:
    trial.cluster.stop(number, VICTIM)
    trial.expect_noticed(0, [VICTIM])
    await_absence(trial, VICTIM)
    trial.cluster.start(VICTIM)
    trial.recover()
    trial.expect_nothing_lost(BYSTANDERS)


def hang(trial: Trial) -> None:
    trial.cluster.send(signal.SIGSTOP, VICTIM)
    trial.expect_noticed(SILENCE + TIMEOUT, [VICTIM])
    await_absence(trial, VICTIM)
    trial.cluster.send(signal.SIGCONT, VICTIM)
    trial.recover()
    trial.expect_nothing_lost(BYSTANDERS)


def cut_off(trial: Trial) -> None:
    trial.cluster.cut_gossip(VICTIM, EMBEDDED)
    trial.expect_noticed(ISOLATION, [VICTIM, EMBEDDED])
    # By then the isolated agent has declared a running member dead.
    await_absence(trial, SPARE, at=VICTIM)
    trial.expect_noticed(0, [VICTIM, EMBEDDED])
    trial.expect_nothing_lost(BYSTANDERS, while_current=True)
    trial.cluster.restore_gossip()
    trial.recover()


def restart_isolated(trial: Trial) -> None:
    """The agent starts again, and hears nobody for longer than it waits."""
    trial.cluster.stop(signal.SIGTERM, VICTIM)
    trial.cluster.cut_gossip(VICTIM)
    trial.cluster.start(VICTIM)
    eventually("a stale snapshot", lambda: first(
        None if each.latest.members.keys() == {VICTIM} else "none has come"
        for each in trial.subscribers if each.name == "MusterClient on socket (changes)"))
    trial.expect_noticed(0, [VICTIM])
    trial.cluster.restore_gossip()
    trial.recover()
    trial.expect_nothing_lost(BYSTANDERS, while_current=True)


def all_stop(trial: Trial) -> None:
    trial.cluster.stop(signal.SIGKILL, *MEMBERS)
    trial.expect_noticed(0, AGENTS, can_move=False)
    trial.cluster.start(*MEMBERS)
    trial.recover()
    trial.expect_nothing_lost(AGENTS, while_current=True, leaders_of=None if trial.cluster.driver.outlives_agent else [])


def all_stop_during_copy(trial: Trial) -> None:
    cluster, drained = trial.cluster, AGENTS[-1]
    if not cluster.driver.partitions:
        return

    def holders() -> list[list[str]]:
        return [[replica["member"] for replica in each["replicas"]] for each in cluster.get("partitions", at=SPARE)]

    cluster.spawn("drain", [cluster.programs.muster, "drain", drained, *cluster.socket(SPARE)])
    eventually("a copy", lambda: None if any(len(names) > REPLICAS for names in holders()) else "none has begun", pause=0.05)
    cluster.stop(signal.SIGTERM, *MEMBERS)
    cluster.start(*MEMBERS)
    await_answer(trial, SPARE)
    eventually("the end of the drain", lambda: first(
        f"a partition is on {names}" for names in holders() or [[]] if len(names) != REPLICAS or drained in names))
    if any(len(names) != REPLICAS or drained in names for names, _ in cluster.driver.settings().values()):
        raise Failure(f"after the drain the broker has {cluster.driver.settings()}")
    cluster.run("uncordon", drained, at=SPARE)
    trial.recover(keeps_settings=False)


def reboot(trial: Trial) -> None:
    """A roll schedules a reboot. Neither its cancellation nor a restart of the agent ends the turn."""
    cluster, schedule = trial.cluster, trial.cluster.host(VICTIM) / "systemd/shutdown/scheduled"
    if not cluster.driver.partitions:
        return
    order = [line.split(":")[0] for line in cluster.run("roll", "--exec", "true {node}", "--dry-run", at=SPARE).splitlines()]
    if order != sorted(AGENTS, key=lambda name: name == cluster.driver.controller):
        raise Failure(f"a roll has the order {order}")
    command = f"printf 'USEC=0\\nMODE=reboot\\n' > {schedule}"
    roll = cluster.spawn("roll", [cluster.programs.muster, "roll", VICTIM, "--reboot", "--exec", command, *cluster.socket(SPARE)])

    def await_line(text: str) -> None:
        eventually(f"the roll says {text}", lambda: None if text in roll.log.read_text().splitlines()[-1:] else roll.log.read_text() + ".")

    await_line(f"{VICTIM}: waiting for the scheduled shutdown of its host")
    if f"because {VICTIM} is also stopping" not in (said := cluster.attempt("ok-to-stop", AGENTS[2], *cluster.socket(SPARE))).stdout:
        raise Failure(f"another stop does not count the shutdown: {said}")
    cluster.stop(signal.SIGTERM, VICTIM)
    schedule.unlink()
    cluster.start(VICTIM)
    await_answer(trial, VICTIM)
    await_line(f"{VICTIM}: waiting for its host to reboot")
    cluster.stop(signal.SIGTERM, VICTIM)
    cluster.boot(VICTIM)
    cluster.start(VICTIM)
    await_line("1 broker restarted")
    trial.recover()
    trial.expect_nothing_lost(BYSTANDERS, leaders_of=BYSTANDERS)


def upgrade(trial: Trial) -> None:
    """One host after the other, from the previous release."""
    for name in AGENTS:
        trial.cluster.stop(signal.SIGTERM, name)
        trial.cluster.start(name)
        trial.await_health()
        if name == VICTIM:
            await_answer(trial, VICTIM)
            trial.await_agreement()
            trial.expect_nothing_lost(BYSTANDERS)
    trial.recover()


def await_answer(trial: Trial, name: str) -> None:
    wait_for_port(trial.cluster.members[name], int(address(name).split(":")[1]), name, PATIENCE)


def await_absence(trial: Trial, name: str, at: str = SPARE) -> None:
    eventually(f"{at} misses {name}", lambda: (
        None if (state := trial.cluster.get(f"members/{name}", at=at)["state"]) in ("dead", "left") else f"it is {state}"))


# The upgrade comes first, because the cluster starts with the previous release.
FAULTS = {
    "upgrade": upgrade,
    "all-stop-during-copy": all_stop_during_copy,
    "sigterm": partial(restart, signal.SIGTERM),
    "sigkill": partial(restart, signal.SIGKILL),
    "sigterm-and-stay-away": partial(stay_away, signal.SIGTERM),
    "sigkill-and-stay-away": partial(stay_away, signal.SIGKILL),
    "reboot": reboot,
    "hang": hang,
    "restart-isolated": restart_isolated,
    "all-stop": all_stop,
    "cut-off": cut_off,
}
