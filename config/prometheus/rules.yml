# Page on critical alerts; warnings can wait for working hours. The runbook is config/manual/monitoring.md.
#
# Partition and plan metrics are read from the coordinator, because an isolated agent's view differs.
groups:
  - name: muster
    rules:
      - alert: MusterAgentDown
        # The Prometheus operator names the job of a PodMonitor NAMESPACE/NAME.
        expr: up{job=~"(.+/)?muster"} == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Muster agent {{ $labels.member }} in {{ $labels.cluster }} is down or cannot be scraped"
          runbook: "config/manual/monitoring.md#musteragentdown"

      - alert: MusterAllAgentsDown
        # Every running agent exports muster_coordinator. Without any agent, service discovery may have no targets at all.
        expr: |
          count by (cluster) (up{job=~"(.+/)?muster"}) unless on (cluster) muster_coordinator
            or absent(up{job=~"(.+/)?muster"})
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "No Muster agent{{ with $labels.cluster }} of {{ . }}{{ end }} can be scraped, so failures are neither reported nor repaired"
          runbook: "config/manual/monitoring.md#musterallagentsdown"

      - alert: MusterAgentMissing
        # The agent may no longer be a target, because its Pod is gone or the member list has dropped it.
        expr: max by (cluster) (muster_holds{rule="agent-missing"}) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "A broker in {{ $labels.cluster }} is running without its Muster agent: see 'muster status'"
          runbook: "config/manual/monitoring.md#musteragentmissing"

      - alert: MusterAgentNotReady
        expr: muster_ready == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Muster agent {{ $labels.member }} in {{ $labels.cluster }} is running but not ready"
          runbook: "config/manual/monitoring.md#musteragentnotready"

      - alert: MusterAgentStarved
        expr: histogram_quantile(0.99, sum by (cluster, member, le) (rate(muster_loop_lag_seconds_bucket[5m]))) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Timers of Muster agent {{ $labels.member }} in {{ $labels.cluster }} fire {{ $value | humanizeDuration }} late"
          runbook: "config/manual/monitoring.md#musteragentstarved"

      - alert: MusterMemberDead
        expr: max by (cluster) (muster_members{state="dead"}) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Dead members in {{ $labels.cluster }}: {{ $value }}"
          runbook: "config/manual/monitoring.md#mustermemberdead"

      - alert: MusterMemberFlapping
        expr: max by (cluster) (increase(muster_member_flaps_total[1h])) > 3
        labels: {severity: warning}
        annotations:
          summary: "Members of {{ $labels.cluster }} are flapping: declared dead and back {{ $value | humanize }} times in an hour"
          runbook: "config/manual/monitoring.md#mustermemberflapping"

      - alert: MusterPartitionsTakeNoWrites
        expr: muster_unavailable_partitions > 0 and on (instance) muster_coordinator == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Partitions in {{ $labels.cluster }} that are offline, under min ISR or without quorum: {{ $value }}"
          runbook: "config/manual/monitoring.md#musterpartitionstakenowrites"

      - alert: MusterPartitionsUnderReplicated
        expr: muster_under_replicated_partitions > 0 and on (instance) muster_coordinator == 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "Under-replicated partitions in {{ $labels.cluster }}: {{ $value }}"
          runbook: "config/manual/monitoring.md#musterpartitionsunderreplicated"

      - alert: MusterDiskInDanger
        expr: max by (cluster, rule) (muster_warnings{rule=~"disk-nearly-full|disk-failed"}) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "A disk in {{ $labels.cluster }} is nearly full or has failed ({{ $labels.rule }}): see 'muster status'"
          runbook: "config/manual/monitoring.md#musterdiskindanger"

      # Agents of 0.8.0 also report "off" while plans are paused.
      - alert: MusterNobodyCoordinates
        expr: |
          sum by (cluster) (muster_coordinator) == 0
            unless on (cluster) max by (cluster) (
              muster_balancer_state{state="off"} unless on (instance) muster_balancer_state{state="paused"} == 1) == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }} has no Muster coordinator, so lost replicas are not being replaced"
          runbook: "config/manual/monitoring.md#musternobodycoordinates"

      - alert: MusterPlansStalled
        expr: muster_balancer_state{state="stalled"} == 1 and on (instance) muster_coordinator == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "All reassignments in {{ $labels.cluster }} are blocked: see 'muster plan show'"
          runbook: "config/manual/monitoring.md#musterplansstalled"

      - alert: MusterPlansPaused
        expr: max by (cluster) (muster_balancer_state{state="paused"}) > 0
        for: 12h
        labels: {severity: warning}
        annotations:
          summary: "Repairs and rebalancing in {{ $labels.cluster }} have been paused for 12 hours"
          runbook: "config/manual/monitoring.md#musterplanspaused"

      - alert: MusterMovesFail
        expr: sum by (cluster) (increase(muster_moves_total{result=~"failed|stalled"}[1h])) > 3
        labels: {severity: warning}
        annotations:
          summary: "Failed reassignments in {{ $labels.cluster }} in the last hour: {{ $value | humanize }}"
          runbook: "config/manual/monitoring.md#mustermovesfail"

      # The agent decides when it is time, because that depends on the certificate's lifetime.
      - alert: MusterCertificateExpiring
        expr: |
          min by (cluster, member) (muster_certificate_expiry_timestamp_seconds - time())
            and on (cluster, member) muster_warnings{rule="certificate-expiry"} > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The certificate of Muster agent {{ $labels.member }} in {{ $labels.cluster }} expires in {{ $value | humanizeDuration }}"
          runbook: "config/manual/monitoring.md#mustercertificateexpiring"

      - alert: MusterWarning
        expr: max by (cluster, member, rule) (muster_warnings{rule!~"shutdown-scheduled|certificate-expiry|disk-nearly-full|disk-failed"}) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Muster agent {{ $labels.member }} in {{ $labels.cluster }} reports the warning {{ $labels.rule }}"
          runbook: "config/manual/monitoring.md#musterwarning"
