# promtool test rules alerts-test.yml: each alert goes off when it should, and is quiet afterwards.
rule_files: [alerts.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'ftqueue_ready{job="ftqueue", instance="n1:7301"}', values: '1x20'}
      - {series: 'ftqueue_queues{job="ftqueue", instance="n1:7301"}', values: '_x10 3x10'}
      - {series: 'ftqueue_ready{job="ftqueue", instance="n2:7301"}', values: '0x20'}
    alert_rule_test:
      - eval_time: 7m
        alertname: FtqueueMetricsHidden
        exp_alerts:
          - exp_labels: {job: 'ftqueue', instance: 'n1:7301', severity: 'warning'}
            exp_annotations:
              summary: 'Node n1:7301 shows Prometheus only a part of its metrics'
              description: 'Most alerts cannot fire. Grant the right ''monitor'' to the name of Prometheus''s access key.'
      - {eval_time: 12m, alertname: FtqueueMetricsHidden, exp_alerts: []}
  - interval: 1m
    input_series:
      - {series: 'ftqueue_output_lines_dropped_total{job="ftqueue", instance="n1:7301"}', values: '0x2 50x12'}
    alert_rule_test:
      - eval_time: 5m
        alertname: FtqueueLogNotRead
        exp_alerts:
          - exp_labels: {job: 'ftqueue', instance: 'n1:7301', severity: 'warning'}
            exp_annotations:
              summary: 'Node n1:7301 drops log and audit lines'
              description: 'Its standard output is read too slowly or not at all; check the journal or the log collector.'
      - {eval_time: 2m, alertname: FtqueueLogNotRead, exp_alerts: []}
      - {eval_time: 14m, alertname: FtqueueLogNotRead, exp_alerts: []}
  - interval: 1m
    input_series:
      - {series: 'ftqueue_internal_errors_total{job="ftqueue", instance="n1:7301"}', values: '0x2 1x12'}
    alert_rule_test:
      - eval_time: 5m
        alertname: FtqueueInternalError
        exp_alerts:
          - exp_labels: {job: 'ftqueue', instance: 'n1:7301', severity: 'warning'}
            exp_annotations:
              summary: 'Node n1:7301 has met a bug in FTQueue'
              description: 'No data has changed. Its log has the stack trace, and operating/halts.md says what fails meanwhile.'
      - {eval_time: 2m, alertname: FtqueueInternalError, exp_alerts: []}
      - {eval_time: 14m, alertname: FtqueueInternalError, exp_alerts: []}
  - interval: 1m
    input_series:
      - {series: 'ftqueue_clock_offset_seconds{job="ftqueue", instance="n1:7301"}', values: '0.1x2 -60x3 0x3'}
    alert_rule_test:
      - eval_time: 5m
        alertname: FtqueueClockWrong
        exp_alerts:
          - exp_labels: {job: 'ftqueue', instance: 'n1:7301', severity: 'warning'}
            exp_annotations:
              summary: 'The clock of n1:7301 differs from those of other nodes'
              description: 'Synchronize it; a second wrong clock would make dated jobs early or late, as reference/time.md says.'
      - {eval_time: 2m, alertname: FtqueueClockWrong, exp_alerts: []}
      - {eval_time: 9m, alertname: FtqueueClockWrong, exp_alerts: []}
  # Two clocks of three disagree, and each node takes its own for right.
  - interval: 1m
    input_series:
      - {series: 'ftqueue_clock_offset_seconds{job="ftqueue", instance="n1:7301"}', values: '0x5'}
      - {series: 'ftqueue_clock_spread_seconds{job="ftqueue", instance="n1:7301"}', values: '30x5'}
    promql_expr_test:
      - expr: count(ALERTS{alertname="FtqueueClockWrong", alertstate="firing"})
        eval_time: 4m
        exp_samples: [{labels: '{}', value: 1}]
  # One of two clusters vanishes.
  - interval: 1m
    input_series:
      - {series: 'up{job="ftqueue", instance="n1:7301"}', values: '1x4 stale _x9 1x10'}
      - {series: 'ftqueue_ready{job="ftqueue", instance="n1:7301"}', values: '1x4 stale _x9 1x10'}
      - {series: 'up{job="ftqueue-other", instance="m1:7301"}', values: '1x25'}
    alert_rule_test:
      - eval_time: 9m
        alertname: FtqueueNodesGone
        exp_alerts:
          - exp_labels: {job: 'ftqueue', severity: 'critical'}
            exp_annotations:
              summary: 'Prometheus finds no node of cluster ftqueue'
              description: 'Check whether its machines or pods exist, and the service discovery; if all data is lost, follow operating/backups.md.'
      - {eval_time: 4m, alertname: FtqueueNodesGone, exp_alerts: []}
      - {eval_time: 20m, alertname: FtqueueNodesGone, exp_alerts: []}
  # There never was a node, and a relay is none.
  - interval: 1m
    input_series:
      - {series: 'up{job="ftqueue-outbox", instance="r:7701"}', values: '1x10'}
      - {series: 'ftqueue_outbox_ready{job="ftqueue-outbox", instance="r:7701"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 9m
        alertname: FtqueueNodesGone
        exp_alerts:
          - exp_labels: {severity: 'critical'}
            exp_annotations:
              summary: 'Prometheus finds no node of any cluster'
              description: 'Check whether its machines or pods exist, and the service discovery; if all data is lost, follow operating/backups.md.'
  - interval: 1m
    input_series:
      - {series: 'ftqueue_ca_end_time_seconds{job="ftqueue", instance="n1:7301"}', values: '5000000x9 90000000x9'}
    alert_rule_test:
      - eval_time: 5m
        alertname: FtqueueCaEnds
        exp_alerts:
          - exp_labels: {job: 'ftqueue', severity: 'warning'}
            exp_annotations:
              summary: 'The CA of cluster ftqueue expires within 60 days, or has expired'
              description: 'Change the CA as operating/security.md says; Python, curl and Prometheus refuse the nodes once it has expired.'
      - {eval_time: 15m, alertname: FtqueueCaEnds, exp_alerts: []}
  - interval: 1m
    input_series:
      - {series: 'ftqueue_client_certificate_end_time_seconds{job="ftqueue", instance="n1:7301"}', values: '1000000x9 2000000x9'}
    alert_rule_test:
      - eval_time: 5m
        alertname: FtqueueClientCertificateEnds
        exp_alerts:
          - exp_labels: {job: 'ftqueue', instance: 'n1:7301', severity: 'warning'}
            exp_annotations:
              summary: 'The certificate of a client of n1:7301 expires within 14 days, or has expired'
              description: 'The node''s log names the client; renew its certificate, and let it connect again.'
      - {eval_time: 15m, alertname: FtqueueClientCertificateEnds, exp_alerts: []}
  - interval: 1m
    input_series:
      - {series: 'ftqueue_access_key_end_time_seconds{job="ftqueue", instance="n1:7301"}', values: '1000000x9 NaN'}
    alert_rule_test:
      - eval_time: 5m
        alertname: FtqueueAccessKeyEnds
        exp_alerts:
          - exp_labels: {job: 'ftqueue', severity: 'warning'}
            exp_annotations:
              summary: 'An access key of cluster ftqueue expires within 14 days'
              description: 'Find it with ''ftq access keys'', give its client a new key, and revoke the old one.'
      - {eval_time: 11m, alertname: FtqueueAccessKeyEnds, exp_alerts: []}
  # One denial, and later steady ones.
  - interval: 1m
    input_series:
      - {series: 'ftqueue_rejections_total{job="ftqueue", instance="n1:7301", reason="ACCESS_DENIED"}', values: '0 1x19 2+1x20 22x15'}
    alert_rule_test:
      - eval_time: 38m
        alertname: FtqueueAccessDenied
        exp_alerts:
          - exp_labels: {job: 'ftqueue', severity: 'warning'}
            exp_annotations:
              summary: 'Cluster ftqueue keeps denying requests or connections'
              description: 'The nodes'' logs name the client and the cause; grant the right, renew the key or certificate, or stop the client.'
      - {eval_time: 9m, alertname: FtqueueAccessDenied, exp_alerts: []}
      - {eval_time: 17m, alertname: FtqueueAccessDenied, exp_alerts: []}
      - {eval_time: 55m, alertname: FtqueueAccessDenied, exp_alerts: []}
  - interval: 1m
    input_series:
      - {series: 'ftqueue_certificates_refused_total{job="ftqueue", instance="n1:7301"}', values: '0x4 1x4 2x4 3x4 4x4 5x15'}
    alert_rule_test:
      - eval_time: 25m
        alertname: FtqueueAccessDenied
        exp_alerts:
          - exp_labels: {job: 'ftqueue', severity: 'warning'}
            exp_annotations:
              summary: 'Cluster ftqueue keeps denying requests or connections'
              description: 'The nodes'' logs name the client and the cause; grant the right, renew the key or certificate, or stop the client.'
      - {eval_time: 39m, alertname: FtqueueAccessDenied, exp_alerts: []}
  # The test begins at time 0. The last backup is 10 minutes short of two hours old, the node restarts, and at last there is a new one.
  - interval: 1m
    input_series:
      - {series: 'ftqueue_backup_time_seconds{job="ftqueue", instance="n1:7301"}', values: '-6600 -1000000000x74 4500x4'}
    alert_rule_test:
      - eval_time: 73m
        alertname: FtqueueBackupOld
        exp_alerts:
          - exp_labels: {job: 'ftqueue', severity: 'warning'}
            exp_annotations:
              summary: 'Cluster ftqueue has had no backup for hours'
              description: 'Read why with ''journalctl -u ftq-backup'' or in the log of the CronJob; operating/backups.md says how to schedule backups.'
      - {eval_time: 65m, alertname: FtqueueBackupOld, exp_alerts: []}
      - {eval_time: 78m, alertname: FtqueueBackupOld, exp_alerts: []}
  # A relay that is down raises no alert of a node.
  - interval: 1m
    input_series:
      - {series: 'up{job="ftqueue", instance="n1:7301"}', values: '1x30'}
      - {series: 'ftqueue_ready{job="ftqueue", instance="n1:7301"}', values: '1x30'}
      - {series: 'ftqueue_queues{job="ftqueue", instance="n1:7301"}', values: '1x30'}
      - {series: 'up{job="ftqueue-outbox", instance="r:7701"}', values: '1x4 0x9 1x15'}
      - {series: 'ftqueue_outbox_ready{job="ftqueue-outbox", instance="r:7701"}', values: '1x4 stale _x9 1x10 1x9'}
    alert_rule_test:
      - eval_time: 12m
        alertname: FtqueueRelayGone
        exp_alerts:
          - exp_labels: {job: 'ftqueue-outbox', severity: 'critical'}
            exp_annotations:
              summary: 'No outbox relay of ftqueue-outbox answers'
              description: 'Start a relay; until then, jobs wait in the database.'
      - {eval_time: 20m, alertname: FtqueueRelayGone, exp_alerts: []}
    promql_expr_test:
      - expr: 'group by (alertname) (max_over_time(ALERTS{alertstate="firing"}[30m]))'
        eval_time: 30m
        exp_samples: [{labels: '{alertname="FtqueueRelayGone"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'ftqueue_outbox_ready{job="ftqueue-outbox", instance="r:7701"}', values: '1x4 0x9 1x9'}
    alert_rule_test:
      - eval_time: 12m
        alertname: FtqueueRelayNotReady
        exp_alerts:
          - exp_labels: {job: 'ftqueue-outbox', instance: 'r:7701', severity: 'warning'}
            exp_annotations:
              summary: 'Outbox relay r:7701 is not ready'
              description: 'Read the reason with curl http://r:7701/readyz'
      - {eval_time: 7m, alertname: FtqueueRelayNotReady, exp_alerts: []}
      - {eval_time: 20m, alertname: FtqueueRelayNotReady, exp_alerts: []}
  - interval: 1m
    input_series:
      - {series: 'ftqueue_outbox_age_seconds{job="ftqueue-outbox", instance="r:7701"}', values: '0+60x15 0x9'}
    alert_rule_test:
      - eval_time: 12m
        alertname: FtqueueRelayStuck
        exp_alerts:
          - exp_labels: {job: 'ftqueue-outbox', severity: 'critical'}
            exp_annotations:
              summary: 'Jobs have waited in the outbox of ftqueue-outbox for over 5 minutes'
              description: 'Read the relay''s log, or list the rows with ftq outbox unsent.'
      - {eval_time: 7m, alertname: FtqueueRelayStuck, exp_alerts: []}
      - {eval_time: 20m, alertname: FtqueueRelayStuck, exp_alerts: []}
  # A healthy relay raises none.
  - interval: 1m
    input_series:
      - {series: 'up{job="ftqueue", instance="n1:7301"}', values: '1x30'}
      - {series: 'ftqueue_ready{job="ftqueue", instance="n1:7301"}', values: '1x30'}
      - {series: 'ftqueue_queues{job="ftqueue", instance="n1:7301"}', values: '1x30'}
      - {series: 'up{job="ftqueue-outbox", instance="r:7701"}', values: '1x30'}
      - {series: 'ftqueue_outbox_ready{job="ftqueue-outbox", instance="r:7701"}', values: '1x30'}
      - {series: 'ftqueue_outbox_age_seconds{job="ftqueue-outbox", instance="r:7701"}', values: '2x30'}
    promql_expr_test:
      - expr: 'group by (alertname) (max_over_time(ALERTS{alertstate="firing"}[30m]))'
        eval_time: 30m
        exp_samples: []
  - interval: 1m
    input_series:
      - {series: 'up{job="ftqueue", instance="n1:7301"}', values: '1x4 1x6 1x20'}
      - {series: 'up{job="ftqueue", instance="n2:7301"}', values: '1x4 0x6 1x20'}
      - {series: 'ftqueue_ready{job="ftqueue", instance="n1:7301"}', values: '1x4 0x6 1x20'}
      - {series: 'ftqueue_ready{job="ftqueue", instance="n2:7301"}', values: '1x4 stale _x5 1x20'}
    alert_rule_test:
      - eval_time: 9m
        alertname: FtqueueNoLeader
        exp_alerts:
          - exp_labels: {job: 'ftqueue', severity: 'critical'}
            exp_annotations:
              summary: 'Cluster ftqueue serves no requests'
              description: 'Start the nodes that are down until a majority runs; ''ftq cluster status'' and ''ftq doctor'' tell what is missing.'
      - {eval_time: 15m, alertname: FtqueueNoLeader, exp_alerts: []}
  - interval: 1m
    input_series:
      - {series: 'up{job="ftqueue", instance="n1:7301"}', values: '1x4 0x6 1x20'}
    alert_rule_test:
      - eval_time: 9m
        alertname: FtqueueNodeDown
        exp_alerts:
          - exp_labels: {job: 'ftqueue', instance: 'n1:7301', severity: 'warning'}
            exp_annotations:
              summary: 'Node n1:7301 does not answer'
              description: 'Start it again; if it refuses, the last lines of its log say why.'
      - {eval_time: 15m, alertname: FtqueueNodeDown, exp_alerts: []}
  - interval: 1m
    input_series:
      - {series: 'ftqueue_ready{job="ftqueue", instance="n1:7301"}', values: '1x4 0x10 1x20'}
    alert_rule_test:
      - eval_time: 12m
        alertname: FtqueueNodeNotReady
        exp_alerts:
          - exp_labels: {job: 'ftqueue', instance: 'n1:7301', severity: 'warning'}
            exp_annotations:
              summary: 'Node n1:7301 runs, but serves no requests'
              description: 'Read the reason: curl http://n1:7301/readyz; with TLS, curl --cacert authority.crt https://n1:7301/readyz'
      - {eval_time: 20m, alertname: FtqueueNodeNotReady, exp_alerts: []}
  - interval: 1m
    input_series:
      - {series: 'ftqueue_disk_wait_seconds{job="ftqueue", instance="n1:7301"}', values: '0x4 30+60x6 0x20'}
    alert_rule_test:
      - eval_time: 9m
        alertname: FtqueueDiskHangs
        exp_alerts:
          - exp_labels: {job: 'ftqueue', instance: 'n1:7301', severity: 'warning'}
            exp_annotations:
              summary: 'Node n1:7301 has waited seconds for its disk'
              description: 'Check the disk and the kernel''s log on that machine; the node continues when its disk does.'
      - {eval_time: 20m, alertname: FtqueueDiskHangs, exp_alerts: []}
  - interval: 1m
    input_series:
      - {series: 'ftqueue_disk_fsync_seconds{job="ftqueue", instance="n1:7301"}', values: '0.002x4 0.5x9 0.002x20'}
    alert_rule_test:
      - {eval_time: 7m, alertname: FtqueueDiskSlow, exp_alerts: []}
      - eval_time: 12m
        alertname: FtqueueDiskSlow
        exp_alerts:
          - exp_labels: {job: 'ftqueue', instance: 'n1:7301', severity: 'warning'}
            exp_annotations:
              summary: 'The disk of node n1:7301 is slow'
              description: 'Requests and elections wait for its fsyncs. Check the disk''s load and its limits, such as burst credits.'
      - {eval_time: 20m, alertname: FtqueueDiskSlow, exp_alerts: []}
  - interval: 1m
    input_series:
      - {series: 'ftqueue_raft_role{job="ftqueue", instance="n1:7301", role="leader"}', values: '1x40'}
      - {series: 'ftqueue_raft_last_heard_seconds{job="ftqueue", instance="n1:7301", peer="n3"}', values: '0x4 30+60x6 0x20'}
      - {series: 'ftqueue_raft_role{job="ftqueue", instance="n2:7301", role="leader"}', values: '0x40'}
      - {series: 'ftqueue_raft_last_heard_seconds{job="ftqueue", instance="n2:7301", peer="n3"}', values: '900x40'}
    alert_rule_test:
      - eval_time: 9m
        alertname: FtqueueMemberMissing
        exp_alerts:
          - exp_labels: {job: 'ftqueue', instance: 'n1:7301', peer: 'n3', severity: 'warning'}
            exp_annotations:
              summary: 'The leader has not heard from n3 for 4m 30s'
              description: 'Start n3 or fix its network; if its machine is lost, ''ftq cluster replace'' puts another in its place.'
      - {eval_time: 15m, alertname: FtqueueMemberMissing, exp_alerts: []}
  - interval: 1m
    input_series:
      - {series: 'ftqueue_raft_follower_lag_entries{job="ftqueue", instance="n1:7301", peer="n3"}', values: '0x4 5000x10 0x20'}
    alert_rule_test:
      - eval_time: 12m
        alertname: FtqueueReplicaBehind
        exp_alerts:
          - exp_labels: {job: 'ftqueue', instance: 'n1:7301', peer: 'n3', severity: 'warning'}
            exp_annotations:
              summary: 'n3 is 5000 log entries behind'
              description: 'Check whether the disk, the CPU or the network of n3 is too slow; until it has caught up, one more failure may stop the cluster.'
      - {eval_time: 20m, alertname: FtqueueReplicaBehind, exp_alerts: []}
  - interval: 1m
    input_series:
      - {series: 'ftqueue_raft_leader_changes_total{job="ftqueue", instance="n1:7301"}', values: '1x4 2+1x10 11x40'}
    alert_rule_test:
      - eval_time: 15m
        alertname: FtqueueLeaderChangesOften
        exp_alerts:
          - exp_labels: {job: 'ftqueue', severity: 'warning'}
            exp_annotations:
              summary: 'Cluster ftqueue changed its leader 11 times in 15 minutes'
              description: 'Look for slow disks, saturated CPUs and lost packets with ''ftq doctor''; where the network is slow, raise the election timeouts.'
      - {eval_time: 40m, alertname: FtqueueLeaderChangesOften, exp_alerts: []}
  - interval: 1m
    input_series:
      - {series: 'ftqueue_certificate_end_time_seconds{job="ftqueue", instance="n1:7301"}', values: '864000x370 31536000x20'}
    alert_rule_test:
      - {eval_time: 5h, alertname: FtqueueCertificateEnds, exp_alerts: []}
      - eval_time: 6h5m
        alertname: FtqueueCertificateEnds
        exp_alerts:
          - exp_labels: {job: 'ftqueue', instance: 'n1:7301', severity: 'warning'}
            exp_annotations:
              summary: 'The certificate of n1:7301 expires in 9d 17h 55m 0s'
              description: 'Renew it with ''ftq init'' and ''ftq node install'', or with ''ftq cert renew''; the node reads the new file without a restart.'
      - {eval_time: 6h15m, alertname: FtqueueCertificateEnds, exp_alerts: []}
  - interval: 1m
    input_series:
      - {series: 'ftqueue_certificate_renewal_refused{job="ftqueue", instance="n1:7301"}', values: '1x10 0x10'}
    alert_rule_test:
      - eval_time: 8m
        alertname: FtqueueCertificateRenewalRefused
        exp_alerts:
          - exp_labels: {job: 'ftqueue', instance: 'n1:7301', severity: 'warning'}
            exp_annotations:
              summary: 'n1:7301 refuses its new certificate files'
              description: 'Its log says why. It uses the old certificate; fix the files before it restarts.'
      - {eval_time: 15m, alertname: FtqueueCertificateRenewalRefused, exp_alerts: []}
  - interval: 1m
    input_series:
      - {series: 'ftqueue_chunks_missing{job="ftqueue", instance="n1:7301"}', values: '0x2 3x8 0x20'}
    alert_rule_test:
      - eval_time: 9m
        alertname: FtqueueChunksMissing
        exp_alerts:
          - exp_labels: {job: 'ftqueue', instance: 'n1:7301', severity: 'warning'}
            exp_annotations:
              summary: 'Node n1:7301 has damaged or missing chunks, and gets no copy'
              description: 'Start the nodes that are down, since they may have a valid copy; /readyz?verbose names the chunks.'
      - {eval_time: 20m, alertname: FtqueueChunksMissing, exp_alerts: []}
  - interval: 1m
    input_series:
      - {series: 'ftqueue_chunks_repaired_total{job="ftqueue", instance="n1:7301"}', values: '0x4 2x30'}
    alert_rule_test:
      - eval_time: 9m
        alertname: FtqueueChunksRepaired
        exp_alerts:
          - exp_labels: {job: 'ftqueue', instance: 'n1:7301', severity: 'warning'}
            exp_annotations:
              summary: 'Node n1:7301 has repaired damaged or missing chunks'
              description: 'Nothing is lost; check its disk with dmesg and smartctl, and replace the node if that is failing.'
      - {eval_time: 20m, alertname: FtqueueChunksRepaired, exp_alerts: []}
  - interval: 1m
    input_series:
      - {series: 'ftqueue_stalled_queues{job="ftqueue", instance="n1:7301"}', values: '0x2 1x8 0x20'}
    alert_rule_test:
      - eval_time: 9m
        alertname: FtqueueQueuesStalled
        exp_alerts:
          - exp_labels: {job: 'ftqueue', severity: 'critical'}
            exp_annotations:
              summary: 'Queues of cluster ftqueue wait for a chunk that no node has'
              description: 'Start the nodes that are down, or give one of them a copy of the chunk file as operating/full-cluster.md says; /readyz?verbose names the queues. If no copy is left anywhere, ''ftq queue skip-lost LABEL'' deletes the items of the chunk.'
      - {eval_time: 20m, alertname: FtqueueQueuesStalled, exp_alerts: []}
  - interval: 1m
    input_series:
      - {series: 'ftqueue_short_of_room{job="ftqueue", instance="n1:7301"}', values: '0x4 1x6 0x20'}
    alert_rule_test:
      - eval_time: 8m
        alertname: FtqueueShortOfRoom
        exp_alerts:
          - exp_labels: {job: 'ftqueue', instance: 'n1:7301', severity: 'critical'}
            exp_annotations:
              summary: 'Node n1:7301 has little disk or memory left, and refuses pushes while it leads'
              description: 'Let consumers take items or purge unneeded ones, and give the node more disk or heap.'
      - {eval_time: 15m, alertname: FtqueueShortOfRoom, exp_alerts: []}
  - interval: 1m
    input_series:
      - {series: 'ftqueue_space_used_bytes{job="ftqueue", instance="n1:7301", resource="heap"}', values: '79x4 81x6 79x20'}
      - {series: 'ftqueue_space_limit_bytes{job="ftqueue", instance="n1:7301", resource="heap"}', values: '100x40'}
    alert_rule_test:
      - eval_time: 8m
        alertname: FtqueueNearLimit
        exp_alerts:
          - exp_labels: {job: 'ftqueue', instance: 'n1:7301', resource: 'heap', severity: 'warning'}
            exp_annotations:
              summary: 'Node n1:7301 has used 80 % of its heap limit'
              description: 'Run ftq doctor to see the largest queues; consume or purge them, or add space, as operating/full-cluster.md says.'
      - {eval_time: 15m, alertname: FtqueueNearLimit, exp_alerts: []}
  - interval: 1m
    input_series:
      - {series: 'ftqueue_disk_free_bytes{job="ftqueue", instance="n1:7301"}', values: '50x4 5x10 50x20'}
      - {series: 'ftqueue_disk_size_bytes{job="ftqueue", instance="n1:7301"}', values: '100x40'}
    alert_rule_test:
      - eval_time: 12m
        alertname: FtqueueDiskFills
        exp_alerts:
          - exp_labels: {job: 'ftqueue', instance: 'n1:7301', severity: 'warning'}
            exp_annotations:
              summary: 'The disk of n1:7301 has 5% left'
              description: 'Free space on it or enlarge it before the node refuses pushes.'
      - {eval_time: 20m, alertname: FtqueueDiskFills, exp_alerts: []}
  - interval: 1m
    input_series:
      - {series: 'ftqueue_rejections_total{job="ftqueue", instance="n1:7301", reason="LIMIT_EXCEEDED"}', values: '0x4 1+1x5 6x30'}
      - {series: 'ftqueue_rejections_total{job="ftqueue", instance="n1:7301", reason="QUEUE_EMPTY"}', values: '0+9x40'}
    alert_rule_test:
      - eval_time: 8m
        alertname: FtqueueItemsRefused
        exp_alerts:
          - exp_labels: {job: 'ftqueue', reason: 'LIMIT_EXCEEDED', severity: 'warning'}
            exp_annotations:
              summary: 'Cluster ftqueue refuses requests: LIMIT_EXCEEDED'
              description: 'Find the full queue with ''ftq top --sort size'' and let it be emptied, or raise the limit with ''ftq queue limits''.'
      - {eval_time: 20m, alertname: FtqueueItemsRefused, exp_alerts: []}
  - interval: 1m
    input_series:
      - {series: 'ftqueue_queue_oldest_ready_seconds{job="ftqueue", instance="n1:7301", queue="jobs"}', values: '3000+60x20 0x20'}
      - {series: 'ftqueue_queue_oldest_ready_seconds{job="ftqueue", instance="n2:7301", queue="jobs"}', values: '3000+60x20 0x20'}
      - {series: 'ftqueue_queue_oldest_ready_seconds{job="ftqueue", instance="n1:7301", queue="jobs.dead"}', values: '900000x40'}
      - {series: 'ftqueue_queue_oldest_ready_seconds{job="ftqueue", instance="n1:7301", queue="orders-dlq"}', values: '900000x40'}
      - {series: 'ftqueue_queue_for_dead_letters{job="ftqueue", instance="n1:7301", queue="orders-dlq"}', values: '1x40'}
      - {series: 'ftqueue_queue_for_dead_letters{job="ftqueue", instance="n1:7301", queue="jobs"}', values: '0x40'}
      - {series: 'ftqueue_queue_paused{job="ftqueue", instance="n1:7301", queue="jobs"}', values: '0x40'}
      - {series: 'ftqueue_queue_oldest_ready_seconds{job="ftqueue", instance="n1:7301", queue="mail"}', values: '3000+60x20 0x20'}
      - {series: 'ftqueue_queue_paused{job="ftqueue", instance="n1:7301", queue="mail"}', values: '1x20 0x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: FtqueuePausedQueueWaits
        exp_alerts:
          - exp_labels: {job: 'ftqueue', queue: 'mail', severity: 'warning'}
            exp_annotations:
              summary: 'Queue ''mail'' is paused, and an item has been ready for 1h 5m 0s'
              description: 'If the pause is no longer needed, end it with ''ftq queue resume LABEL''.'
      - {eval_time: 25m, alertname: FtqueuePausedQueueWaits, exp_alerts: []}
      - eval_time: 15m
        alertname: FtqueueItemsWaitLong
        exp_alerts:
          - exp_labels: {job: 'ftqueue', queue: 'jobs', severity: 'warning'}
            exp_annotations:
              summary: 'An item of queue ''jobs'' has been ready for 1h 5m 0s'
              description: 'Read the cause and the remedy with ''ftq queue show LABEL''.'
      - {eval_time: 25m, alertname: FtqueueItemsWaitLong, exp_alerts: []}
  - interval: 1m
    input_series:
      - {series: 'ftqueue_queue_oldest_ready_seconds{job="ftqueue", instance="n1:7301", queue="fair"}', values: '7200x40'}
      - {series: 'ftqueue_queue_oldest_deliverable_seconds{job="ftqueue", instance="n1:7301", queue="fair"}', values: '0x7 7200x2 0x9 7200x20'}
      - {series: 'ftqueue_queue_oldest_paused_seconds{job="ftqueue", instance="n1:7301", queue="fair"}', values: '7200x20 0x20'}
      - {series: 'ftqueue_queue_fullest_group_ratio{job="ftqueue", instance="n1:7301", queue="fair"}', values: '0.95x20 0.8x20'}
    alert_rule_test:
      - eval_time: 10m
        alertname: FtqueueGroupNearlyFull
        exp_alerts:
          - exp_labels: {job: 'ftqueue', queue: 'fair', severity: 'warning'}
            exp_annotations:
              summary: 'A group of queue ''fair'' has 95% of its limit on items'
              description: 'Pushes beyond the limit are refused. Find the group with ''ftq group list LABEL''; let it run faster, purge it, or raise --group-max-items.'
      - {eval_time: 30m, alertname: FtqueueGroupNearlyFull, exp_alerts: []}
      - {eval_time: 10m, alertname: FtqueueItemsWaitLong, exp_alerts: []}
      - eval_time: 10m
        alertname: FtqueuePausedGroupWaits
        exp_alerts:
          - exp_labels: {job: 'ftqueue', queue: 'fair', severity: 'warning'}
            exp_annotations:
              summary: 'A group of queue ''fair'' is paused, and an item has been ready for 2h 0m 0s'
              description: 'Find it with ''ftq group list LABEL'', and if the pause is no longer needed, end it with ''ftq group resume LABEL KEY''.'
      - {eval_time: 30m, alertname: FtqueuePausedGroupWaits, exp_alerts: []}
      - eval_time: 30m
        alertname: FtqueueItemsWaitLong
        exp_alerts:
          - exp_labels: {job: 'ftqueue', queue: 'fair', severity: 'warning'}
            exp_annotations:
              summary: 'An item of queue ''fair'' has been ready for 2h 0m 0s'
              description: 'Read the cause and the remedy with ''ftq queue show LABEL''.'
  - interval: 1m
    input_series:
      - {series: 'ftqueue_queue_dead_items{job="ftqueue", instance="n1:7301", queue="jobs"}', values: '3x4 4x40'}
      - {series: 'ftqueue_queue_dead_items{job="ftqueue", instance="n2:7301", queue="jobs"}', values: '3x4 4x40'}
      - {series: 'ftqueue_queue_dead_items{job="ftqueue", instance="n1:7301", queue="old"}', values: '7x40'}
    alert_rule_test:
      - eval_time: 10m
        alertname: FtqueueDeadLetters
        exp_alerts:
          - exp_labels: {job: 'ftqueue', queue: 'jobs', severity: 'warning'}
            exp_annotations:
              summary: 'Items of queue ''jobs'' were dead-lettered'
              description: 'Read why they failed with ''ftq queue items LABEL --state dead'', fix that, and return them with ''ftq queue retry LABEL --all''.'
      - {eval_time: 30m, alertname: FtqueueDeadLetters, exp_alerts: []}
  - interval: 1m
    input_series:
      - {series: 'ftqueue_sessions{job="ftqueue", instance="n1:7301"}', values: '80000x9 80001x9 17000x19'}
      - {series: 'ftqueue_sessions_of_busiest_identity{job="ftqueue", instance="n1:7301"}', values: '16000x29 16001x9'}
    alert_rule_test:
      - {eval_time: 9m, alertname: FtqueueManySessions, exp_alerts: []}
      - eval_time: 17m
        alertname: FtqueueManySessions
        exp_alerts:
          - exp_labels: {job: 'ftqueue', severity: 'warning'}
            exp_annotations:
              summary: 'Cluster ftqueue is near a limit of sessions'
              description: 'Find the client that leaves them open with ''ftq session list'', and close them with ''ftq session close''.'
      - {eval_time: 25m, alertname: FtqueueManySessions, exp_alerts: []}
      - eval_time: 37m
        alertname: FtqueueManySessions
        exp_alerts:
          - exp_labels: {job: 'ftqueue', severity: 'warning'}
            exp_annotations:
              summary: 'Cluster ftqueue is near a limit of sessions'
              description: 'Find the client that leaves them open with ''ftq session list'', and close them with ''ftq session close''.'
  # A ranked and an unranked queue fail beside a busy, healthy one; another fails once.
  - interval: 1m
    input_series:
      - {series: 'ftqueue_queue_failure_ratio{job="ftqueue", instance="n1:7301", queue="mail"}', values: '0.5x20 0x20'}
      - {series: 'ftqueue_queue_failure_ratio{job="ftqueue", instance="n1:7301"}', values: '1x20 0x20'}
      - {series: 'ftqueue_queue_failure_ratio{job="ftqueue", instance="n1:7301", queue="busy"}', values: '0.01x40'}
      - {series: 'ftqueue_queue_failure_ratio{job="ftqueue", instance="n1:7301", queue="once"}', values: '0x6 1x10 0x20'}
      - {series: 'ftqueue_failed_attempts_total{job="ftqueue", instance="n1:7301"}', values: '0+20x40'}
      - {series: 'ftqueue_acknowledged_items_total{job="ftqueue", instance="n1:7301"}', values: '0+1000x40'}
    alert_rule_test:
      - eval_time: 17m
        alertname: FtqueueJobsFail
        exp_alerts:
          - exp_labels: {job: 'ftqueue', queue: 'mail', severity: 'warning'}
            exp_annotations:
              summary: "Many attempts fail in queue 'mail'"
              description: "Read why with 'ftq queue items LABEL --state retrying', or '--state dead'; the console lists failing queues first."
          - exp_labels: {job: 'ftqueue', severity: 'warning'}
            exp_annotations:
              summary: "Many attempts fail in a queue"
              description: "Read why with 'ftq queue items LABEL --state retrying', or '--state dead'; the console lists failing queues first."
      - {eval_time: 25m, alertname: FtqueueJobsFail, exp_alerts: []}
  # A deployment at minute 5; from minute 70 on, one job is excused every 10 minutes.
  - interval: 5m
    input_series:
      - {series: 'ftqueue_uncounted_returns_total{job="ftqueue", instance="n1:7301"}', values: '0 40x12 41 41 42 42 43 43 44 44 45 45 46 46'}
    alert_rule_test:
      - {eval_time: 55m, alertname: FtqueueJobsReturnUncounted, exp_alerts: []}
      - eval_time: 120m
        alertname: FtqueueJobsReturnUncounted
        exp_alerts:
          - exp_labels: {job: 'ftqueue', severity: 'warning'}
            exp_annotations:
              summary: "Workers keep giving jobs back uncounted"
              description: "A worker is broken or restarts again and again; read the workers' logs, or 'ftq queue items LABEL --state retrying'."
  # A consumer takes the dead letters between two scrapes.
  - interval: 1m
    input_series:
      - {series: 'ftqueue_queue_dead_items{job="ftqueue", instance="n1:7301", queue="mail"}', values: '0x30'}
      - {series: 'ftqueue_queue_recently_dead_lettered_items{job="ftqueue", instance="n1:7301", queue="mail"}', values: '0x4 1x7 0x20'}
      - {series: 'ftqueue_queue_recently_dead_lettered_items{job="ftqueue", instance="n1:7301"}', values: '0x4 1x7 0x20'}
      - {series: 'ftqueue_queue_recently_dropped_items{job="ftqueue", instance="n1:7301", queue="mail"}', values: '0x4 1x7 0x20'}
      - {series: 'ftqueue_queue_recently_dropped_items{job="ftqueue", instance="n1:7301"}', values: '0x4 1x7 0x20'}
    alert_rule_test:
      - eval_time: 6m
        alertname: FtqueueDeadLetters
        exp_alerts:
          - exp_labels: {job: 'ftqueue', queue: 'mail', severity: 'warning'}
            exp_annotations:
              summary: "Items of queue 'mail' were dead-lettered"
              description: "Read why they failed with 'ftq queue items LABEL --state dead', fix that, and return them with 'ftq queue retry LABEL --all'."
          - exp_labels: {job: 'ftqueue', severity: 'warning'}
            exp_annotations:
              summary: "Items of a queue were dead-lettered"
              description: "Read why they failed with 'ftq queue items LABEL --state dead', fix that, and return them with 'ftq queue retry LABEL --all'."
      - {eval_time: 15m, alertname: FtqueueDeadLetters, exp_alerts: []}
      - eval_time: 6m
        alertname: FtqueueItemsDropped
        exp_alerts:
          - exp_labels: {job: 'ftqueue', queue: 'mail', severity: 'warning'}
            exp_annotations:
              summary: "Items of queue 'mail' were dropped unprocessed"
              description: "They expired, or were skipped with a lost chunk; start more workers, or raise the time to live or the SQS retention period."
          - exp_labels: {job: 'ftqueue', severity: 'warning'}
            exp_annotations:
              summary: "Items of a queue were dropped unprocessed"
              description: "They expired, or were skipped with a lost chunk; start more workers, or raise the time to live or the SQS retention period."
      - {eval_time: 15m, alertname: FtqueueItemsDropped, exp_alerts: []}
  # For a queue without series of its own, only the totals count.
  - interval: 1m
    input_series:
      - {series: 'ftqueue_failed_attempts_total{job="ftqueue", instance="n1:7301"}', values: '0+5x20 100x20'}
      - {series: 'ftqueue_acknowledged_items_total{job="ftqueue", instance="n1:7301"}', values: '0+5x20 100x20'}
      - {series: 'ftqueue_dead_lettered_items_total{job="ftqueue", instance="n1:7301"}', values: '0+5x20 100x20'}
      - {series: 'ftqueue_dropped_items_total{job="ftqueue", instance="n1:7301"}', values: '0+5x20 100x20'}
    alert_rule_test:
      - eval_time: 18m
        alertname: FtqueueJobsFail
        exp_alerts:
          - exp_labels: {job: 'ftqueue', severity: 'warning'}
            exp_annotations:
              summary: "Many attempts fail in a queue"
              description: "Read why with 'ftq queue items LABEL --state retrying', or '--state dead'; the console lists failing queues first."
      - {eval_time: 30m, alertname: FtqueueJobsFail, exp_alerts: []}
      - eval_time: 18m
        alertname: FtqueueDeadLetters
        exp_alerts:
          - exp_labels: {job: 'ftqueue', severity: 'warning'}
            exp_annotations:
              summary: "Items of a queue were dead-lettered"
              description: "Read why they failed with 'ftq queue items LABEL --state dead', fix that, and return them with 'ftq queue retry LABEL --all'."
      - {eval_time: 30m, alertname: FtqueueDeadLetters, exp_alerts: []}
      - eval_time: 18m
        alertname: FtqueueItemsDropped
        exp_alerts:
          - exp_labels: {job: 'ftqueue', severity: 'warning'}
            exp_annotations:
              summary: "Items of a queue were dropped unprocessed"
              description: "They expired, or were skipped with a lost chunk; start more workers, or raise the time to live or the SQS retention period."
      - {eval_time: 30m, alertname: FtqueueItemsDropped, exp_alerts: []}
  # The queue of a schedule and of a follow-up is full for ten minutes.
  - interval: 1m
    input_series:
      - {series: 'ftqueue_failing_schedules{job="ftqueue", instance="n1:7301"}', values: '0x4 1x10 0x10'}
      - {series: 'ftqueue_blocked_batches{job="ftqueue", instance="n1:7301"}', values: '0x4 1x10 0x10'}
    alert_rule_test:
      - eval_time: 7m
        alertname: FtqueueSchedulesFail
        exp_alerts:
          - exp_labels: {job: 'ftqueue', severity: 'warning'}
            exp_annotations:
              summary: "Schedules of cluster ftqueue cannot push"
              description: "Read why with 'ftq doctor' or 'ftq schedule list', and fix that; the cluster then pushes the latest missed run."
      - {eval_time: 20m, alertname: FtqueueSchedulesFail, exp_alerts: []}
      - eval_time: 12m
        alertname: FtqueueBatchesBlocked
        exp_alerts:
          - exp_labels: {job: 'ftqueue', severity: 'warning'}
            exp_annotations:
              summary: "Batches of cluster ftqueue are blocked"
              description: "Read why with 'ftq doctor'. Retry dead members or fix the rejection; 'ftq batch close NAME --always' or 'ftq batch remove NAME' also ends the wait."
      - {eval_time: 7m, alertname: FtqueueBatchesBlocked, exp_alerts: []}
      - {eval_time: 20m, alertname: FtqueueBatchesBlocked, exp_alerts: []}
  # Four queues stand still from the start. The follower's series, the pause and the first run of unknown length raise no alert.
  - interval: 1m
    input_series:
      - {series: 'ftqueue_raft_role{job="ftqueue", instance="n1:7301", role="leader"}', values: '1x40'}
      - {series: 'ftqueue_queue_held_groups{job="ftqueue", instance="n1:7301", queue="events"}', values: '1x25 stale'}
      - {series: 'ftqueue_queue_standstill_seconds{job="ftqueue", instance="n1:7301", queue="events", cause="groupHeld"}', values: '60+60x25 stale'}
      - {series: 'ftqueue_queue_standstill_seconds{job="ftqueue", instance="n1:7301", cause="groupHeld"}', values: '60+60x25 stale'}
    alert_rule_test:
      - {eval_time: 4m, alertname: FtqueueGroupsHeld, exp_alerts: []}
      - eval_time: 6m
        alertname: FtqueueGroupsHeld
        exp_alerts:
          - exp_labels: {job: 'ftqueue', queue: 'events', severity: 'warning'}
            exp_annotations:
              summary: "Groups of queue 'events' wait for their dead letters"
              description: "Find the job with 'ftq doctor' or 'ftq queue show LABEL'. Then run 'ftq queue retry LABEL ID', 'ftq queue delete LABEL ID', or 'ftq queue set LABEL --skip-dead on'."
          - exp_labels: {job: 'ftqueue', severity: 'warning'}
            exp_annotations:
              summary: "Groups of a queue wait for their dead letters"
              description: "Find the job with 'ftq doctor' or 'ftq queue show LABEL'. Then run 'ftq queue retry LABEL ID', 'ftq queue delete LABEL ID', or 'ftq queue set LABEL --skip-dead on'."
      - {eval_time: 20m, alertname: FtqueueQueueStuck, exp_alerts: []}
      - {eval_time: 28m, alertname: FtqueueGroupsHeld, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'ftqueue_raft_role{job="ftqueue", instance="n1:7301", role="leader"}', values: '1x10'}
      - {series: 'ftqueue_raft_role{job="ftqueue", instance="n2:7301", role="leader"}', values: '0x10'}
      - {series: 'ftqueue_relay_checkpoint_age_seconds{job="ftqueue", instance="n1:7301", checkpoint="a", database="shop"}', values: '0+60x10'}
      - {series: 'ftqueue_relay_checkpoint_age_seconds{job="ftqueue", instance="n1:7301", checkpoint="b", database="mail"}', values: '90x10'}
      - {series: 'ftqueue_relay_checkpoint_age_seconds{job="ftqueue", instance="n2:7301", checkpoint="b", database="mail"}', values: '0+60x10'}
    alert_rule_test:
      - {eval_time: 3m, alertname: FtqueueRelayMissing, exp_alerts: []}
      - eval_time: 4m
        alertname: FtqueueRelayMissing
        exp_alerts:
          - exp_labels: {job: 'ftqueue', checkpoint: 'a', database: 'shop', severity: 'warning'}
            exp_annotations:
              summary: "No relay has run for the database 'shop' for 4m 0s"
              description: "Committed jobs may wait in its outbox. Start a worker or relay, or read the error in its log. 'ftq doctor' has the remedy."

  - interval: 1m
    input_series:
      - {series: 'ftqueue_raft_role{job="ftqueue", instance="n1:7301", role="leader"}', values: '1x70'}
      - {series: 'ftqueue_raft_role{job="ftqueue", instance="n2:7301", role="leader"}', values: '0x70'}
      - {series: 'ftqueue_queue_standstill_seconds{job="ftqueue", instance="n1:7301", queue="mail", cause="noWorker"}', values: '0+60x30 stale'}
      - {series: 'ftqueue_queue_standstill_seconds{job="ftqueue", instance="n1:7301", queue="held", cause="paused"}', values: '0+60x70'}
      - {series: 'ftqueue_queue_standstill_seconds{job="ftqueue", instance="n1:7301", queue="report", cause="running"}', values: '0+60x70'}
      - {series: 'ftqueue_queue_standstill_seconds{job="ftqueue", instance="n2:7301", queue="other", cause="noWorker"}', values: '0+60x70'}
    alert_rule_test:
      - {eval_time: 14m, alertname: FtqueueQueueStuck, exp_alerts: []}
      - eval_time: 20m
        alertname: FtqueueQueueStuck
        exp_alerts:
          - exp_labels: {job: 'ftqueue', queue: 'mail', severity: 'warning'}
            exp_annotations:
              summary: "The work of queue 'mail' has stood still for 20m 0s"
              description: "Read the cause and the remedy with 'ftq doctor' or 'ftq queue show LABEL'."
      - {eval_time: 50m, alertname: FtqueueQueueStuck, exp_alerts: []}
      - eval_time: 65m
        alertname: FtqueueQueueStuck
        exp_alerts:
          - exp_labels: {job: 'ftqueue', queue: 'report', severity: 'warning'}
            exp_annotations:
              summary: "The work of queue 'report' has stood still for 1h 5m 0s"
              description: "Read the cause and the remedy with 'ftq doctor' or 'ftq queue show LABEL'."
