# Alert rules. Each has a section of its name in docs/runbooks.md. Tests see to that, and that each fires on metrics of a
# real system when something is wrong.
- alert: MultiraftGroupsUnavailable
  expr: |-
    max by (kind) (
      multiraft_operator_resources{kind="RaftGroup", state="unavailable"}
        - ignoring (kind, state) group_left () multiraft_operator_groups_not_created
      or multiraft_operator_resources{kind="RaftGroup", state="unavailable"}) > 0
  for: 5m
  labels: {severity: critical}
  annotations:
    summary: '{{ $value }} Raft groups take no writes: they have no leader or no majority.'
- alert: MultiraftGroupsNotCreated
  expr: max(multiraft_operator_groups_not_created) > 0
  for: 30m
  labels: {severity: warning}
  annotations:
    summary: '{{ $value }} RaftGroups wait for their group to be created.'
- alert: MultiraftGroupsDegraded
  expr: max by (kind) (multiraft_operator_resources{kind="RaftGroup", state="degraded"}) > 0
  for: 30m
  labels: {severity: warning}
  annotations:
    summary: '{{ $value }} Raft groups serve, but members are missing: one more failure may stop them.'
- alert: MultiraftGroupsFull
  expr: max by (space) (multiraft_operator_groups_short_of_space{space="full"}) > 0
  for: 1m
  labels: {severity: critical}
  annotations:
    summary: '{{ $value }} Raft groups have reached their quota and refuse writes.'
- alert: MultiraftGroupsFillUp
  expr: max by (space) (multiraft_operator_groups_short_of_space{space="low"}) > 0
  for: 10m
  labels: {severity: warning}
  annotations:
    summary: '{{ $value }} Raft groups have used 80 % of their quota; at 100 % they refuse writes.'
- alert: MultiraftClustersNotReady
  expr: sum by (kind) (max by (kind, state) (multiraft_operator_resources{kind="RaftCluster", state!="ready"})) > 0
  for: 15m
  labels: {severity: warning}
  annotations:
    summary: '{{ $value }} Raft clusters have nodes that are not ready.'
- alert: MultiraftNoSpareNode
  expr: max by (reason) (multiraft_operator_health{reason="NoSpareNode"}) > 0
  for: 10m
  labels: {severity: warning}
  annotations:
    summary: '{{ $value }} Raft groups have lost a member, and no node can take its place.'
- alert: MultiraftMemberChangeIsSlow
  expr: max(multiraft_operator_member_change_seconds) > 3600
  for: 5m
  labels: {severity: warning}
  annotations:
    summary: A Raft group has been changing its members for {{ $value | humanizeDuration }}; a new member may not catch up.
- alert: MultiraftGroupsOrphaned
  expr: max by (reason) (multiraft_operator_health{reason=~"OrphanedGroups|FormerGroupKept"}) > 0
  for: 10m
  labels: {severity: warning}
  annotations:
    summary: Nodes keep the data of groups without a RaftGroup, until somebody adopts or deletes it ({{ $labels.reason }}).
- alert: MultiraftBackupsFail
  expr: max by (reason) (multiraft_operator_health{kind="RaftBackup", reason!="NoProblems"}) > 0
  for: 1h
  labels: {severity: warning}
  annotations:
    summary: '{{ $value }} RaftBackups have failed to take or delete backups for an hour ({{ $labels.reason }}).'
- alert: MultiraftBackupsLate
  expr: max(multiraft_operator_backup_delay_seconds) > 3600
  for: 15m
  labels: {severity: warning}
  annotations:
    summary: A backup has been due for {{ $value | humanizeDuration }}; the operator does not keep up with the schedules.
- alert: MultiraftOperatorAbsent
  expr: absent(multiraft_operator_resources)
  for: 10m
  labels: {severity: warning}
  annotations:
    summary: The operator does not report. Raft groups keep serving, but lost members are not replaced.
- alert: MultiraftReconciliationsFail
  expr: sum by (controller) (rate(multiraft_operator_reconciliations_seconds_count{outcome="failure"}[10m])) > 0
  for: 30m
  labels: {severity: warning}
  annotations:
    summary: The operator has failed to reconcile a {{ $labels.controller }} for half an hour.
- alert: MultiraftResourcesBlocked
  expr: max by (kind) (multiraft_operator_blocked) > 0
  for: 30m
  labels: {severity: warning}
  annotations:
    summary: 'The operator cannot write or use an object of {{ $value }} {{ $labels.kind }}s: changes and renewals of certificates wait.'
- alert: MultiraftCertificateNotRenewed
  expr: min by (namespace, pod) (multiraft_tls_certificate_expiry_seconds) - time() < 14 * 86400
  for: 1h
  labels: {severity: warning}
  annotations:
    summary: '{{ $labels.namespace }}/{{ $labels.pod }} uses a certificate that expires in {{ $value | humanizeDuration }}; then no other node talks to it.'
- alert: MultiraftDiskFillsUp
  expr: |-
    min by (namespace, pod) (clamp_min(disk_free_bytes{path="/var/lib/multiraft"} - 256 * 2^20, 0)
      / disk_total_bytes{path="/var/lib/multiraft"}) < 0.15
  for: 10m
  labels: {severity: warning}
  annotations:
    summary: '{{ $labels.namespace }}/{{ $labels.pod }} has {{ $value | humanizePercentage }} of its volume left until it refuses writes.'
- alert: MultiraftDiskIsSlow
  expr: |-
    min_over_time(multiraft_log_pending_bytes[5m]) > 1e6
      or (rate(multiraft_log_sync_seconds_sum[5m]) > 0.5) / rate(multiraft_log_sync_seconds_count[5m]) > 0.1
  for: 5m
  labels: {severity: warning}
  annotations:
    summary: Writes wait for the disk of {{ $labels.namespace }}/{{ $labels.pod }} all the time.
# Locks and elections end with DEADLINE_EXCEEDED or UNKNOWN in normal use: another client holds them, or nobody does.
- alert: MultiraftRequestsFail
  expr: |-
    sum by (namespace, pod) (rate(multiraft_etcd_requests_total{
        code=~"UNAVAILABLE|DEADLINE_EXCEEDED|RESOURCE_EXHAUSTED|INTERNAL|UNKNOWN", method!~"(Lock|Election)/.+"}[5m]))
      / sum by (namespace, pod) (rate(multiraft_etcd_requests_total[5m])) > 0.05
  for: 10m
  labels: {severity: warning}
  annotations:
    summary: '{{ $value | humanizePercentage }} of the requests to {{ $labels.namespace }}/{{ $labels.pod }} fail, and not because of the clients.'
- alert: MultiraftRequestsAreSlow
  expr: |-
    histogram_quantile(0.99, sum by (namespace, pod, le) (rate(multiraft_etcd_request_seconds_bucket{method=~"KV/.+"}[5m]))) > 1
  for: 10m
  labels: {severity: warning}
  annotations:
    summary: One of a hundred reads and writes through {{ $labels.namespace }}/{{ $labels.pod }} takes more than a second.
- alert: MultiraftMemberLags
  expr: max by (namespace, pod, group) (multiraft_top_groups_lag_entries) > 10000
  for: 10m
  labels: {severity: warning}
  annotations:
    summary: 'The member of {{ $labels.group }} on {{ $labels.namespace }}/{{ $labels.pod }} is {{ $value | printf "%.0f" }} entries behind.'
