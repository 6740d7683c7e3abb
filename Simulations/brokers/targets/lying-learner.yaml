# The node that should copy a lost replica reports that it copies, and then that it is complete. It has no data.
#
# Why this exists: a broker may have a bug in its progress report, or a disk that accepts writes and drops them. A
# coordinator that believes it gives it a vote, takes the vote of a replica with the data, and the next crash loses the
# data. But the leader knows how far its follower really is, and refuses. The coordinator gives up the move if there is no
# progress for too long. When the broker tells the truth again, the recovery is completed.
format: 1
name: lying-learner
about: A node that only claims to have copied gets no vote, and the partition gets its replica in the end.
seeds: {count: 5, first: 1}
run: {warmup: 40s, until: 300s}
nodes:
  count: 9
  racks: 3
  config: {recover_after: 10s, stabilize: 2s, renew: 1s, stall_after: 20s}
voters: [n1, n2, n3]
topics:
  - {name: orders, partitions: 12, replicas: 3, size: 100MB}
brokers: {bandwidth: 50MB/s}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 80s, crash: n5}
  - {at: 80s, when: {after: add-learner}, for: 90s, broker-lie: {nodes: target, how: progress}}
expect:
  always:
    - moves-near-optimum
    - quorum-kept
    - replacement-first
    - one-change-per-partition
    - acknowledged-data-kept
    - everything-explained
  eventually:
    - {partitions: replicated, within: 10s, after: 70s}
    - {partitions: replicated, within: 100s, after: 190s}
    - {partitions: known, at: healthy, within: 100s, after: 190s}
