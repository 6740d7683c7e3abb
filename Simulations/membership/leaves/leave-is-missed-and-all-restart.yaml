# One member is down while another leaves. The others restart before it returns.
#
# Why this exists: it finds the leaver silent, and no running member lists that one any more.
format: 1
name: leave-is-missed-and-all-restart
about: A member that has left is not listed as dead.
seeds: {count: 5, first: 1}
run: {warmup: 10s, until: 120s}
nodes: {count: 4}
voters: [n1, n2, n3]
topics: |
  orders/0 1MB n1 n2 n3
timeline:
  - {at: 20s, for: 40s, crash: n3}
  - {at: 30s, leave: n4}
  - {at: 45s, for: 3s, crash: [n1, n2]}
expect:
  eventually:
    - {says: it is healthy, within: 10s, after: 90s}
