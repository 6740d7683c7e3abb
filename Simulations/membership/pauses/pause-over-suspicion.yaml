# Four members pause for two seconds and are suspected. Four others have these suspicions when they pause themselves, for
# twenty seconds. They lose all but four datagrams that they are sent meanwhile, including refutations.
#
# Why this exists: when the second four wake up, the timers of these suspicions are long overdue. Members read their inbox
# before their timers fire, but the buffer was full, so the refutations are not there. A member that then declares the
# suspects dead loses members that refuted long ago (Cassandra, kubelets after a suspended machine). So after a pause a
# member waits until it has had time to learn what it missed.
format: 1
name: pause-over-suspicion
about: Suspicions that expire during a pause, and whose refutations were lost, cause no deaths.
seeds: {count: 20, first: 1}
run: {warmup: 20s, until: 110s}
nodes: {count: 24, inbox: 4}
links:
  default: {latency: {uniform: {min: 1ms, max: 10ms}}}
timeline:
  - {at: 30s, for: 2200ms, pause: "n[1-4]"}
  - {at: 32100ms, for: 20s, pause: "n[5-8]"}
expect:
  always:
    - incarnation-monotonic
    - no-resurrection
    - only-owner-raises-incarnation
    - self-never-accused
    - timers-current
    - events-match-views
  never:
    - {member: "n[1-4]", is: dead}
    - {member: all, is: dead, at: "n[5-8]"}
  eventually:
    - {views: agree, within: 12s, after: quiet}
    - {local_health: ">= 1", at: "n[5-8]", within: 2s, after: quiet}
    - {local_health: "== 0", at: all, within: 46s, after: quiet}
  sometimes: [suspicion, refutation]
