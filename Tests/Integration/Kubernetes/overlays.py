"""Overlays as the manual has users write them: they fill in the container `broker`, and otherwise replace only paths."""
import json
import os
from pathlib import Path
from typing import Any

import yaml

from deployment import MANIFESTS

Json = dict[str, Any]


def write_overlay(folder: Path, variant: str, kind: str, *changes: Json) -> Path:
    """`changes` are further patches of the Pods."""
    folder.mkdir()
    claim = yaml.safe_load((MANIFESTS / "demo/groups.yaml").read_text()) | {"metadata": {"name": variant}}
    (folder / "claim.yaml").write_text(json.dumps(claim))
    broker = {
        "name": "broker", "image": "python:3-slim", "securityContext": {"runAsUser": 1000, "runAsGroup": 1000},
        "command": ["python3", "-c", Path(__file__).with_name("lagging_broker.py").read_text(), "/run/muster/api.sock", "/groups"],
        "volumeMounts": [{"name": "example", "mountPath": "/example"}, {"name": "groups", "mountPath": "/groups"}]}
    volumes = [
        {"name": "example", "configMap": {"name": "example-broker"}}, {"name": "groups", "persistentVolumeClaim": {"claimName": variant}}]
    patches = [
        {"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": "muster"}, "spec": {"template": {"spec": pod}}}
        for pod in ({"containers": [broker], "volumes": volumes}, *changes)]
    shipped = [os.path.relpath(path, folder) for path in (MANIFESTS / variant, MANIFESTS.parent / "examples")]
    (folder / "kustomization.yaml").write_text(
        json.dumps({"resources": [*shipped, "claim.yaml"], "patches": [{"patch": json.dumps(patch)} for patch in patches]}))
    return folder


def host_paths(folder: Path) -> Json:
    """Gives each host its own directories for the DaemonSet, because all hosts share this machine's file system."""
    def container(name: str, *paths: str) -> Json:
        return {
            "name": name, "env": [{"name": "HOST", "valueFrom": {"fieldRef": {"fieldPath": "spec.nodeName"}}}],
            "volumeMounts": [{"mountPath": path, "subPathExpr": "$(HOST)"} for path in paths]}

    return {
        "initContainers": [container("directories", "/var/lib/muster", "/data"), container("muster", "/var/lib/muster")],
        "containers": [container("broker", "/data")],
        "volumes": [{"name": name, "hostPath": {"path": str(folder / name)}} for name in ("state", "data")]}
