# `promtool test rules rules.test.yml`: each alert fires when it should, and a healthy cluster fires none.
rule_files: [rules.yml]
evaluation_interval: 1m

tests:
  - name: A healthy cluster, with a plan under way
    interval: 1m
    input_series:
      - {series: 'up{job="muster", cluster="c", member="n1", instance="a"}', values: 1x900}
      - {series: 'muster_ready{cluster="c", member="n1", instance="a"}', values: 1x900}
      - {series: 'muster_members{cluster="c", member="n1", instance="a", state="dead"}', values: 0x900}
      - {series: 'muster_coordinator{cluster="c", member="n1", instance="a"}', values: 1x900}
      - {series: 'muster_coordinator{cluster="c", member="n2", instance="b"}', values: 0x900}
      - {series: 'muster_balancer_state{cluster="c", member="n1", instance="a", state="stalled"}', values: 0x900}
      - {series: 'muster_balancer_state{cluster="c", member="n1", instance="a", state="off"}', values: 0x900}
      - {series: 'muster_unavailable_partitions{cluster="c", member="n1", instance="a"}', values: 0x900}
      # An agent that is cut off fires no alert.
      - {series: 'muster_unavailable_partitions{cluster="c", member="n2", instance="b"}', values: 24x900}
      - {series: 'muster_under_replicated_partitions{cluster="c", member="n1", instance="a"}', values: 0x10 5x20 0x870}
      - {series: 'muster_moves_total{cluster="c", member="n1", instance="a", result="done"}', values: 0+1x900}
      - {series: 'muster_moves_total{cluster="c", member="n1", instance="a", result="failed"}', values: 0x900}
      - {series: 'muster_member_flaps_total{cluster="c", member="n1", instance="a"}', values: 0x900}
      - {series: 'muster_holds{cluster="c", member="n1", instance="a", rule="recover-delay"}', values: 1x900}
      - {series: 'muster_loop_lag_seconds_bucket{cluster="c", member="n1", instance="a", le="0.001"}', values: 0+60x900}
      - {series: 'muster_loop_lag_seconds_bucket{cluster="c", member="n1", instance="a", le="+Inf"}', values: 0+60x900}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertstate="firing"}) or vector(0)', eval_time: 25m, exp_samples: [{labels: '{}', value: 0}]}
      - {expr: 'count(ALERTS) or vector(0)', eval_time: 14h, exp_samples: [{labels: '{}', value: 0}]}

  - name: An agent that a PodMonitor has found
    interval: 1m
    input_series:
      - {series: 'up{job="queues/muster", cluster="c", member="n1", instance="a"}', values: 0x10}
      - {series: 'up{job="queues/broker", cluster="c", member="n1", instance="b"}', values: 0x10}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="MusterAgentDown", alertstate="firing"})', eval_time: 5m, exp_samples: [{labels: '{}', value: 1}]}

  - name: One cluster loses all its agents, and another has only supervisors that stand in for them
    interval: 1m
    input_series:
      - {series: 'up{job="muster", cluster="c", member="n1", instance="a"}', values: 1x4 0x20}
      - {series: 'up{job="muster", cluster="c", member="n2", instance="b"}', values: 1x9 0x15}
      - {series: 'muster_coordinator{cluster="c", member="n2", instance="b"}', values: 1x9 stale}
      - {series: 'up{job="muster", cluster="d", member="m1", instance="d"}', values: 1x25}
      - {series: 'muster_coordinator{cluster="d", member="m1", instance="d"}', values: 1x14 stale}
    alert_rule_test:
      - {eval_time: 9m, alertname: MusterAllAgentsDown, exp_alerts: []}
      - eval_time: 13m
        alertname: MusterAllAgentsDown
        exp_alerts:
          - exp_labels: {severity: critical, cluster: c}
            exp_annotations:
              summary: No Muster agent of c can be scraped, so failures are neither reported nor repaired
              runbook: "config/manual/monitoring.md#musterallagentsdown"
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="MusterAllAgentsDown", alertstate="firing"})', eval_time: 18m, exp_samples: [{labels: '{}', value: 2}]}

  - name: Service discovery finds no agent
    interval: 1m
    input_series:
      - {series: 'up{job="broker", instance="b"}', values: 1x10}
    alert_rule_test:
      - eval_time: 3m
        alertname: MusterAllAgentsDown
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: No Muster agent can be scraped, so failures are neither reported nor repaired
              runbook: "config/manual/monitoring.md#musterallagentsdown"

  - name: A broker runs without its agent
    interval: 1m
    input_series:
      - {series: 'muster_holds{cluster="c", member="n1", instance="a", rule="agent-missing"}', values: 1x20}
    alert_rule_test:
      - {eval_time: 9m, alertname: MusterAgentMissing, exp_alerts: []}
      - eval_time: 11m
        alertname: MusterAgentMissing
        exp_alerts:
          - exp_labels: {severity: warning, cluster: c}
            exp_annotations:
              summary: "A broker in c is running without its Muster agent: see 'muster status'"
              runbook: "config/manual/monitoring.md#musteragentmissing"

  - name: Agents
    interval: 1m
    input_series:
      - {series: 'up{job="muster", cluster="c", member="n1", instance="a"}', values: 1x10 0x30}
      - {series: 'muster_ready{cluster="c", member="n2", instance="b"}', values: 1x10 0x30}
      - {series: 'muster_warnings{cluster="c", member="n2", instance="b", rule="unknown-key"}', values: 2x40}
      - {series: 'muster_loop_lag_seconds_bucket{cluster="c", member="n3", instance="d", le="0.1"}', values: 0x40}
      - {series: 'muster_loop_lag_seconds_bucket{cluster="c", member="n3", instance="d", le="1"}', values: 0+60x40}
      - {series: 'muster_loop_lag_seconds_bucket{cluster="c", member="n3", instance="d", le="+Inf"}', values: 0+60x40}
    alert_rule_test:
      - {eval_time: 12m, alertname: MusterAgentDown, exp_alerts: []}
      - eval_time: 14m
        alertname: MusterAgentDown
        exp_alerts:
          - exp_labels: {severity: warning, job: muster, cluster: c, member: n1, instance: a}
            exp_annotations:
              summary: Muster agent n1 in c is down or cannot be scraped
              runbook: "config/manual/monitoring.md#musteragentdown"
      - eval_time: 20m
        alertname: MusterAgentNotReady
        exp_alerts:
          - exp_labels: {severity: warning, cluster: c, member: n2, instance: b}
            exp_annotations:
              summary: Muster agent n2 in c is running but not ready
              runbook: "config/manual/monitoring.md#musteragentnotready"
      - eval_time: 20m
        alertname: MusterAgentStarved
        exp_alerts:
          - exp_labels: {severity: warning, cluster: c, member: n3}
            exp_annotations:
              summary: "Timers of Muster agent n3 in c fire 991ms late"
              runbook: "config/manual/monitoring.md#musteragentstarved"
      - eval_time: 20m
        alertname: MusterWarning
        exp_alerts:
          - exp_labels: {severity: warning, cluster: c, member: n2, rule: unknown-key}
            exp_annotations:
              summary: Muster agent n2 in c reports the warning unknown-key
              runbook: "config/manual/monitoring.md#musterwarning"

  - name: Disks
    interval: 1m
    input_series:
      - {series: 'muster_warnings{cluster="c", member="n1", instance="a", rule="disk-nearly-full"}', values: 1x40}
      - {series: 'muster_warnings{cluster="c", member="n2", instance="b", rule="disk-nearly-full"}', values: 1x40}
    alert_rule_test:
      - {eval_time: 20m, alertname: MusterWarning, exp_alerts: []}
      - eval_time: 3m
        alertname: MusterDiskInDanger
        exp_alerts:
          - exp_labels: {severity: critical, cluster: c, rule: disk-nearly-full}
            exp_annotations:
              summary: "A disk in c is nearly full or has failed (disk-nearly-full): see 'muster status'"
              runbook: "config/manual/monitoring.md#musterdiskindanger"

  - name: Certificates
    interval: 1m
    input_series:
      - {series: 'muster_certificate_expiry_timestamp_seconds{cluster="c", member="n1", instance="a"}', values: 8400x40}
      - {series: 'muster_certificate_expiry_timestamp_seconds{cluster="c", member="n2", instance="b"}', values: 8400x40}
      - {series: 'muster_warnings{cluster="c", member="n1", instance="a", rule="certificate-expiry"}', values: 1x40}
    alert_rule_test:
      - {eval_time: 20m, alertname: MusterWarning, exp_alerts: []}
      - eval_time: 20m
        alertname: MusterCertificateExpiring
        exp_alerts:
          - exp_labels: {severity: warning, cluster: c, member: n1}
            exp_annotations:
              summary: The certificate of Muster agent n1 in c expires in 2h 0m 0s
              runbook: "config/manual/monitoring.md#mustercertificateexpiring"

  - name: Members
    interval: 1m
    input_series:
      - {series: 'muster_members{cluster="c", member="n1", instance="a", state="dead"}', values: 0x10 1x100}
      - {series: 'muster_members{cluster="c", member="n2", instance="b", state="dead"}', values: 0x10 1x100}
      - {series: 'muster_member_flaps_total{cluster="c", member="n1", instance="a"}', values: 0x10 0+1x100}
    alert_rule_test:
      - {eval_time: 10m, alertname: MusterMemberDead, exp_alerts: []}
      - eval_time: 13m
        alertname: MusterMemberDead
        exp_alerts:
          - exp_labels: {severity: warning, cluster: c}
            exp_annotations:
              summary: "Dead members in c: 1"
              runbook: "config/manual/monitoring.md#mustermemberdead"
      - eval_time: 100m
        alertname: MusterMemberFlapping
        exp_alerts:
          - exp_labels: {severity: warning, cluster: c}
            exp_annotations:
              summary: "Members of c are flapping: declared dead and back 60 times in an hour"
              runbook: "config/manual/monitoring.md#mustermemberflapping"

  - name: Partitions and plans
    interval: 1m
    input_series:
      - {series: 'muster_coordinator{cluster="c", member="n1", instance="a"}', values: 1x900}
      - {series: 'muster_unavailable_partitions{cluster="c", member="n1", instance="a"}', values: 3x900}
      - {series: 'muster_under_replicated_partitions{cluster="c", member="n1", instance="a"}', values: 7x900}
      - {series: 'muster_balancer_state{cluster="c", member="n1", instance="a", state="stalled"}', values: 1x900}
      - {series: 'muster_holds{cluster="c", member="n1", instance="a", rule="paused"}', values: 1x900}
      - {series: 'muster_moves_total{cluster="c", member="n1", instance="a", result="failed"}', values: 0+1x900}
      - {series: 'muster_moves_total{cluster="c", member="n1", instance="a", result="done"}', values: 0+9x900}
    alert_rule_test:
      - eval_time: 3m
        alertname: MusterPartitionsTakeNoWrites
        exp_alerts:
          - exp_labels: {severity: critical, cluster: c, member: n1, instance: a}
            exp_annotations:
              summary: "Partitions in c that are offline, under min ISR or without quorum: 3"
              runbook: "config/manual/monitoring.md#musterpartitionstakenowrites"
      - {eval_time: 29m, alertname: MusterPartitionsUnderReplicated, exp_alerts: []}
      - eval_time: 31m
        alertname: MusterPartitionsUnderReplicated
        exp_alerts:
          - exp_labels: {severity: warning, cluster: c, member: n1, instance: a}
            exp_annotations:
              summary: "Under-replicated partitions in c: 7"
              runbook: "config/manual/monitoring.md#musterpartitionsunderreplicated"
      - eval_time: 11m
        alertname: MusterPlansStalled
        exp_alerts:
          - exp_labels: {severity: warning, cluster: c, member: n1, instance: a, state: stalled}
            exp_annotations:
              summary: "All reassignments in c are blocked: see 'muster plan show'"
              runbook: "config/manual/monitoring.md#musterplansstalled"
      - eval_time: 13h
        alertname: MusterPlansPaused
        exp_alerts:
          - exp_labels: {severity: warning, cluster: c}
            exp_annotations:
              summary: Repairs and rebalancing in c have been paused for 12 hours
              runbook: "config/manual/monitoring.md#musterplanspaused"
      - eval_time: 2h
        alertname: MusterMovesFail
        exp_alerts:
          - exp_labels: {severity: warning, cluster: c}
            exp_annotations:
              summary: "Failed reassignments in c in the last hour: 60"
              runbook: "config/manual/monitoring.md#mustermovesfail"

  - name: A plan was rolled back, and then no member coordinates
    interval: 1m
    input_series:
      - {series: 'muster_coordinator{cluster="c", member="n1", instance="a"}', values: 1x800 0x100}
      - {series: 'muster_balancer_state{cluster="c", member="n1", instance="a", state="paused"}', values: 1x900}
      - {series: 'muster_balancer_state{cluster="c", member="n1", instance="a", state="off"}', values: 1x900}
      - {series: 'muster_balancer_state{cluster="c", member="n1", instance="a", state="stalled"}', values: 0x900}
    alert_rule_test:
      - {eval_time: 13h, alertname: MusterPlansStalled, exp_alerts: []}
      - {eval_time: 13h, alertname: MusterNobodyCoordinates, exp_alerts: []}
      - eval_time: 13h
        alertname: MusterPlansPaused
        exp_alerts:
          - exp_labels: {severity: warning, cluster: c}
            exp_annotations:
              summary: Repairs and rebalancing in c have been paused for 12 hours
              runbook: "config/manual/monitoring.md#musterplanspaused"
      - eval_time: 14h
        alertname: MusterNobodyCoordinates
        exp_alerts:
          - exp_labels: {severity: critical, cluster: c}
            exp_annotations:
              summary: "c has no Muster coordinator, so lost replicas are not being replaced"
              runbook: "config/manual/monitoring.md#musternobodycoordinates"

  - name: One cluster has lost its coordinator, and another is configured without one
    interval: 1m
    input_series:
      - {series: 'muster_coordinator{cluster="c", member="n1", instance="a"}', values: 1x10 0x20}
      - {series: 'muster_coordinator{cluster="c", member="n2", instance="b"}', values: 0x30}
      - {series: 'muster_balancer_state{cluster="c", member="n1", instance="a", state="off"}', values: 0x30}
      - {series: 'muster_coordinator{cluster="members-only", member="m1", instance="d"}', values: 0x30}
      - {series: 'muster_balancer_state{cluster="members-only", member="m1", instance="d", state="off"}', values: 1x30}
    alert_rule_test:
      - {eval_time: 12m, alertname: MusterNobodyCoordinates, exp_alerts: []}
      - eval_time: 15m
        alertname: MusterNobodyCoordinates
        exp_alerts:
          - exp_labels: {severity: critical, cluster: c}
            exp_annotations:
              summary: "c has no Muster coordinator, so lost replicas are not being replaced"
              runbook: "config/manual/monitoring.md#musternobodycoordinates"
