"""The figures and the verdict of `measure-moves` with four nodes."""
import statistics
from typing import Any

# How many times as long as the broker's own tools Muster may take.
MOST_RATIOS = {
    "Kafka": {"drain": 1.5, "hand-over": 1.5}, "NATS": {"drain": 1.3, "repair": 1.3}, "RabbitMQ": {"drain": 1.5, "repair": 1.3}}
CONTENDERS = ("muster", "earlier", "tools")
Json = dict[str, Any]


def summary(rounds: list[Json]) -> Json:
    """Times are medians. Failures are added up, because a median would hide one bad round. The agents' costs are the last round's."""
    works: Json = {}
    for name, last in rounds[-1]["works"].items():
        works[name] = work = last | {who: combined([each["works"][name][who] for each in rounds]) for who in CONTENDERS if who in last}
        for who, key in (("muster", "ratio"), ("earlier", "earlier_ratio")):
            if who in work and "tools" in work:
                work[key] = round(work[who]["seconds"] / max(0.1, work["tools"]["seconds"]), 2)
    return rounds[-1] | {"works": works} | {key: sum(each[key] for each in rounds) for key in ("looks_timed_out", "lost_writes")}


def combined(spans: list[Json]) -> Json:
    ways: Json = {
        "seconds": statistics.median, "broker_seconds": statistics.median,
        "writes": sum, "failed_writes": sum, "slowest_write_seconds": max}
    return {key: round(way(span[key] for span in spans), 2) for key, way in ways.items()} | {"rounds": [span["seconds"] for span in spans]}


def faults(figures: Json) -> list[str]:
    """What must not happen, however slow the machine is."""
    found = [f"{figures['lost_writes']} lost writes"] if figures["lost_writes"] else []
    if changed := figures.get("changed_settings"):
        found.append(f"{len(changed)} settings are not as before, such as {changed[0]}")
    if not all(figures.get("left_at_upgrades", [])):
        found.append("the drain had ended before all agents were replaced: raise --groups, or lower --maximum-moves")
    return found


def misses(figures: Json) -> list[str]:
    """The targets that are missed. No write may fail with Kafka or in an upgrade, except that NATS may need one retry."""
    found = [f"{figures[key]} {key.replace('_', ' ')}" for key in ("looks_timed_out", "failed_retries") if figures.get(key)]
    forbids_failures = figures["broker"] == "Kafka" or ("left_at_upgrades" in figures and figures["broker"] != "NATS")
    for name, work in figures["works"].items():
        if work.get("ratio", 0) > (limit := MOST_RATIOS[figures["broker"]][name]):
            found.append(f"the {name} took more than {limit} times as long as with the broker's tools")
        if work["muster"]["failed_writes"] and forbids_failures:
            found.append(f"writes failed during the {name}")
        elif "tools" in work and work["muster"]["failed_writes"] > work["tools"]["failed_writes"]:
            found.append(f"more writes failed during the {name} than with the broker's tools")
    return found


def show(figures: Json) -> None:
    print(f"{figures['broker']}, {figures['groups']} groups")
    for name, work in figures["works"].items():
        earlier = f"; the earlier Muster {work['earlier_ratio']}" if "earlier_ratio" in work else ""
        print(f"{name}: {work['ratio']} times as long{earlier}" if "ratio" in work else f"{name}:")
        for who in (who for who in CONTENDERS if who in work):
            print(
                "  {0}: {seconds} s {rounds}, {failed_writes} of {writes} writes failed, the slowest took {slowest_write_seconds} s; "
                "the brokers used {broker_seconds} s of CPU time".format(who, **work[who]))
        for node, cost in work["agents"].items():
            print("  {0}: agent {agent_seconds} s, {agent_mib} MiB; adapters {adapter_seconds} s, {adapter_mib} MiB".format(node, **cost))
    print(f"{figures['looks_timed_out']} looks timed out, {figures['lost_writes']} acknowledged writes are lost")
    if figures.get("changed_settings") == []:
        print("the settings of topics and brokers are as before")
    for miss in figures["missed"]:
        print(f"MISSED  {miss}")
