# A key is stolen. While it is in the keyrings, the thief can join like any other node. Once it is retired, the thief can
# neither send packets in the name of a member nor join as a new one, however often it tries.
#
# Why this exists: keys leak (into git, into core dumps, onto a laptop), and the only remedy is to rotate them. If any
# single member still opened packets with the old key, the cluster would still be open to the thief.
format: 1
name: stolen-key
about: A retired key lets no process join, and nothing sealed with it is believed.
seeds: {count: 20, first: 1}
run: {sealed: true, warmup: 15s, until: 180s}
nodes: {count: 8}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  # This key was never in any keyring.
  - {at: 20s, inject: {into: all, from: n2, key: k9, claim: {member: n6, is: dead, incarnation: +1}}}
  - {at: 20s, stranger: {key: k9}}
  - {at: 30s, rotate-key: {nodes: all, accept: k2, every: 500ms}}
  - {at: 40s, rotate-key: {nodes: all, promote: k2, every: 500ms}}
  - {at: 50s, rotate-key: {nodes: all, retire: k1, every: 500ms}}
  - {at: 60s, inject: {into: all, from: n2, key: k1, claim: {member: n6, is: dead, incarnation: +1}}}
  - {at: 61s, inject: {into: all, from: n2, key: k1, bytes: random(200)}}
  - {at: 62s, stranger: {key: k1}}
expect:
  always: [no-resurrection, only-owner-raises-incarnation, self-never-accused, events-match-views, datagrams-conserved]
  never:
    - {member: "n[1-8]", is: suspect, at: "n[1-8]"}
    - {member: "n[9-10]", is: alive, at: "n[1-8]"}
    - {member: "n[1-8]", is: alive, at: "n[9-10]"}
  eventually:
    - {members: 8, at: "n[1-8]", within: 1s, after: 170s}
    - {members: 1, at: "n[9-10]", within: 1s, after: 170s}
  counts:
    - {member: all, joined: "== 0", at: "n[1-8]"}
  measure:
    healthy_false_suspicions: "== 0"
    dropped_unknown_key: ">= 30"
    dropped_auth: "== 0"
    dropped_replay: "== 0"
