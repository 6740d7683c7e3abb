# A broker that leads groups reports that it has carried out every step, and carries out none.
#
# Why this exists: an acknowledgement is not a fact. A coordinator that counts acknowledgements believes that the recovery
# is finished, and has the old replica deleted. What counts is what the groups commit, and the followers of the lying leader
# have never heard of the change. So nothing is deleted because of its reports, and once it tells the truth, the steps are
# carried out.
format: 1
name: lying-leader
about: Steps that a leader only claims to have committed do no harm, and are carried out when it stops lying.
seeds: {count: 5, first: 1}
run: {warmup: 40s, until: 300s}
nodes:
  count: 9
  racks: 3
  config: {recover_after: 10s, stabilize: 2s, renew: 1s, stall_after: 20s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 20MB}
brokers: {bandwidth: 50MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 78s, for: 92s, broker-lie: {nodes: n4, how: commits}}
  - {at: 80s, crash: n5}
expect:
  always:
    - moves-near-optimum
    - quorum-kept
    - replacement-first
    - one-change-per-partition
    - compared-and-set
    - acknowledged-data-kept
  eventually:
    - {partitions: replicated, within: 10s, after: 60s}
    - {partitions: replicated, within: 100s, after: 190s}
    - {partitions: known, at: healthy, within: 100s, after: 190s}
