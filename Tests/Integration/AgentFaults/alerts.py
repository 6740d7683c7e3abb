"""Prometheus with the shipped configuration and rules, in which only the addresses are replaced."""
import json
import re
import shutil
import signal
import urllib.error

from agents_on_loopback import get
from children import Failure
from cluster import AGENTS, PATIENCE, Cluster, address
from debian_programs import ROOT, unpacked
from trial import eventually

SHIPPED = ROOT / "config/prometheus"
WEB = "127.0.0.1:9090"
# Seconds until an alert fires: one scrape, one evaluation, and its `for`.
FIRING = 15 + 15 + 120


def ask(path: str) -> dict:
    try:
        return json.loads(get(f"http://{WEB}/api/v1/{path}"))["data"]
    except urllib.error.URLError:
        return {}


def firing() -> set[tuple[str, str, str]]:
    alerts = [alert["labels"] for alert in ask("alerts").get("alerts", []) if alert["state"] == "firing"]
    return {(labels["alertname"], labels["severity"], labels.get("member", "")) for labels in alerts}


def await_alert(*alert: str) -> None:
    eventually(f"the alert {alert}", lambda: None if alert in firing() else f"firing are {firing()}", FIRING + PATIENCE)


def check_alerts(cluster: Cluster) -> None:
    shutil.copy(SHIPPED / "rules.yml", cluster.folder)
    text = re.sub(r"192\.0\.2\.1(\d):7947", lambda match: address(f"n{match[1]}"), (SHIPPED / "prometheus.yml").read_text())
    (cluster.folder / "prometheus.yml").write_text(text)
    cluster.spawn("prometheus", [unpacked("prometheus") / "usr/bin/prometheus", "--config.file=prometheus.yml", "--storage.tsdb.path=data",
                                 f"--web.listen-address={WEB}"])
    eventually("all agents are scraped", lambda: (
        None if (up := [each["health"] for each in ask("targets").get("activeTargets", [])]) == ["up"] * len(AGENTS) else f"they are {up}"))

    cluster.stop(signal.SIGTERM, AGENTS[-1])
    await_alert("MusterAgentDown", "warning", AGENTS[-1])
    if any(severity == "critical" for _, severity, _ in firing()):
        raise Failure(f"one stopped agent pages: {firing()}")
    print("ok    alerts: one stopped agent raises a warning", flush=True)

    cluster.stop(signal.SIGKILL, *AGENTS[:-1])
    await_alert("MusterAllAgentsDown", "critical", "")
    print("ok    alerts: the loss of all agents is critical", flush=True)
