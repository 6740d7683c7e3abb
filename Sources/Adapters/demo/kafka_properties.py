"""Kafka's properties files."""
from collections.abc import Mapping
from pathlib import Path

from children import Failure

SAMPLES = {"broker,controller": "server.properties", "broker": "broker.properties", "controller": "controller.properties"}


def read(path: Path) -> dict[str, str]:
    return dict(line.split("=", 1) for line in path.read_text().splitlines() if "=" in line and not line.startswith("#"))


def write(path: Path, settings: Mapping[str, str]) -> None:
    path.write_text("".join(f"{key}={value}\n" for key, value in settings.items()))


def shipped(home: Path, roles: str) -> dict[str, str]:
    """The sample that an installation has for these `process.roles`. Before 4.0, those for KRaft are in a folder of their own."""
    for folder in ("config/kraft", "config"):
        if (path := home / folder / SAMPLES[roles]).exists():
            return read(path)
    raise Failure(f"{home} has no config/{SAMPLES[roles]}")
