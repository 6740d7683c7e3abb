"""The checks of a release, in the order in which they start: the packages, and then the cheapest first."""
from dataclasses import replace
from pathlib import Path

from check import Check, Requirement

PREVIOUS_COMMIT = (Path(__file__).parents[1] / "previous-release").read_text().strip()

# Inputs

NO_PAGES = ":!*.md :!*.png"
BUILD = "Makefile Package.swift"
PROGRAM = f"{BUILD} Sources :!Sources/Adapters/demo {NO_PAGES}"
SIMULATOR = f"{BUILD} {NO_PAGES} " + " ".join(f"Sources/{module}" for module in (
    "SWIM", "Placement", "Cluster", "Simulator", "PacketSecurity", "InputDiagnostics", "MusterText", "SystemCalls", "CPrefetch", "CProcess",
    "CSodium"))
DECODERS = f"{NO_PAGES} Sources/MusterAPI Sources/PlacementFiles Sources/SidecarConfiguration Sources/Adapters/nats"
SCENARIOS = f"Simulations {NO_PAGES}"
DEMO = "Sources/Adapters/demo"
FOLDERS = {"kafka": "Kafka", "nats": "NATS", "rabbitmq": "RabbitMQ"}


def scripts(*names: str) -> str:
    return " ".join(f"Tests/Integration/{name}" for name in names)


LOOPBACK = scripts("Shared/agents_on_loopback.py", "Shared/debian_programs.py") + f" {DEMO}/children.py"

# Requirements

NAMESPACES = Requirement("root, with namespaces", "unshare --mount --net --pid --fork true")
MICROMAMBA = Requirement("micromamba", "command -v micromamba")
KAFKA = Requirement("KAFKA_HOME", 'test -x "$KAFKA_HOME/bin/kafka-server-start.sh"')
UBUNTU = Requirement("UBUNTU_MIRROR, such as http://archive.ubuntu.com/ubuntu", 'test -n "$UBUNTU_MIRROR"')
CGROUPS = Requirement("writable control groups", "test -w /sys/fs/cgroup/cgroup.procs -o -w /sys/fs/cgroup/memory/cgroup.procs")

# Commands

MUSTER, ADAPTERS = '"$PACKAGE/root/usr/bin/muster"', '"$PACKAGE/root/usr/lib/muster"'
PYTHON = "/usr/bin/python3 -B"
# With these variables, make builds what `.ci/run` builds.
AS_IN_CI = "CI=true LONG=1"
# For the scripts that read the packages from .build/dist.
RESTORE_DIST = 'rm -rf .build/dist; mkdir -p .build; cp -r "$PACKAGE/dist" .build'
# The versions with which the manual calls the guarantees verified.
WITH_BROKER = {
    "nats": f'folder=$({PYTHON} Tests/Integration/NATS/nats_versions.py newest); PATH="$folder:$PATH"; nats-server --version',
    "rabbitmq": f'folder=$({PYTHON} Tests/Integration/RabbitMQ/rabbitmq_versions.py {{version}}); PATH="$folder:$PATH"',
    "kafka": 'echo "$KAFKA_HOME"',
}


def packaged(name: str, inputs: tuple[str, ...], command: str, *requires: Requirement) -> Check:
    """A check of the packaged program."""
    return Check(name, (PROGRAM, *inputs), command, uses=("package",), requires=requires)


def with_previous(check: Check) -> Check:
    """Gives a check the previous release, in $PREVIOUS. The commit in the command makes the result stale when that release changes."""
    return replace(
        check, command=f"{check.command} # from {PREVIOUS_COMMIT}", uses=(*check.uses, "previous"),
        variables=(*check.variables, "PREVIOUS_PACKAGE"))


def with_broker(broker: str, name: str, inputs: str, command: str, version: str = "") -> Check:
    others = " ".join(f":!*/{other}*.py :!*/set_up_{other}.py :!*/rows_{other}.py" for other in WITH_BROKER if other != broker)
    program = PROGRAM + "".join(f" :!Sources/Adapters/{other}" for other in WITH_BROKER if other != broker)
    shared = scripts("Shared/foreign_brokers.py", "Shared/debian_programs.py", f"{FOLDERS[broker]}/{broker}_*")
    return Check(
        f"{broker}-{name}", (program, f"{DEMO} {shared} {inputs} {others} :!*/Torture/test_*.py"),
        f"{WITH_BROKER[broker].format(version=version)}; {command}", uses=("package",),
        requires=(NAMESPACES, *{"kafka": [KAFKA], "rabbitmq": [MICROMAMBA]}.get(broker, [])),
        variables=("KAFKA_HOME",) * (broker == "kafka"))


def adapter(broker: str, version: str = "", name: str = "adapter") -> Check:
    script = f"{FOLDERS[broker]}/check-{broker}"
    own = {"kafka": ["Kafka/Mock"], "nats": ["Torture/nats_keys.py"]}.get(broker, [])
    inputs = scripts(script, "Shared/check-read-only", "Shared/written_bytes.py", "Shared/own_tools.py", *own)
    inputs += f" {scripts('Shared/example_agents.py')} config/{broker}"
    return with_broker(broker, name, inputs, f"Tests/Integration/{script} {MUSTER} {version}")


def day(broker: str, name: str, seed: int) -> Check:
    kind = "bad" if name == "faults" else name
    return with_broker(
        broker, name, scripts("Torture"),
        f'{PYTHON} Tests/Integration/Torture {broker} --seed {seed} --day {kind} --muster {MUSTER} --adapters {ADAPTERS} --output "$OUT"')


def remedies(broker: str) -> Check:
    return with_broker(
        broker, "remedies", scripts("Remedies", "Torture"),
        f'{PYTHON} Tests/Integration/Remedies {broker} --muster {MUSTER} --adapters {ADAPTERS} --output "$OUT"')


def upgrade(broker: str, version: str = "") -> Check:
    return with_previous(with_broker(
        broker, "upgrade", scripts("Shared/measure-moves", "Shared/measuring.py", "Shared/moves_verdict.py", "Shared/own_tools.py"),
        f'Tests/Integration/Shared/measure-moves {MUSTER} {broker} --adapters {ADAPTERS} --output "$OUT" --check '
        '--groups 300 --maximum-moves 1 '
        '--upgrade-from "$PREVIOUS/root/usr/bin/muster" --old-adapters "$PREVIOUS/root/usr/lib/muster"', version))


def installation(name: str, releases: str, *requires: Requirement) -> Check:
    inputs = (scripts("Packages/check-dist"), "config/*.example.yaml config/examples/cluster.json Simulations/single-crash.yaml")
    command = f'{RESTORE_DIST}; Tests/Integration/Packages/check-dist --previous "$PREVIOUS/muster.deb" {releases}'
    return with_previous(packaged(name, inputs, command, NAMESPACES, *requires))


def manifests(name: str) -> Check:
    """A folder of config/kubernetes, with its real broker. `--quick` leaves out the comparison of times with and without Muster."""
    check = with_broker(
        name.removesuffix("-apart"), "kubernetes", f"{scripts('Kubernetes')} config/kubernetes {NO_PAGES}",
        f'{PYTHON} Tests/Integration/Kubernetes "$IMAGE"/*-image.tar --broker {name} --quick')
    return replace(
        check, name=f"{name}-kubernetes", uses=("image",), requires=tuple(dict.fromkeys((*check.requires, MICROMAMBA, CGROUPS))),
        variables=check.variables + ("NATS_CHART",) * (name == "nats"))


CHECKS = [
    # The packages contain the pages and the scenarios. If only those change, nothing is compiled.
    Check(
        "package", (f"{BUILD} LICENSE README.md Sources Simulations config Tests/README.md Tests/Torture.md Tests/Tools/public-api",),
        """make dist
        cp -r .build/dist "$OUT"
        dpkg-deb --extract .build/dist/muster_*.deb "$OUT/root"
        ln -s ../lib/muster/nats "$OUT/root/usr/bin/muster-nats"
        Tests/Tools/public-api dump .build/release "$OUT/public-api.json.gz\""""),
    # A release never changes, so its package is built once on a machine.
    Check(
        "previous", (), variables=("PREVIOUS_PACKAGE",), clone="previous", idle=f"""
        kept=${{XDG_CACHE_HOME:-$HOME/.cache}}/muster/{PREVIOUS_COMMIT}.deb
        if [ -z "${{PREVIOUS_PACKAGE:-}}" ] && [ ! -e "$kept" ]; then
            git checkout --detach {PREVIOUS_COMMIT}
            make dist
            install -D -m 644 .build/dist/muster_*.deb "$kept.new"
            mv "$kept.new" "$kept"
        fi
        cp "${{PREVIOUS_PACKAGE:-$kept}}" "$OUT/muster.deb"
        dpkg-deb --extract "$OUT/muster.deb" "$OUT/root\""""),
    packaged(
        "public-api", ("Tests/Tools/public-api Tests/CompatibilityTests/Recorded/*/public-api*",),
        'Tests/Tools/public-api compare "$PACKAGE/public-api.json.gz"'),
    packaged(
        "stored-state", (scripts("Packages/check-stored-state"), f"{DEMO}/children.py Tests/CompatibilityTests/Recorded {NO_PAGES}"),
        f"unshare --net Tests/Integration/Packages/check-stored-state {MUSTER}", NAMESPACES),
    packaged(
        "image", (scripts("Packages/check-image"),),
        f'{RESTORE_DIST}; Sources/Packaging/image; Tests/Integration/Packages/check-image; mv .build/dist/*-image.tar "$OUT"', NAMESPACES),
    Check(
        "publish", (PROGRAM, scripts("Packages/check-publish"), "config/manual/changelog.md"),
        'Tests/Integration/Packages/check-publish "$PACKAGE"/dist/* "$IMAGE"/*-image.tar',
        uses=("package", "image"), requires=(NAMESPACES,)),
    packaged(
        "prometheus", (scripts("Pages/check-prometheus"), LOOPBACK, "config/prometheus config/grafana config/manual/monitoring.md"),
        f"Tests/Integration/Pages/check-prometheus {MUSTER}"),
    packaged(
        "web-pages",
        (scripts("Pages/check-page", "Pages/check-replay", "Pages/headless_browser.py", "Pages/page_cluster.py",
                 "Pages/page_broker.py", "Pages/page_failures.py"), LOOPBACK, SCENARIOS),
        f"Tests/Integration/Pages/check-replay {MUSTER}; Tests/Integration/Pages/check-page {MUSTER}"),
    packaged(
        "tls", (scripts("Pages/check-tls", "Shared/make-certificates", "Pages/headless_browser.py"), LOOPBACK, "config/prometheus"),
        f"Tests/Integration/Pages/check-tls {MUSTER}", NAMESPACES),
    packaged("http-api", (scripts("Pages/check-api"), LOOPBACK), f"Tests/Integration/Pages/check-api {MUSTER}"),
    Check("random-scenarios", (SIMULATOR,), uses=("package",), idle=f'{MUSTER} sim explore --seed 1 --runs 400 --corpus "$OUT/corpus"'),
    # `ci` runs only a sample of their seeds.
    Check("scenarios", (SIMULATOR, SCENARIOS), uses=("package",), idle=f"{MUSTER} sim run Simulations"),
    Check(
        "released-scenarios", (SIMULATOR, "Tests/Tools/released-scenarios"), uses=("package",),
        idle=f"Tests/Tools/released-scenarios {MUSTER} {PREVIOUS_COMMIT}"),
    Check("sealed-scenarios", (SIMULATOR, SCENARIOS), uses=("package",), idle=f"{MUSTER} sim run Simulations --seed 1 --sealed"),
    Check("large-scenarios", (SIMULATOR, "Tests/Soak/*.yaml"), uses=("package",), idle=f"{MUSTER} sim run Tests/Soak --seed 1"),
    installation("install-debian", "bookworm trixie testing"),
    installation("install-ubuntu", "noble", UBUNTU),
    adapter("nats", "newest"),
    upgrade("nats"),
    upgrade("kafka"),
    # The previous release's adapter does not run on the Erlang of 4.3.
    upgrade("rabbitmq", "4.2"),
    day("nats", "faults", seed=7),
    day("nats", "ordinary", seed=7),
    day("nats", "slow", seed=7),
    remedies("nats"),
    with_broker(
        "nats", "rehearsal", scripts("Shared/check-rehearsal", "Torture/isolation.py", "Torture/network.py"),
        f'Tests/Integration/Shared/check-rehearsal {MUSTER} nats --output "$OUT"'),
    adapter("kafka"),
    with_broker(
        "kafka", "without-agents", scripts("Kafka/check-standalone", "Kafka/standalone_*", "Torture/log_dirs.py"),
        f"Tests/Integration/Kafka/check-standalone {MUSTER} --real --seed 2"),
    with_broker(
        "kafka", "stops", scripts("Kafka/check-standalone", "Kafka/standalone_stops.py"),
        f"Tests/Integration/Kafka/check-standalone {MUSTER} --stops"),
    with_broker(
        "kafka", "metadata-disk",
        scripts("Kafka/check-disks", "Kafka/disks_*", "Torture/isolation.py", "Torture/network.py", "Torture/log_dirs.py"),
        f"Tests/Integration/Kafka/check-disks {MUSTER} --part metadata"),
    with_broker(
        "kafka", "walkthrough",
        scripts("Kafka/*walkthrough*", "Kafka/Mock", "Torture/isolation.py", "Torture/network.py", "Torture/log_dirs.py")
        + " config/manual/walkthrough.md",
        f'Tests/Integration/Kafka/check-walkthrough {MUSTER} --output "$OUT"'),
    adapter("rabbitmq", "4.3"),
    adapter("rabbitmq", "4.2", name="4.2-adapter"),
    Check(
        "kubernetes", (PROGRAM, f"{scripts('Kubernetes')} config/kubernetes config/examples {NO_PAGES}"),
        f"""{PYTHON} Tests/Integration/Kubernetes "$IMAGE"/*-image.tar
        PATH="$PATH:$(echo "$PWD"/.build/kubernetes-*/bin | tr ' ' :)" Tests/Integration/Kubernetes/check-kubernetes {MUSTER}""",
        uses=("package", "image"), requires=(NAMESPACES, MICROMAMBA, CGROUPS)),
    manifests("nats"),
    manifests("kafka"),
    manifests("kafka-apart"),
    manifests("rabbitmq"),
    day("kafka", "faults", seed=7),
    day("kafka", "ordinary", seed=7),
    day("kafka", "slow", seed=7),
    remedies("kafka"),
    day("rabbitmq", "faults", seed=7),
    day("rabbitmq", "ordinary", seed=7),
    day("rabbitmq", "slow", seed=7),
    remedies("rabbitmq"),

    # These need builds of their own.
    Check(
        "swift-package", (PROGRAM, scripts("Packages/check-package"), "Sources/Muster/Muster.docc/Muster.md"), uses=("package",),
        idle=f"Tests/Integration/Packages/check-package {MUSTER} --only-build",
        command=f"Tests/Integration/Packages/check-package {MUSTER}"),
    Check(
        "mutants", (SIMULATOR, SCENARIOS, "Tests/Mutants Tests/Tools/mutants"),
        idle='make mutants; git diff -- Tests/Mutants | tee "$OUT/findings.patch"'),
    Check("fuzz-corpus", (SIMULATOR, DECODERS, "Tests/Fuzz"), idle="Tests/Fuzz/run build", command="Tests/Fuzz/run replay"),
    # These three share one.
    Check("ci", (".",), ".ci/run", idle=f"{AS_IN_CI} make build-tests", requires=(NAMESPACES,), clone="ci"),
    Check(
        "same-results", (SIMULATOR, SCENARIOS), uses=("package",), clone="ci", idle=f"""{AS_IN_CI} make build-tests
        for scenario in fault-swarm security/sealed-replay operations/state/orders-amid-faults; do
            .build/debug/muster sim verify Simulations/$scenario.yaml --seed 7 --hashes "$OUT/hashes"
            {MUSTER} sim verify Simulations/$scenario.yaml --seed 7 --compare "$OUT/hashes"
        done"""),
    # All of `make check-agent-faults`, while a client of the previous release watches. No package has MusterSubscriber.
    with_previous(Check(
        "agent-upgrade", (PROGRAM, scripts("AgentFaults"), LOOPBACK, "Tests/Subscriber config/examples config/prometheus"),
        f'{PYTHON} Tests/Integration/AgentFaults .build/debug/muster --previous "$PREVIOUS/root/usr/bin/muster"',
        idle=f"{AS_IN_CI} make build-tests", requires=(NAMESPACES,), clone="ci")),
]
