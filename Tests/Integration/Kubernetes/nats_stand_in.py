"""Stands in for NATS's chart where there is no copy of it. It knows only the values that the trial and Muster's file use."""
import json
import re
from pathlib import Path
from typing import Any

import yaml

from cluster import Cluster

Json = dict[str, Any]
# What the templates in Muster's values read.
NAMES: Json = {
    "statefulSet": {"name": "nats"}, "headlessService": {"name": "nats-headless"},
    "config": {"jetstream": {"merge": {}, "fileStore": {"pvc": {"name": "nats-js"}}}}}
SETTINGS: Json = {
    "server_name": "<< $SERVER_NAME >>", "http_port": 8222, "pid_file": "/var/run/nats/nats.pid", "lame_duck_duration": "30s",
    "jetstream": {"store_dir": "/data", "max_file_store": 1 << 30},
    "cluster": {"name": "nats", "port": 6222, "routes": [f"nats://nats-{number}.nats-headless:6222" for number in range(3)]}}


class StandIn:
    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster

    def render(self, settings: Json, values: Json | None) -> str:
        """`settings` are added to the server's. `values` are Muster's."""
        *objects, pods = yaml.safe_load_all(Path(__file__).with_name("nats.yaml").read_text())
        if values:
            values = self.expand(values)
            settings = settings | values["config"]["merge"]
            objects += values["extraResources"]
            pods = self.patch(pods, "merge", {"spec": {"template": values["podTemplate"]["merge"]}})
            for root, part in (("/spec/template", "podTemplate"), ("/spec/template/spec/containers/0", "container")):
                pods = self.patch(pods, "json", [step | {"path": root + step["path"]} for step in values[part]["patch"]])
        text = re.sub(r'"<< (.*?) >>"', r"\1", json.dumps(SETTINGS | settings, indent=1))
        objects.append({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "nats-settings"}, "data": {"nats.conf": text}})
        return yaml.safe_dump_all([*objects, pods])

    def patch(self, pods: Json, kind: str, patch: object) -> Json:
        return json.loads(self.cluster.kubectl(
            "patch", "--local", "--filename=-", "--output=json", f"--type={kind}", "--patch", json.dumps(patch), text=json.dumps(pods)))

    def expand(self, value: Any) -> Any:
        """Replaces `$tplYaml` with its template's result, and `$tplYamlSpread` with the items of that."""
        match value:
            case {"$tplYaml": template}:
                return self.evaluate(template)
            case dict():
                return {key: self.expand(inner) for key, inner in value.items()}
            case [{"$tplYamlSpread": template}, *rest]:
                return self.evaluate(template) + self.expand(rest)
            case [first, *rest]:
                return [self.expand(first), *self.expand(rest)]
        return value

    def evaluate(self, template: str) -> Any:
        chart = self.cluster.folder / "stand-in"
        (chart / "templates").mkdir(parents=True, exist_ok=True)
        (chart / "Chart.yaml").write_text("{apiVersion: v2, name: stand-in, version: 1.0.0}")
        (chart / "values.yaml").write_text(json.dumps(NAMES | {"text": template}))
        (chart / "templates/_names.tpl").write_text('{{ define "nats.namespace" }}{{ .Release.Namespace }}{{ end }}')
        (chart / "templates/result.yaml").write_text("text: {{ tpl .Values.text . | toJson }}")
        return yaml.safe_load(yaml.safe_load(self.cluster.run(self.cluster.bin / "helm", "template", chart))["text"])
