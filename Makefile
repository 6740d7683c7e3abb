# `make demo` and `make test` are all that you need at first. `make demo BROKER=rabbitmq` shows Muster beside a real broker. So do
# BROKER=nats, and BROKER=kafka with KAFKA_HOME. `make setup BROKER=rabbitmq` only installs the broker, and `make test LONG=1` then also
# runs its test. `make help` lists all targets.

SWIFT ?= swift
DOCC ?= $(SWIFT:%swift=%docc)
# More options for `swift build`.
BUILD_OPTIONS ?=
# The build for the demonstration, the tests and the checks. Debug information would only make it slower.
# CI builds only once, so it compiles each module as a whole. That takes less CPU time, but is not incremental.
WHOLE_MODULES := $(if $(filter true,$(CI)),-Xswiftc -whole-module-optimization -Xswiftc -num-threads -Xswiftc 2)
TEST_OPTIONS := -debug-info-format none $(WHOLE_MODULES) $(BUILD_OPTIONS)
# TLS=1 adds HTTPS to it, which compiles swift-nio-ssl. CI and the build for installation always have it.
HEADERS := .build/standard.pch
TLS_OPTIONS := $(if $(filter-out 0 false,$(TLS) $(CI)),--traits TLS -Xcxx -include-pch -Xcxx "$(CURDIR)/$(HEADERS)")
TESTED := Tests/Tools/briefly $(SWIFT) build $(TEST_OPTIONS) $(TLS_OPTIONS)
# The build for installation. It is optimised and contains Swift's libraries, so that it runs on hosts without Swift. libsodium and OpenSSL are
# linked dynamically, so that the system can update them.
RELEASED := $(SWIFT) build $(BUILD_OPTIONS) -c release --traits TLS -debug-info-format none --static-swift-stdlib
# System packages: libsodium for encrypted packets, OpenSSL for NATS's adapter, the headers that Swift builds with, and the tools with which
# the system tests simulate a lossy network, make certificates and run the example broker.
PACKAGES := libsodium-dev libssl-dev pkg-config libc6-dev libstdc++-12-dev iproute2 nftables openssl python3
# What `make lint` needs for shell, Python and Java.
LINT_PACKAGES = shellcheck python3 python3-venv $(if $(shell command -v javac),,default-jdk-headless)
# What `make image` needs, and `make check-kubernetes`.
IMAGE_PACKAGES = busybox dpkg-dev $(if $(shell docker ps 2>/dev/null),,buildah) $(if $(shell command -v javac),,default-jdk-headless)
KUBERNETES_PACKAGES = iproute2 python3-yaml $(if $(shell command -v containerd),,containerd runc) \
	$(if $(filter rabbitmq,$(BROKER)),python3-pika) $(if $(filter kafka%,$(BROKER)),python3-confluent-kafka)
# What `make release-check` needs besides these.
RELEASE_PACKAGES := chromium curl debootstrap libnss3-tools lintian systemd
SUDO := $(shell [ "$$(id -u)" = 0 ] || echo sudo)
DOCUMENTED := SWIM PacketSecurity Placement PlacementFiles Cluster Simulator Muster MusterAPI MusterClient Sidecar
FORMATTED := Package.swift Sources Tests
# How long `make search` and `make soak` run, without their builds.
MINUTES ?= 60
# How many seconds `make fuzz` runs, for all targets together. TARGET selects one of them.
SECONDS ?= 60

# `make mutants`: how many seeds to try for each seeded bug.
SEEDS_PER_MUTANT ?= 20
# `make torture`: what draws the faults. ROUNDS changes how many rounds of them there are.
SEED ?= 1
# The start of a command that uses the nats-server of VERSION: 2.9, 2.10, newest, or system for the one in PATH.
WITH_NATS = $(if $(filter system,$(VERSION)),,nats=$$(python3 -B Tests/Integration/NATS/nats_versions.py $(or $(VERSION),newest)) && \
	export PATH="$$nats:$$PATH" &&)
# The same with the one in PATH, unless that is missing or too old for moves.
WITH_SUPPORTED_NATS = nats=$$(python3 -B Tests/Integration/NATS/nats_versions.py supported) && export PATH="$$nats:$$PATH" &&
# The same for RabbitMQ and its Erlang: 4.3, 4.2, or system.
WITH_RABBITMQ = $(if $(filter system,$(VERSION)),,rabbitmq=$$(python3 -B Tests/Integration/RabbitMQ/rabbitmq_versions.py $(VERSION)) && \
	export PATH="$$rabbitmq:$$PATH" &&)
WITH_BROKER = $(if $(filter nats,$(BROKER)),$(WITH_NATS))$(if $(filter rabbitmq,$(BROKER)),$(WITH_RABBITMQ))

.PHONY: setup setup-lint setup-image setup-release build dist image demo test build-tests bench release-check \
	release-table search check-agent-faults check-kubernetes check-rabbitmq check-nats check-pace check-rehearsal check-lint check-tools \
	check-remedies check-erlang check-page-states publish torture soak mutants fuzz fuzz-corpus lint format docs screenshot clean help

# The long tests, and the checks that simulate much or time real brokers, need the core modules optimised.
ifneq ($(filter-out 0 false,$(LONG)),)
export MUSTER_EXTRAS ?= optimised
endif
search torture check-pace check-rehearsal check-remedies: export MUSTER_EXTRAS ?= optimised

# Installs those of the given system packages that are missing.
define install
	@missing=$$(for p in $(1); do dpkg -s $$p >/dev/null 2>&1 || echo $$p; done); \
	if [ -n "$$missing" ]; then \
		echo "installing $$missing" && $(SUDO) apt-get update -q && \
		DEBIAN_FRONTEND=noninteractive $(SUDO) apt-get install -q -y --no-install-recommends $$missing; \
	fi
endef

## Build: install the system packages that the build needs; BROKER=nats adds a broker
setup:
	$(call install,$(PACKAGES))
	$(if $(TLS_OPTIONS),@SWIFT="$(SWIFT)" Tests/Tools/precompile-headers "$(CURDIR)/$(HEADERS)")
	$(if $(filter nats,$(BROKER)),@$(WITH_SUPPORTED_NATS) nats-server --version)
	$(if $(filter-out nats,$(BROKER)),@SUDO="$(SUDO)" Sources/Adapters/demo/install $(BROKER))

## Build: install the system packages that `make lint` needs
setup-lint:
	$(call install,$(LINT_PACKAGES))

## Build: install the system packages that `make image` needs
setup-image:
	$(call install,$(IMAGE_PACKAGES))

## Release: install the system packages and brokers that `make release-check` needs
setup-release: setup setup-lint setup-image
	$(call install,$(RELEASE_PACKAGES) $(KUBERNETES_PACKAGES))
	@for broker in rabbitmq kafka; do SUDO="$(SUDO)" Sources/Adapters/demo/install $$broker || exit 1; done

## Build: build the optimised program, .build/release/muster
build: setup
	$(RELEASED) --product muster

## Build: build the Debian package and the archive, in .build/dist
# The files that users install: a Debian package, an archive and the program itself, in .build/dist.
dist: build
	$(RELEASED) --product muster-nats
	@Sources/Packaging/build .build/release/muster

## Build: build the agent's container image, in .build/dist
# The agent's image, as an archive in .build/dist. Needs no registry.
image: setup-image dist
	@Sources/Packaging/image

## Release: publish the packages and the image as a GitHub release
# Publishes what `make image` has written, with checksums, as the GitHub release of the commit's version tag. Needs GH_TOKEN.
publish:
	$(call install,gh)
	@Sources/Packaging/publish

## Start: run the demo; BROKER=nats, rabbitmq or kafka uses a real broker
demo: setup
	$(TESTED) --product muster
	$(if $(filter nats,$(BROKER)),$(TESTED) --product muster-nats)
	@$(if $(filter nats,$(BROKER)),$(WITH_SUPPORTED_NATS)) \
		$(if $(BROKER),/usr/bin/python3 -B Sources/Adapters/demo $(BROKER) --muster .build/debug/muster,.build/debug/muster demo) \
		$(if $(JSON),--json)

## Start: run the tests; ONLY=ClusterTests selects a module, LONG=1 adds the long tests
ifdef ONLY
# One module's tests. Builds only what they need.
test: setup
	$(if $(filter $(ONLY),SimulatorTests SystemTests CompatibilityTests),$(TESTED) --product muster)
	$(if $(filter $(ONLY),SystemTests),$(TESTED) --product muster-nats)
	MUSTER_TESTS=$(ONLY) $(TESTED) --product musterPackageTests
	@Tests/Tools/run .build/debug '^$(ONLY)\.'
else
test: build-tests
	@Tests/Tools/run .build/debug
endif

## Build: build the tests without running them
build-tests: setup
	$(TESTED) --build-tests

## Test: run the benchmarks
# SECTIONS selects some sections. REFERENCE is a command that plans by load, to compare with. The section `brokers` uses those that are
# installed, and Kafka if KAFKA_HOME is set. AGAINST is the program of an earlier release, to compare with.
bench: build
	$(RELEASED) --product muster-nats
	MUSTER_EXTRAS=bench $(RELEASED) --product MusterBench
	@.build/release/MusterBench $(if $(JSON),--json) $(if $(REFERENCE),--reference "$$REFERENCE") \
		$(if $(AGAINST),--against $(abspath $(AGAINST))) $(SECTIONS)

# All checks of a release, on the last commit: see Tests/README.md. Needs root and KAFKA_HOME. CHECKS selects some, and REPEAT runs some
# again. PREVIOUS_PACKAGE is the Debian package of the previous release, which is otherwise built. `make release-table` runs nothing.
RELEASE_CHECK = PREVIOUS_PACKAGE="$(abspath $(PREVIOUS_PACKAGE))" python3 -B Tests/Tools/release-check
## Release: run all checks of a release on the last commit
release-check: setup-release
	@$(RELEASE_CHECK) $(if $(CHECKS),--only $(CHECKS)) $(if $(REPEAT),--repeat $(REPEAT))

## Release: print the results of `make release-check`
release-table:
	@$(RELEASE_CHECK) --table

## Test: look for new faults with new seeds
# Looks for new faults for MINUTES, and prints a command that reproduces each. KINDS selects some of days, fuzzing, random and scenarios.
search: setup
	$(TESTED) --product muster
	$(TESTED) --product muster-nats
	@if command -v nats-server >/dev/null || [ -d .build/nats-newest ]; then $(WITH_NATS) true; fi && \
		SWIFT="$(SWIFT)" python3 -B Tests/Tools/search .build/debug/muster --minutes $(MINUTES) $(if $(KINDS),--kinds $(KINDS))

## Integration: run the manifests and the image on a real Kubernetes
# Runs the manifests and the image on a real Kubernetes with three hosts, for about six minutes. VERSION=1.29 selects another version than
# the newest. Then checks every manifest against the schemas of all versions. Needs root, Debian, micromamba and PyPI.
# With BROKER it adds Muster to a real broker instead: nats, rabbitmq, and kafka or kafka-apart with KAFKA_HOME. NATS_CHART names a copy of
# NATS's chart, to use in place of a stand-in. QUICKLY=1 leaves out the same events without Muster.
check-kubernetes: image
	$(call install,$(KUBERNETES_PACKAGES))
	$(TESTED) --product muster
	@$(SUDO) env NATS_CHART="$(NATS_CHART)" KAFKA_HOME="$(KAFKA_HOME)" /usr/bin/python3 -B Tests/Integration/Kubernetes \
		.build/dist/muster-*-image.tar $(VERSION) $(if $(BROKER),--broker $(BROKER)) $(if $(QUICKLY),--quick)
	@PATH="$$PATH:$$(echo $$PWD/.build/kubernetes-*/bin | tr ' ' :)" Tests/Integration/Kubernetes/check-kubernetes .build/debug/muster

## Integration: restart, stop and isolate agents while subscribers watch
# Restarts, stops and isolates agents with every driver, while subscribers, queries and Prometheus watch. PREVIOUS is the program of the
# previous release, and adds an upgrade from it. Needs root.
check-agent-faults: setup
	$(TESTED) --product muster
	$(TESTED) --product MusterSubscriber
	@$(SUDO) python3 -B Tests/Integration/AgentFaults .build/debug/muster $(if $(PREVIOUS),--previous $(PREVIOUS))

## Test: compile and test RabbitMQ's adapter, without a broker
# Compiles RabbitMQ's adapter with warnings as errors, and runs its unit tests and Dialyzer. Needs micromamba, or VERSION=system.
check-erlang:
	@$(WITH_RABBITMQ) Tests/RabbitMQAdapter/check

## Integration: test the adapter with several versions of RabbitMQ
# Runs the adapter and the short demonstration with the system's RabbitMQ, 4.0, 4.2 and 4.3. VERSION selects one. 4.0 needs root and
# debootstrap, 4.2 and 4.3 need micromamba.
check-rabbitmq: setup
	@SUDO="$(SUDO)" Sources/Adapters/demo/install rabbitmq
	$(TESTED) --product muster
	@Tests/Integration/RabbitMQ/check-rabbitmq .build/debug/muster $(VERSION)

## Integration: measure a drain of a real Kafka broker under load
# Drains a real Kafka broker while an application writes. AGAINST and AGAINST_ADAPTERS name an earlier Muster to compare with.
check-pace: setup
	@SUDO="$(SUDO)" Sources/Adapters/demo/install kafka
	$(TESTED) --product muster
	@Tests/Integration/Kafka/check-pace .build/debug/muster $(if $(AGAINST),--against $(AGAINST)) \
		$(if $(AGAINST_ADAPTERS),--against-adapters $(AGAINST_ADAPTERS))

## Integration: compare simulated losses with those of real brokers
# Rehearses three losses in the simulator, causes them beside five real NATS servers, and compares. BROKER=rabbitmq, or kafka with
# KAFKA_HOME, takes another broker. Needs root.
check-rehearsal: setup
	$(TESTED) --product muster
	$(if $(filter nats,$(or $(BROKER),nats)),$(TESTED) --product muster-nats)
	@$(if $(filter nats,$(or $(BROKER),nats)),$(WITH_NATS)) Tests/Integration/Shared/check-rehearsal .build/debug/muster $(or $(BROKER),nats)

## Integration: test the adapter with several versions of NATS
# Runs the adapter with nats-server 2.9, 2.10 and the newest version that Debian has, and the short demonstration with the newest.
# VERSION=2.9, 2.10 or newest selects one.
check-nats: setup
	$(TESTED) --product muster
	$(TESTED) --product muster-nats
	@Tests/Integration/NATS/check-nats .build/debug/muster $(VERSION)

## Integration: check the guarantees under randomized faults; needs BROKER
# Five real brokers with agents, faults, an operator, and a judge of the five promises: see Tests/Torture.md. BROKER is nats,
# rabbitmq, or kafka with KAFKA_HOME. GROUPS=300 adds idle groups up to that number. DAY=ordinary draws tasks without faults,
# DAY=slow copies backlogs over slow links, and DAY=disks balances and drains the disks of Kafka brokers under faults.
# SET_UP=tls,leaf or SET_UP=plain replaces the drawn set-up. Needs root.
torture: setup
	$(if $(BROKER),,$(error name a broker: make torture BROKER=nats))
	$(TESTED) --product muster
	$(if $(filter nats,$(BROKER)),$(TESTED) --product muster-nats)
	@$(WITH_BROKER) \
		/usr/bin/python3 -B Tests/Integration/Torture $(BROKER) --seed $(SEED) $(if $(ROUNDS),--rounds $(ROUNDS)) \
		$(if $(GROUPS),--groups $(GROUPS)) $(if $(DAY),--day $(DAY)) $(if $(SET_UP),--set-up $(SET_UP)) $(TASKS:%=--task %)

## Integration: check that the advice of `muster status` fixes real faults; needs BROKER
# Causes faults in a real broker, follows `muster status` until the cluster is healthy, and then asks the broker. BROKER is nats, rabbitmq,
# or kafka with KAFKA_HOME. FAULTS="lost-host full-disk" selects rows. Needs root.
check-remedies: setup
	$(if $(BROKER),,$(error name a broker: make check-remedies BROKER=nats))
	$(TESTED) --product muster
	$(if $(filter nats,$(BROKER)),$(TESTED) --product muster-nats)
	@$(WITH_BROKER) /usr/bin/python3 -B Tests/Integration/Remedies $(BROKER) $(FAULTS:%=--fault %)

## Test: test that `make lint` rejects bad code
# Checks that `make lint` rejects bad Python, shell, Java, JavaScript and CSS, and additions to its exemptions.
check-lint: setup-lint
	@Tests/Tools/lint/test_lint.py

## Test: test the status page's logic, without a browser
# Tests what the status page makes of faults. `make lint` installs Node.
check-page-states: lint
	@.build/lint-web/bin/node --test Tests/Integration/Pages/page_states.mjs

## Test: test the runners and checkers of the other targets
# Tests the runners of `make release-check`, `make search` and the known faults, the checkers of `make torture` and `make soak`, and the
# tool that applies the mutants.
check-tools:
	@python3 -B Tests/Tools/search/test_search.py
	@python3 -B Tests/Tools/mutants/test_mutants.py
	@python3 -B Tests/Tools/release-check/test_release_check.py
	@/usr/bin/python3 -B -m unittest discover -s Tests/Integration/Torture
	@python3 -B Tests/Soak/nats/test_growth.py

## Integration: look for leaks in a long run with NATS
soak: build
	$(RELEASED) --product muster-nats
	@$(WITH_NATS) python3 -B Tests/Soak/nats .build/release/muster --minutes $(MINUTES)

## Test: check that the scenarios detect every mutant
# Builds a copy of the sources with all edits of Tests/Mutants/Edits. Switches on the seeded bugs one by one, and runs the scenario that
# Tests/Mutants/findings.txt has for each. If that one passes, it searches for another one. BUGS selects some.
mutants: setup
	@python3 -B Tests/Tools/mutants --copy
	MUSTER_EXTRAS=mutants $(SWIFT) build $(BUILD_OPTIONS) -c release -debug-info-format none --package-path .build/mutants/package \
		--scratch-path "$(CURDIR)/.build/mutants" --product MusterMutants
	@.build/mutants/release/MusterMutants Simulations $(SEEDS_PER_MUTANT) $(BUGS)

## Test: fuzz the decoders
fuzz: setup
	@SWIFT="$(SWIFT)" Tests/Fuzz/run fuzz $(SECONDS) $(TARGET)

## Test: update and minimize the committed fuzz corpus
fuzz-corpus: setup
	@SWIFT="$(SWIFT)" Tests/Fuzz/run corpus $(TARGET)

## Start: check the style of all code, and the links in the documentation
# Checks Swift's format, the description of the API, the pages' links, and all Python, shell, Java, JavaScript and CSS files but those
# in Tests/Tools/lint/exempt.txt. Checks that the edits of the mutants still apply. Needs PyPI and micromamba.
lint: setup-lint
	$(SWIFT) format lint --strict --parallel --recursive $(FORMATTED)
	@python3 -B Tests/Tools/lint
	@Tests/Tools/describe-api --check
	@Tests/Tools/check-links
	@python3 -B Tests/Tools/mutants

## Start: format the Swift code
format:
	$(SWIFT) format --in-place --parallel --recursive $(FORMATTED)

## Build: build the API reference, in docs
# The reference of all modules, as one site: `python3 -m http.server --directory docs` shows it at /documentation.
docs: setup
	$(SWIFT) package dump-symbol-graph --skip-synthesized-members
	@rm -rf .build/docc docs
	@Tests/Tools/check-links --docc .build/docc
	@for module in $(DOCUMENTED); do \
		mkdir -p .build/docc/$$module.docc && \
		cp .build/*/symbolgraph/$$module.symbols.json .build/docc/$$module.docc && \
		$(DOCC) convert .build/docc/$$module.docc --output-path .build/docc/$$module.doccarchive --warnings-as-errors \
			--fallback-display-name $$module --fallback-bundle-identifier muster.$$module --fallback-default-module-kind Module || exit 1; \
	done
	@$(DOCC) merge $(DOCUMENTED:%=.build/docc/%.doccarchive) --synthesized-landing-page-name Muster \
		--synthesized-landing-page-topics-style list --output-path docs

## Build: update the manual's screenshots
screenshot: setup
	$(call install,chromium fonts-dejavu-core fonts-inter pngquant)
	$(TESTED) --product muster
	@Tests/Tools/screenshot .build/debug/muster

## Build: remove .build and docs
# Keeps the results of `make release-check`, which are in .release-check.
clean:
	rm -rf .build docs

## Start: list the targets
# Prints the `## Group: summary` line above each target. A target without one is listed under Other.
help:
	@awk -v groups="Start Build Test Integration Release Other" ' \
		/^## / { group = $$2; sub(/:/, "", group); summary = $$0; sub(/^[^:]*: /, "", summary) } \
		/^[a-z-]+:([^=]|$$)/ { \
			sub(/:.*/, ""); \
			if (!index(" " groups " ", " " group " ")) group = "Other"; \
			if (!seen[$$0]++) rows[group] = rows[group] sprintf("  %-20s%s\n", $$0, summary); \
			group = summary = "" \
		} \
		END { \
			count = split(groups, names); \
			for (i = 1; i <= count; i++) if (names[i] in rows) printf "%s\n%s\n", names[i], rows[names[i]]; \
			print "Tests/README.md and the comments in the Makefile describe the options." \
		}' Makefile
