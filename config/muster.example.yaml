# Every setting of `muster agent`. To set up a host, run `muster init` instead of copying this file.
#
# The values shown are the defaults, except for these, which are examples:
#
# - required settings, and `cluster.voters`, `node.advertise`, `node.seeds`, `node.domain`, `node.tags`, `topics` and
#   `driver.directory.root`, which have no default
# - `cluster.expected_members` (default 1) and `driver.kind`
# - settings that are commented out, apart from the drivers' times, limits and `environment`
#
# Durations need a unit (ns, us, ms, s, m, h, d), as in 1.5s, 1h30m or 5 min. So do sizes: B, KiB, MiB, GiB, TiB (or Ki, Mi and so on), kB,
# MB, GB or TB. Numbers must not have leading zeros. Names and labels are always read as strings, even `17` and `no`. The brackets of a
# list are optional. Unknown keys, wrong types and conflicting timings are errors.
#
# YAML aliases and merge keys (<<) can expand to at most 2,000,000 values. You can add a top-level key of your own to hold their anchors.
#
# Every setting is also an option and an environment variable. In order of precedence:
#
#     muster agent --membership-probe-interval 2s     # overrides the variable
#     MUSTER_MEMBERSHIP_PROBE_INTERVAL=2s             # overrides the file
#     membership: {probe_interval: 2s}                # overrides the default
#
# Paths are relative to this file's directory. After a change run `muster reload`. It applies the new settings, rereads the keyring
# and the broker's credentials, and lists the settings that need a restart.

cluster:
  name: brokers                     # required; packets from other clusters are rejected, so clusters cannot merge
  voters: [n1, n2, n3]              # these elect the coordinator: 1, 3 or 5 nodes, the same on every node; `muster voters set` overrides it
  expected_members: 3               # the first plan waits for this many live members (default 1)
  gossip_interval: 200ms            # how often state changes are gossiped

node:
  name: n1                          # required; unique in the cluster; letters, digits, "-", "_" and "."
  bind: 0.0.0.0:7946                # the UDP address to listen on; if the host does not have it yet, the agent waits
  advertise: 192.0.2.11:7946        # the address that other members use; required if `bind` is not one address of this host
  seeds: [n2.example:7946, n3.example:7946]     # members to join through; a name resolves to all its addresses; see below
  domain: [eu-a, r1]                # failure domains, outermost first; the last one is the rack; replicas are spread over them
  weight: 1                         # share of the replicas: 2 gets twice as many as 1, and 0 none
  # capacity: 500GiB                # the maximum bytes of replicas on this node; unset: the broker's capacity
  tags: {disk: ssd}                 # labels of your choice; `metrics` overrides the address that Prometheus scrapes
  # broker: rabbit@n1               # the broker's own name for this node; unset: the name that the driver reports
  on_sigterm: stop                  # stop: the node keeps its replicas; leave: they move to other nodes, if enough remain
  state_directory: state            # required; the node's identity and its votes; never copy it to another node

# Ports are optional. `bind` defaults to 7946, `advertise` to the port of `bind`, seeds to that of `advertise`, and `api.listen` to 7947.
#
# A failure domain can have any printable name, such as 北京 or "us east". Names over 63 bytes are truncated and end with a hash.
# Without brackets, "/" separates the levels too: `domain: eu-a/r1`.
#
# `node.seeds` may include the node's own address. A node that finds no other member keeps retrying. Two more kinds of seed exist:
#
# - "dns+srv://_gossip._udp.muster" stands for all hosts and ports in these SRV records.
# - "exec:/usr/local/bin/seeds eu-a" runs a program that prints one host:port per line. It runs without a shell, gets only the
#   environment variable PATH, and must finish within 10 seconds.
#
# In Kubernetes, the next line finds the Pods of a headless Service. The label's value must be the name of that Service.
# discovery: {method: kubernetes, label_selector: app.kubernetes.io/name=muster}

security:
  keyring: keyring.json             # required; made by `muster keys generate`; readable by the owner only
  identities: none                  # none: the key is enough to join; signed: an operator admits each member; optional: for migration
  # operators: [06e55b633481f7bb072957eabcf110c972e86691c3cfedabe088024bffe42f23]      # `muster identity generate` prints one
  # token_file: n4.token            # admits this node once, without an operator; `muster identity token` prints a token
  # operator_key: operator.key      # on one member only, which is a seed: it admits nodes that have such a token

api:
  socket: /run/muster/api.sock      # `muster members` and the other commands use this Unix socket
  # listen: 0.0.0.0:7947            # TCP address for /livez, /readyz and /metrics, and for the whole API with this token:
  # token_file: api.token           # at least 16 characters, not readable by other users. If `listen` is on loopback and there is no
                                    # token, every user of this host can query the agent, but run no operations
  # read_token_file: api-read.token # a second token, which only reads: for Prometheus, subscribers and the status page
  # tls_cert_file: api.crt          # PEM, this agent's certificate first. `listen` then serves only HTTPS
  # tls_key_file: api.key           # PEM, without a passphrase, not readable by other users. `muster reload` renews all four files

topics: topics.example.yaml         # or an inline list; the same on every voter. `muster topics set` needs no file

membership:
  probe_interval: 1s                # how often each member probes one other member
  probe_timeout: 300ms              # for the first ping to a member; then it follows the measured round-trip time
  indirect_probes: 3                # how many other members are asked to ping a member that does not answer
  suspicion_multiplier: 2           # the minimum suspicion timeout: this × max(1, log10(members)) probe intervals
  suspicion_spread: 6               # the maximum, as a multiple of the minimum; applies if no other member confirms
  suspicion_confirmations: 3        # how many other members must confirm a suspicion to reach the minimum
  local_health_limit: 8             # an overloaded member probes up to (this + 1) times slower
  retransmit_multiplier: 3          # how many times a member sends each update: this × ln(members + 1)
  join_interval: 125ms              # an unresponsive seed is tried three times in this interval, then with backoff
  join_backoff_limit: 15s           # the maximum backoff between join attempts
  leave_duration: 600ms             # how long a leaving member announces its departure; set your stop timeout higher (docker: 10 s)
  retention: 24h                    # how long dead members, and members that left, stay in the list
  maximum_members: 65536            # the maximum size of the member list, including dead members
  maximum_tombstones: 4096          # the maximum number of dead members listed; the oldest are removed first

placement:
  act: on-events                    # the automation mode; if voters disagree, the most conservative one applies:
                                    # - never: only monitor, and show what would move
                                    # - on-events: repair, run operations, fill new nodes, and restore leaders after a restart.
                                    #   Other rebalancing waits for `muster plan approve`
                                    # - always: also rebalance automatically
  balance: counts                   # what to balance: counts (replicas and leaders), or load (disk usage and write throughput)
  balance_after: 30m                # how long the load must be uneven before a rebalance
  # balance_except: [audit.*]       # topics that are never rebalanced; they are still repaired and drained
  recover_after: 15m                # the recovery delay: a dead member's replicas are replaced after this time
  recover_confirmations: 2          # how many voters must see a member as dead before a repair; a majority is always enough
  mass_failure_percent: 10          # nothing moves while more than this percentage of the members is missing at once …
  mass_failure_racks: 1             # … unless no more are missing than this many of the largest racks contain
  minimum_present_percent: 50       # nothing moves unless more than this percentage of the known members is present
  flap_departures: 3                # a member is flapping if it fails a second time, or stops more often than this …
  flap_window: 10m                  # … within this time. It gets no leaders back and no new replicas …
  flap_quiet: 10m                   # … until it has been stable for this long; longer after each relapse. flap_departures 0: off
  report_patience: 60s              # how long the first plan waits for members that have not reported their replicas
  stabilize: 3s                     # how long members and reports must be stable before a plan is made
  maximum_moves: 50                 # concurrent reassignments in the cluster
  maximum_moves_in: 2               # concurrent copies to one node
  maximum_moves_out: 4              # concurrent copies from one node
  maximum_rack_moves_in: 20         # concurrent copies to one rack
  maximum_rack_moves_out: 20        # concurrent copies from one rack
  # maximum_bytes_per_second: 200MiB/s  # a throttle for all moves together; unset: spare bandwidth
  recovery_share: 50                # the percentage of the concurrency limits that is reserved for repairs
  # manage: declared                # partitions to manage besides those in `topics`: declared (no others), reported (all that the brokers
                                    # have; the default with kafka, rabbitmq, nats and adapter), or patterns like [audit.*, mail].
                                    # A pattern with ! in front excludes: ["*", "!tmp.*"]
  stall_after: 10m                  # a copy or step that makes no progress for this long is abandoned
  renew_interval: 2s                # how often the coordinator renews its majority

# How the agent reaches its broker. Settings for any other driver are errors.
#
# - kafka, rabbitmq, nats: these brokers, through the bundled adapters. The timeouts and limits of `adapter` apply, too.
#   These drivers have higher defaults. `maximum_moves` and `maximum_rack_moves_*` are 800 (kafka: 2,000), `maximum_moves_in` and
#   `maximum_moves_out` are 200 (kafka: 500), and `output_limit` is 64MiB. With kafka, polls are rarer and may take longer.
#   `muster agent --check` prints the defaults that differ
# - directory: the built-in broker; replicas are directories of segment files
# - watch: the broker itself uses `api.socket`, as described in Sources/Sidecar/Sidecar.docc/BrokerContract.md
# - exec: a program reports the broker's replicas and carries out steps; it runs every `interval`, with JSON as input and output
# - adapter: your own adapter for an unmodified broker, as described in Sources/Sidecar/Sidecar.docc/Adapters.md
# - none: this node has no broker (the default, unless directory.root is set)
driver:
  kind: directory
  directory:
    root: replicas                  # all members must see this directory, on one host or on a shared file system. Do not mount NFS
                                    # with nolock, local_lock or nocto
    segment_bytes: 1MiB             # the size of a segment file
    partition_bytes: 256KiB         # the size of a new partition
    copy_rate: 64MiB/s              # this node's copy throughput
# kafka:
#   bootstrap: [localhost:9092]     # the broker on this host first, then others
#   command_config: /etc/kafka/client.properties        # what Kafka's own tools get with --command-config, for TLS or a password
#   home: /opt/kafka                # if Kafka is not in a usual place
# rabbitmq:
#   node: rabbit@n1                 # as rabbitmqctl prints it; unset: `node.broker`, or rabbit@ and this host's short name
#   cookie: /srv/rabbitmq/.erlang.cookie                # if it is not /var/lib/rabbitmq/.erlang.cookie
# nats:
#   users: /etc/muster/nats-users   # the users to log in as: config/manual/nats.md
# watch:
#   expire_after: 30s               # how long a report of the broker is valid
#   bookmark_interval: 5s           # the broker gets a message at least this often
#   resync_interval: 5m             # how often the broker gets its complete desired state again
# exec:
#   command: [/usr/bin/python3, /etc/muster/hook.py]    # no shell; the program's path is absolute
#   environment: [PATH]             # the program gets these environment variables, and no others
#   interval: 2s                    # how often the program is run
#   timeout: 10s                    # after this it is killed, with all processes that it started
#   output_limit: 1MiB              # the maximum size of its output
#   expire_after: 30s               # how long the output of the last successful run is valid
# adapter:
#   command: [/usr/bin/python3, /etc/muster/adapter.py]     # started once; one line per request and response
#   environment: [PATH]
#   environment_file: adapter.env   # more variables, a line NAME=value each, without quotes; they override the agent's
#   interval: 2s                    # how often the broker is polled
#   look_timeout: 10s               # the adapter is killed if a poll takes longer than this …
#   change_timeout: 30s             # … or starting a change takes longer than this
#   output_limit: 16MiB             # the longest line that it may print
#   expire_after: 30s               # how long the last reported state is valid

log:
  level: info                       # the lowest level that is logged: trace, debug, info, notice, warning or error
  format: text                      # or json: one object per line, with `event` for programs
  recording: 8MiB                   # the buffer for the agent's recent inputs, for `muster debug bundle`; 0B: no recording
