"""A real Prometheus with the shipped PodMonitor and alerts. What the Prometheus operator makes of a PodMonitor is written out here."""
import json
import re
import urllib.parse
import urllib.request
from typing import Any

import yaml

from cluster import Cluster, until
from deployment import MANIFESTS

ADDRESS = "127.0.0.1:9090"
RULES = MANIFESTS.parent / "prometheus/rules.yml"
Json = dict[str, Any]


def scrape_job(cluster: Cluster) -> Json:
    monitor = yaml.safe_load((MANIFESTS / "prometheus/pod-monitor.yaml").read_text())
    endpoint, = monitor["spec"]["podMetricsEndpoints"]
    steps = [
        {"action": "keep", "sourceLabels": ["__meta_kubernetes_pod_container_port_name"], "regex": endpoint["port"]},
        {"targetLabel": "job", "replacement": f"default/{monitor['metadata']['name']}"}, *endpoint["relabelings"]]
    names = {"sourceLabels": "source_labels", "targetLabel": "target_label"}
    return {
        "job_name": "podMonitor", "metrics_path": endpoint["path"], "scrape_interval": endpoint["interval"],
        "kubernetes_sd_configs": [{"role": "pod", "kubeconfig_file": str(cluster.folder / "admin.conf")}],
        "relabel_configs": [{names.get(key, key): value for key, value in step.items()} for step in steps]}


def values(query: str) -> list[float]:
    with urllib.request.urlopen(f"http://{ADDRESS}/api/v1/query?{urllib.parse.urlencode({'query': query})}", timeout=5) as answer:
        return [float(each["value"][1]) for each in json.load(answer)["data"]["result"]]


def check_scrapes(cluster: Cluster, agents: int) -> None:
    """The alerts see every agent once, and all as one cluster."""
    (settings := cluster.folder / "prometheus.json").write_text(json.dumps({"scrape_configs": [scrape_job(cluster)]}))
    cluster.start(
        "prometheus", cluster.bin / "prometheus", f"--config.file={settings}", f"--web.listen-address={ADDRESS}",
        f"--storage.tsdb.path={cluster.folder}/prometheus")
    targets, = re.findall(r"expr: (up\{.*\}) == 0", RULES.read_text())
    until(lambda: values(targets) == [1] * agents, "MusterAgentDown watches every agent", errors=(OSError,))
    until(lambda: values("sum by (cluster) (muster_coordinator)") == [1], "the agents are one cluster with one coordinator")
    cluster.processes["prometheus"].kill()
