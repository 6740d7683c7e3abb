# A configuration for `muster agent`. Every setting that is not required is shown with its default.
#
# Durations need a unit (ns, us, ms, s, m, h, d), as in 1.5s, 1h30m or 5 min. So do sizes (B, KiB, MiB, GiB, TiB, or Gi and the like, or kB,
# MB, GB, TB). Numbers have no leading zeros. Names and labels are read as they are written, also 17 and no. A list needs no brackets.
# Unknown keys, wrong types and timings that contradict each other are errors. YAML's aliases and << work, for up to 2,000,000 values; an
# outermost key of your own may hold their anchors.
#
# Every setting is also an option and an environment variable. The first of these that is given is used:
#
#     muster agent --membership-probe-interval 2s     # overrides the variable
#     MUSTER_MEMBERSHIP_PROBE_INTERVAL=2s             # overrides the file
#     membership: {probe_interval: 2s}                # overrides the default
#
# Relative paths start at the directory of this file. After a change run `muster reload`. It applies the new settings, reads the keyring
# and the broker's credentials again, and names the settings that need a restart.

cluster:
  name: brokers                     # required; packets of another cluster are rejected, so two clusters cannot mix
  voters: [n1, n2, n3]              # these elect the coordinator: 1, 3 or 5 nodes, the same on every node; `muster voters set` overrides it
  expected_members: 3               # the first plan waits for this many live members (default 1)
  gossip_interval: 200ms            # how often changes of the replicated state are sent to other members

node:
  name: n1                          # required; unique in the cluster; letters, digits, "-", "_" and "."
  bind: 0.0.0.0:7946                # the UDP address to receive on; if the host does not have it yet, the agent waits
  advertise: 192.0.2.11:7946        # where other members send to; required if `bind` is not one address of this host
  seeds: [n2.example:7946, n3.example:7946]     # members to join through; a name stands for all its addresses; see below for more
  domain: [eu-a, r1]                # failure domains, outermost first; the last one is the rack; replicas are spread over them
  weight: 1                         # share of the replicas: 2 gets twice as many as 1, and 0 none
  # capacity: 500GiB                # the most bytes of replicas that the node can hold; unset: as its broker has room
  tags: {disk: ssd}                 # labels of your choice; `metrics` tells Prometheus the address of this agent, if not api.listen
  # broker: rabbit@n1               # the broker's own name for this node; unset: the name that the driver's program reports
  on_sigterm: stop                  # the node may return, and keeps its replicas; "leave": other nodes get them, if enough are left
  state_directory: state            # required; the node's identity and its promises as a voter; never copy it to another node

# A port may be left out. Then `bind` has 7946, `advertise` that of `bind`, a seed that of `advertise`, and `api.listen` 7947.
#
# A failure domain may have any printable name, such as 北京 or "us east". One of more than 63 bytes is cut, and ends with a digest.
# Without brackets, "/" separates the levels too: `domain: eu-a/r1`.
#
# `node.seeds` also takes "dns+srv://_gossip._udp.muster" for all hosts and ports of a service, and "exec:/usr/local/bin/seeds eu-a" for a
# program that prints such lines, with ports. The program runs without a shell, gets only the environment variable PATH, and has 10
# seconds. The list may contain the node's own address. A node that finds no other member keeps asking. In Kubernetes, this line finds the
# Pods of the headless Service that the label's value names:
# discovery: {method: kubernetes, label_selector: app.kubernetes.io/name=muster}

security:
  keyring: keyring.json             # required; made by `muster keys generate`; readable by the owner only
  identities: none                  # the key is enough to join; signed: an operator must admit each member; optional: while you switch
  # operators: [06e55b633481f7bb072957eabcf110c972e86691c3cfedabe088024bffe42f23]      # `muster identity generate` prints one
  # token_file: n4.token            # admits this node once, without an operator; `muster identity token` prints a token
  # operator_key: operator.key      # on one member only, which is a seed: it admits nodes that have such a token

api:
  socket: /run/muster/api.sock      # `muster members` and the other commands use this Unix socket
  # listen: 0.0.0.0:7947            # TCP address for /livez, /readyz and /metrics, and for the whole API with this token:
  # token_file: api.token           # at least 16 characters, not readable by other users. If `listen` is on loopback and there is no
                                    # token, every user of this host can change plans

topics: topics.example.yaml         # or a list in place; the same on every voter. `muster topics set` needs no file

membership:
  probe_interval: 1s                # how often each member probes one other member
  probe_timeout: 300ms              # for the first ping to a member; later the measured round-trip time decides
  indirect_probes: 3                # how many other members are asked to ping a member that does not answer
  suspicion_multiplier: 2           # the shortest suspicion: this × log10(members), at least this × 1, in probe intervals
  suspicion_spread: 6               # the longest suspicion, as a multiple of the shortest; used if no other member confirms it
  suspicion_confirmations: 3        # how many other members must confirm a suspicion to make it the shortest
  local_health_limit: 8             # an overloaded member probes up to (this + 1) times slower
  retransmit_multiplier: 3          # how many times a member sends each update: this × ln(members + 1)
  join_interval: 125ms              # a seed that does not answer is asked three times in this time, and later less often
  join_backoff_limit: 15s           # the longest pause before seeds are asked again
  leave_duration: 600ms             # how long a member that leaves keeps telling the others; set your stop timeout higher (docker: 10 s)
  retention: 24h                    # how long dead members, and members that left, stay in the list
  maximum_members: 65536            # in the list, dead ones included; no more can join
  maximum_tombstones: 4096          # the most dead members in the list; the oldest are removed first

placement:
  act: always                       # how much Muster does by itself; while voters differ, the most careful one counts:
                                    # - never: it watches, answers, and shows what it would do
                                    # - on-events: it repairs, obeys, fills a node that joins empty, and returns leaders after a restart.
                                    #   Other balancing waits for `muster plan approve`. `muster init` writes this
                                    # - always: it also balances
  balance: counts                   # what is evened out: counts (of replicas and leaders), or load (bytes and write traffic)
  balance_after: 30m                # how long the load must be uneven before it is balanced
  # balance_except: [audit.*]       # topics that balancing leaves alone; they are still repaired and drained
  recover_after: 15m                # the replicas of a member that is dead for this long are replaced; a restart within it moves nothing
  recover_confirmations: 2          # how many voters, at most a majority of them, must see the member as dead first
  mass_failure_percent: 10          # nothing moves while more than this percentage of the members is missing at once …
  mass_failure_racks: 1             # … and also more members than this number of the largest racks hold
  minimum_present_percent: 50       # nothing moves unless more than this percentage of the known members is present
  flap_departures: 3                # a member that stops more often than this …
  flap_window: 10m                  # … within this time gets no new replicas, but keeps those that it has …
  flap_quiet: 10m                   # … until it has neither stopped nor returned for this long. flap_departures 0: no limit
  report_patience: 60s              # how long the first plan waits for members that have not reported their replicas
  stabilize: 3s                     # how long members and reports must not change before a plan is made
  maximum_moves: 50                 # partitions that may change at the same time
  maximum_moves_in: 2               # replicas that a node may receive at the same time
  maximum_moves_out: 4              # replicas that may be copied from a node at the same time
  maximum_rack_moves_in: 20         # replicas that the nodes of a rack may receive at the same time
  maximum_rack_moves_out: 20        # replicas that may be copied from the nodes of a rack at the same time
  # maximum_bytes_per_second: 200MiB/s  # for all moves together; unset: what the nodes have to spare
  recovery_share: 50                # the percentage of the limits on moves that is reserved for recoveries
  # manage: declared                # partitions to manage besides those in `topics`: declared (no others), reported (all that the brokers
                                    # have; the default with kafka, rabbitmq, nats and adapter), or patterns like [audit.*, mail].
                                    # A pattern with ! in front excludes: ["*", "!tmp.*"]
  stall_after: 10m                  # a step that makes no progress for this long is given up
  renew_interval: 2s                # how often the coordinator asks the voters to confirm it

# The broker, or the way to reach it. Settings of a driver that is not chosen are errors.
#
# - kafka, rabbitmq, nats: these brokers, through adapters that come with Muster. You may set the times and limits of `adapter`, too.
#   Some defaults differ: `maximum_moves` and the limits of racks are 800, those of a node 200, and `output_limit` is 64MiB. With kafka
#   the counts are 2,000 and 500, and the times of `adapter` are longer. `muster agent --check` prints the defaults that differ, and
#   tries to reach the broker
# - directory: the broker that comes with Muster; replicas are directories of segment files
# - watch: the broker itself uses `api.socket`, as described in Sources/Sidecar/Sidecar.docc/BrokerContract.md
# - exec: a program reports the broker's replicas and carries out steps; it runs every `interval`, with JSON as input and output
# - adapter: your adapter for a broker that does not know Muster, as described in Sources/Sidecar/Sidecar.docc/Adapters.md
# - none: this node has no broker (the default, unless directory.root is set)
driver:
  kind: directory
  directory:
    root: replicas                  # shared by all members: on one host, or on a file system that all of them mount; with NFS,
                                    # without the options nolock, local_lock and nocto
    segment_bytes: 1MiB             # the size of a segment file
    partition_bytes: 256KiB         # the size of a new partition
    copy_rate: 64MiB/s              # how much this node copies per second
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
#   output_limit: 1MiB              # the most that it may print
#   expire_after: 30s               # how long the output of the last successful run is valid
# adapter:
#   command: [/usr/bin/python3, /etc/muster/adapter.py]     # started once; each request and each answer is a line
#   environment: [PATH]
#   environment_file: adapter.env   # more variables, a line NAME=value each, without quotes; they override the agent's
#   interval: 2s                    # how often it is asked for the broker's state
#   look_timeout: 10s               # it is killed if it takes longer to report that state …
#   change_timeout: 30s             # … or to start a change
#   output_limit: 16MiB             # the longest line that it may print
#   expire_after: 30s               # how long the last reported state is valid

log:
  level: info                       # the lowest level that is logged: trace, debug, info, notice, warning or error
  format: text                      # or json: one object per line, with `event` for programs
  recording: 8MiB                   # memory for recording what the agent received last, for `muster debug bundle`; 0B: no recording
