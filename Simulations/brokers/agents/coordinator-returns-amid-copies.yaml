# The coordinator crashes while streams are being created, and returns.
#
# Why this exists: a replica whose leader was slow for a moment seemed to have missed its own poll, so each diagnosis changed it.
format: 1
name: coordinator-returns-amid-copies
about: A diagnosis stays current when a crashed coordinator returns.
seeds: [523495050]
nodes:
  count: 6
  config:
    recover_after: 60s
    stall_after: 40s
    flap_window: 60s
    flap_quiet: 30s
    scale: 4000
    act: always
    balance: counts
voters: [n1, n2, n3]
topics:
- {name: orders, partitions: 2, replicas: 5, size: 400MB}
- {name: logs, partitions: 5, replicas: 3, size: 10MB}
brokers: {like: nats, cancels: true, disk: 100GB, queueing: 8s}
links: {default: {latency: {uniform: {min: 1ms, max: 10ms}}}}
timeline:
- {at: 19121ms, for: 21s, crash: coordinator}
run: {until: 56s}
expect: {always: [diagnoses-current]}
