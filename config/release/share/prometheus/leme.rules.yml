# Alerts for Leme. They expect the scrape jobs leme-store and leme-gateway.
groups:
  - name: leme-store
    rules:
      - alert: LemeStoreMemberDown
        expr: up{job="leme-store"} == 0
        for: 3m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not answer"
      # Targets are not counted, because some may be learners, and service discovery drops dead ones.
      - alert: LemeStoreNoQuorum
        expr: >-
          count by (job) (last_over_time(up{job="leme-store"}[1d]))
          unless on (job) (etcd_server_has_leader{job="leme-store"} == 1 unless etcd_server_is_learner{job="leme-store"} == 1)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No voter that answers has a leader: the store accepts no writes"
      - alert: LemeStoreNoLeader
        expr: etcd_server_has_leader{job="leme-store"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has no leader"
      - alert: LemeStoreLeaderChanges
        expr: increase(etcd_server_leader_changes_seen_total{job="leme-store"}[15m]) >= 4
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} changes of leadership in 15 minutes: members are short of processor time, or the network fails"
      - alert: LemeStoreMemberSick
        expr: max_over_time(leme_store_sick{job="leme-store"}[1m]) == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is sick ({{ $labels.part }}): its log says why"
      # A member that is down has its own alert.
      - alert: LemeStoreBrokenLink
        expr: >-
          max by (job, from, to) (leme_store_broken_link{job="leme-store"})
          and on (job, to) label_replace(etcd_server_id{job="leme-store"}, "to", "$1", "server_id", "(.*)")
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Member {{ $labels.from }} does not reach {{ $labels.to }}: the loss of another may stop the store"
      - alert: LemeStoreMemberBehind
        expr: >-
          max by (job) (etcd_server_proposals_applied_total{job="leme-store"} offset 1m)
          - on (job) group_right etcd_server_proposals_applied_total{job="leme-store"} > 10000
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is more than {{ $value }} entries behind"
      - alert: LemeStoreDiverged
        expr: leme_store_sick{job="leme-store",part="lineage"} == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has data that its leader lacks, and serves nothing: its log names the ways out"
      - alert: LemeStoreRepaired
        expr: increase(leme_store_repairs_total{job="leme-store"}[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has replaced damaged data: check its disk"
      - alert: LemeStoreScrubFails
        expr: >-
          increase(leme_store_scrub_failures_total{job="leme-store"}[1h]) > 0
          or (leme_store_scrub_failures_total{job="leme-store"} > 0 and time() - process_start_time_seconds{job="leme-store"} < 3600)
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} could not read its files to check them"
      - alert: LemeStoreSlowDisk
        expr: histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket{job="leme-store"}[5m])) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Syncs of the log on {{ $labels.instance }} take {{ $value }} s at p99"
      - alert: LemeStoreSpaceQuota
        expr: >-
          etcd_mvcc_db_total_size_in_bytes{job="leme-store"} / etcd_server_quota_backend_bytes{job="leme-store"} > 0.9
          or etcd_mvcc_db_total_size_in_bytes{job="leme-store"}
          / (etcd_mvcc_db_total_size_in_bytes{job="leme-store"} + leme_store_disk_available_bytes{job="leme-store"}) > 0.9
          or leme_store_disk_available_bytes{job="leme-store"} < clamp_max(etcd_server_quota_backend_bytes{job="leme-store"} / 10, 1e9)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is nearly out of the space that its quota and its disk allow"
      - alert: LemeStoreAlarm
        expr: etcd_debugging_server_alarms{job="leme-store"} > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has raised the alarm {{ $labels.alarm_type }}"
  - name: leme-archive
    rules:
      - alert: LemeArchiveLag
        expr: leme_archive_lag_seconds{job="leme-store"} > 10
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The archive is {{ $value | humanizeDuration }} behind the leader {{ $labels.instance }}"
      - alert: LemeArchiveStale
        expr: time() - max by (job) (leme_archive_complete_timestamp_seconds{job="leme-store"}) > 300
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The archive does not advance: recent moments cannot be restored"
      - alert: LemeArchiveFailures
        expr: increase(leme_archive_failures_total{job="leme-store"}[5m]) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} keeps failing to read, write or delete pieces of the archive"
      - alert: LemeArchiveNotRestorable
        expr: leme_archive_restorable{job="leme-store"} == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not find the pieces that the last moment of the archive needs"
      - alert: LemeArchiveNotShared
        expr: >-
          leme_archive_complete_timestamp_seconds{job="leme-store"}
          < on (job) group_left max by (job) (leme_archive_complete_timestamp_seconds{job="leme-store"}) - 300
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not see what the other members archive"
      - alert: LemeArchiveClockJump
        expr: >-
          increase(leme_archive_clock_jumps_total{job="leme-store"}[1h]) > 0
          or (leme_archive_clock_jumps_total{job="leme-store"} > 0 and time() - process_start_time_seconds{job="leme-store"} < 3600)
        labels: {severity: warning}
        annotations:
          summary: "The cluster's clock has jumped: some moments can be restored only by their revisions"
      # A gap is often counted right after a start, before the first scrape, which increase() misses.
      - alert: LemeArchiveGap
        expr: >-
          increase(leme_archive_gaps_total{job="leme-store"}[1h]) > 0
          or (leme_archive_gaps_total{job="leme-store"} > 0 and time() - process_start_time_seconds{job="leme-store"} < 3600)
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} could not continue the archive from its end, or misses pieces: some moments cannot be restored"
  - name: leme-follower
    rules:
      - alert: LemeFollowerLag
        expr: leme_store_follow_lag_seconds{job="leme-store"} > 10
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is {{ $value | humanizeDuration }} behind its source, or cannot reach it"
      - alert: LemeFollowerHashMismatch
        expr: >-
          etcd_debugging_server_alarms{job="leme-store",alarm_type="CORRUPT"} > 0
          and on (job, instance) leme_store_follow_active{job="leme-store"} == 1
        # A former source has a CORRUPT alarm, its fence, until it follows its successor.
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has stopped following: the keys of a member differ from those of the source or of another member"
      - alert: LemeFollowerDiverged
        expr: leme_store_follow_diverged{job="leme-store"} == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} may have the only copy: its source does not continue it"
      - alert: LemeFollowerSourceFenced
        expr: leme_store_follow_source_fenced{job="leme-store"} == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} could not remove its fence, so the source may refuse all writes"
      - alert: LemeFollowerSecondWriter
        expr: leme_store_follow_second_writer{job="leme-store"} == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} is promoted, and its former source takes writes too"
  - name: leme-gateway
    rules:
      - alert: LemeGatewayDown
        expr: up{job="leme-gateway"} == 0
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not answer"
      - alert: LemeGatewayNotReady
        expr: leme_gateway_ready{job="leme-gateway"} == 0
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} is not ready: /readyz?verbose names the check"
      - alert: LemeGatewayAbsent
        expr: count by (job) (last_over_time(up{job="leme-gateway"}[1d])) unless on (job) up{job="leme-gateway"}
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: "Service discovery no longer finds any gateway"
      - alert: LemeGatewayErrors
        expr: >-
          sum by (instance) (rate(apiserver_request_total{job="leme-gateway",code=~"5.."}[5m]))
          / sum by (instance) (rate(apiserver_request_total{job="leme-gateway"}[5m])) > 0.03
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} answers {{ $value | humanizePercentage }} of its requests with errors"
      - alert: LemeGatewaySlow
        expr: >-
          histogram_quantile(0.99, sum by (instance, le) (rate(apiserver_request_duration_seconds_bucket{job="leme-gateway",verb!="WATCH"}[5m]))) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Requests to {{ $labels.instance }} take {{ $value }} s at p99"
  - name: leme-machines
    rules:
      - alert: LemeJoinUnfinished
        expr: max by (job, kind) (leme_cluster_problems{job="leme-gateway",kind=~"unfinished_join"}) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "A machine has not finished joining: see 'leme status'"
      - alert: LemeSettingsDiffer
        expr: max by (job, kind) (leme_cluster_problems{job="leme-gateway",kind=~"different_settings|restart_needed"}) > 0
        for: 25m
        labels: {severity: warning}
        annotations:
          summary: "A machine does not run with the cluster's settings: see 'leme status'"
      - alert: LemeFlagsMislead
        expr: max by (job, kind) (leme_cluster_problems{job="leme-gateway",kind=~"remembered_flag|overridden_flag"}) > 0
        for: 25m
        labels: {severity: warning}
        annotations:
          summary: "A machine runs with other flags than it was given: see 'leme status'"
      - alert: LemeKeyChangeUnfinished
        expr: max by (job, kind) (leme_cluster_problems{job="leme-gateway",kind=~"ca_replacement|encryption_keys"}) > 0
        for: 25m
        labels: {severity: warning}
        annotations:
          summary: "A change of CAs or encryption keys is unfinished: see 'leme status'"
      - alert: LemeArchiveUnencrypted
        expr: max by (job, kind) (leme_cluster_problems{job="leme-gateway",kind=~"plain_archive"}) > 0
        for: 25m
        labels: {severity: warning}
        annotations:
          summary: "The archive is not encrypted, and lacks the cluster's keys: see 'leme status'"
      - alert: LemeBackupMissing
        expr: max by (job, kind) (leme_cluster_problems{job="leme-gateway",kind=~"no_backup"}) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The cluster has no backup: see 'leme status'"
      # An archive stands in only if all members see it, and the cluster can be restored from it.
      - alert: LemeBackupOld
        expr: >-
          time() - max(leme_backup_timestamp_seconds{job="leme-gateway"}) > 2 * 86400
          unless (time() - max(leme_archive_complete_timestamp_seconds{job="leme-store"}) < 2 * 86400
          unless max(leme_archive_complete_timestamp_seconds{job="leme-store"}) - min(leme_archive_complete_timestamp_seconds{job="leme-store"}) > 300
          unless min(leme_archive_restorable{job="leme-store"}) == 0
          unless max(leme_cluster_problems{job="leme-gateway",kind="plain_archive"}) > 0)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The last backup is {{ $value | humanizeDuration }} old"
  - name: leme-certificates
    rules:
      - alert: LemeCertificateNotRenewed
        expr: leme_certificate_expiry_timestamp_seconds{job=~"leme-store|leme-gateway"} - time() < 14 * 86400
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "A certificate in {{ $labels.file }} on {{ $labels.instance }} has {{ $value | humanizeDuration }} left"
      - alert: LemeCertificateExpires
        expr: leme_certificate_expiry_timestamp_seconds{job=~"leme-store|leme-gateway"} - time() < 2 * 86400
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "A certificate in {{ $labels.file }} on {{ $labels.instance }} has {{ $value | humanizeDuration }} left"
