# The only follower of a custom broker's partition crashes beside its running agent.
#
# Why this exists: the leader's empty inSync counted as "cannot tell", so health passed until the follower's report expired.
format: 1
name: only-follower-crashes
about: Health fails as soon as a leader lists no follower.
seeds: [1]
run: {warmup: 30s, until: 50s}
nodes: {count: 2}
voters: [n1]
topics:
  - {name: orders, partitions: 2, replicas: 2, size: 1MB}
timeline:
  - {at: 30s, broker-crash: n2}
expect:
  measure: {unhealthy: "> 0"}
