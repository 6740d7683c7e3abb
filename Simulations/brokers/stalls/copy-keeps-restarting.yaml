# The receiver of a copy loses its disk every few seconds, so the copy never gets further.
#
# Why this exists: its position rises all the time, and nothing else would tell an operator that the drain cannot end.
format: 1
name: copy-keeps-restarting
about: A copy that starts again and again is reported as making no progress.
seeds: {count: 3, first: 1}
run: {warmup: 20s, until: 130s}
nodes: {count: 4, config: {act: on-events, stall_after: 160s}}
voters: [n1, n2, n3]
topics: |
  orders/0 400MB n1 n2 n3
brokers: {like: nats, bandwidth: 10MB/s}
timeline:
  - {at: 21s, direct: {drain: n3}}
  - {at: 40s, broker-restart: {n4: lose}}
  - {at: 50s, broker-restart: {n4: lose}}
  - {at: 60s, broker-restart: {n4: lose}}
  - {at: 70s, broker-restart: {n4: lose}}
  - {at: 80s, broker-restart: {n4: lose}}
  - {at: 90s, broker-restart: {n4: lose}}
  - {at: 100s, broker-restart: {n4: lose}}
  - {at: 110s, broker-restart: {n4: lose}}
  - {at: 120s, broker-restart: {n4: lose}}
expect:
  eventually:
    - {says: orders/0 makes no progress, within: 5s, after: 115s}
