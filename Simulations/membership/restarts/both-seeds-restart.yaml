# Both seeds are down for a minute, and restart together. One of them has lost its state, and knows nobody.
#
# Why this exists: that one's list is complete as far as it knows. So the other seed has to check its former members itself.
format: 1
name: both-seeds-restart
about: After a restart, a list stays stale until every former member has been checked.
seeds: {count: 5, first: 1}
run: {warmup: 10s, until: 120s}
nodes: {count: 8, join: {via: [n1, n2]}}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 20s, crash: [n1, n2]}
  - {at: 80s, restart: n1}
  - {at: 80s, restart: {n2: lose}}
expect:
  always: [current-lists-complete, members-kept]
  eventually:
    - {views: agree, within: 20s, after: 80s}
