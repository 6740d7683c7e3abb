# The key is rotated while the cluster runs: every member accepts the new key, then seals with it, then retires the old one,
# one member after the other and at 5 % loss. Afterwards an attacker uses the old key.
#
# Why this exists: a rotation affects every packet of the cluster, and a keyring that is one step behind its neighbour's
# must not make a member look dead. Consul's keyring had a series of such problems (#719, #1299, #3823, #7231), and keys
# that operators are afraid to rotate are kept for years. A retired key must not open anything any more, or retiring it
# would be useless.
format: 1
name: key-rotation
about: A rotation member by member at 5 % loss changes no view, and the old key opens nothing afterwards.
seeds: {count: 20, first: 1}
run: {sealed: true, warmup: 15s, until: 120s}
nodes: {count: 16}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}, loss: 5%}
timeline:
  - {at: 20s, rotate-key: {nodes: all, accept: k2, every: 1s}}
  - {at: 40s, rotate-key: {nodes: all, promote: k2, every: 1s}}
  - {at: 60s, rotate-key: {nodes: all, retire: k1, every: 1s}}
  # A new machine gets the keyring that the operator hands out at that time.
  - {at: 80s, join: 1}
  - {at: 100s, inject: {into: all, from: n3, key: k1, claim: {member: n5, is: dead, incarnation: +1}}}
expect:
  always: [no-resurrection, only-owner-raises-incarnation, self-never-accused, events-match-views, datagrams-conserved]
  never:
    - {member: all, is: dead}
  eventually:
    - {members: 16, at: all, within: 1s, after: 20s}
    - {members: 17, at: all, within: 5s, after: 80s}
  counts:
    - {member: all, removed: "== 0", at: all}
  sometimes: [loss]
  measure:
    false_deaths: "== 0"
    # The forged packets at all members except n3. No packet of an honest member is dropped at any step.
    dropped_unknown_key: "== 16"
    dropped_auth: "== 0"
    dropped_replay: "== 0"
    # Every machine took every step.
    missed_rotations: "== 0"
