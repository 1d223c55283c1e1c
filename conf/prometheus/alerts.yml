# Alert rules for FTQueue. The manual says how to use them in operating/monitoring.md. Adapt to your queues: the age in
# FtqueueItemsWaitLong and FtqueuePausedQueueWaits, the rest of the disk in FtqueueDiskFills, the ratio in FtqueueJobsFail.
# Each cluster is one job, and the names of these jobs begin with "ftqueue". A target that showed the metrics of an outbox relay
# in the last day is not taken for a node.
groups:
  - name: ftqueue-nodes
    rules:
      - alert: FtqueueNoLeader
        expr: sum by (job) (ftqueue_ready or 0 * (up{job=~"ftqueue.*"} unless on (job, instance) last_over_time(ftqueue_outbox_ready[1d]))) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Cluster {{ $labels.job }} serves no requests
          description: Start the nodes that are down until a majority runs; 'ftq cluster status' and 'ftq doctor' tell what is missing.

      # One of several clusters is missed for a day; the only one, until it is back.
      - alert: FtqueueNodesGone
        expr: >-
          group by (job) (last_over_time(ftqueue_ready[1d])) unless on (job) up
          or on () absent(ftqueue_ready or (up{job=~"ftqueue.*"} unless on (job, instance) last_over_time(ftqueue_outbox_ready[1d])))
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: Prometheus finds no node of {{ with $labels.job }}cluster {{ . }}{{ else }}any cluster{{ end }}
          description: Check whether its machines or pods exist, and the service discovery; if all data is lost, follow operating/backups.md.

      - alert: FtqueueNodeDown
        expr: (up{job=~"ftqueue.*"} unless on (job, instance) last_over_time(ftqueue_outbox_ready[1d])) == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.instance }} does not answer
          description: Start it again; if it refuses, the last lines of its log say why.

      - alert: FtqueueNodeNotReady
        expr: ftqueue_ready == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.instance }} runs, but serves no requests
          description: "Read the reason: curl http://{{ $labels.instance }}/readyz; with TLS, curl --cacert authority.crt https://{{ $labels.instance }}/readyz"

      - alert: FtqueueMetricsHidden
        expr: ftqueue_ready == 1 unless on (job, instance) ftqueue_queues
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.instance }} shows Prometheus only a part of its metrics
          description: Most alerts cannot fire. Grant the right 'monitor' to the name of Prometheus's access key.

      - alert: FtqueueDiskHangs
        expr: max_over_time(ftqueue_disk_wait_seconds[2m]) >= 3
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.instance }} has waited seconds for its disk
          description: Check the disk and the kernel's log on that machine; the node continues when its disk does.

      - alert: FtqueueDiskSlow
        expr: ftqueue_disk_fsync_seconds >= 0.2
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The disk of node {{ $labels.instance }} is slow
          description: Requests and elections wait for its fsyncs. Check the disk's load and its limits, such as burst credits.

      - alert: FtqueueClockWrong
        expr: abs(ftqueue_clock_offset_seconds) > 2 or ftqueue_clock_spread_seconds > 2
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The clock of {{ $labels.instance }} differs from those of other nodes
          description: Synchronize it; a second wrong clock would make dated jobs early or late, as reference/time.md says.

      - alert: FtqueueInternalError
        expr: increase(ftqueue_internal_errors_total[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.instance }} has met a bug in FTQueue
          description: No data has changed. Its log has the stack trace, and operating/halts.md says what fails meanwhile.

      - alert: FtqueueLogNotRead
        expr: increase(ftqueue_output_lines_dropped_total[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.instance }} drops log and audit lines
          description: Its standard output is read too slowly or not at all; check the journal or the log collector.

      - alert: FtqueueMemberMissing
        expr: >-
          ftqueue_raft_last_heard_seconds > 30
          and on (job, instance) ftqueue_raft_role{role="leader"} == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The leader has not heard from {{ $labels.peer }} for {{ $value | humanizeDuration }}
          description: Start {{ $labels.peer }} or fix its network; if its machine is lost, 'ftq cluster replace' puts another in its place.

      - alert: FtqueueReplicaBehind
        expr: ftqueue_raft_follower_lag_entries > 1000
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.peer }} is {{ $value }} log entries behind"
          description: Check whether the disk, the CPU or the network of {{ $labels.peer }} is too slow; until it has caught up, one more failure may stop the cluster.

      - alert: FtqueueLeaderChangesOften
        expr: max by (job) (increase(ftqueue_raft_leader_changes_total[15m])) > 4
        labels: {severity: warning}
        annotations:
          summary: Cluster {{ $labels.job }} changed its leader {{ $value | humanize }} times in 15 minutes
          description: Look for slow disks, saturated CPUs and lost packets with 'ftq doctor'; where the network is slow, raise the election timeouts.

      - alert: FtqueueCertificateEnds
        expr: ftqueue_certificate_end_time_seconds - time() < 30 * 86400
        # cert-manager renews at 30 days, and the new file takes some minutes to arrive.
        for: 6h
        labels: {severity: warning}
        annotations:
          summary: The certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}
          description: Renew it with 'ftq init' and 'ftq node install', or with 'ftq cert renew'; the node reads the new file without a restart.

      - alert: FtqueueCertificateRenewalRefused
        expr: ftqueue_certificate_renewal_refused == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} refuses its new certificate files'
          description: Its log says why. It uses the old certificate; fix the files before it restarts.

  - name: ftqueue-access
    rules:
      - alert: FtqueueCaEnds
        expr: min by (job) (ftqueue_ca_end_time_seconds) - time() < 60 * 86400
        labels: {severity: warning}
        annotations:
          summary: The CA of cluster {{ $labels.job }} expires within 60 days, or has expired
          description: Change the CA as operating/security.md says; Python, curl and Prometheus refuse the nodes once it has expired.

      - alert: FtqueueClientCertificateEnds
        expr: ftqueue_client_certificate_end_time_seconds - time() < 14 * 86400
        labels: {severity: warning}
        annotations:
          summary: The certificate of a client of {{ $labels.instance }} expires within 14 days, or has expired
          description: The node's log names the client; renew its certificate, and let it connect again.

      - alert: FtqueueAccessKeyEnds
        expr: min by (job) (ftqueue_access_key_end_time_seconds) - time() < 14 * 86400
        labels: {severity: warning}
        annotations:
          summary: An access key of cluster {{ $labels.job }} expires within 14 days
          description: Find it with 'ftq access keys', give its client a new key, and revoke the old one.

      # One denial raises no alert. A client that is restarted every 5 minutes does.
      - alert: FtqueueAccessDenied
        expr: >-
          sum by (job) (increase(ftqueue_rejections_total{reason="ACCESS_DENIED"}[10m])) > 0
          or sum by (job) (increase(ftqueue_certificates_refused_total[10m])) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Cluster {{ $labels.job }} keeps denying requests or connections
          description: The nodes' logs name the client and the cause; grant the right, renew the key or certificate, or stop the client.

  - name: ftqueue-backups
    rules:
      # For hourly backups; for daily ones, write 1d and 86400. A restarted node shows 0, hence the range.
      - alert: FtqueueBackupOld
        expr: time() - max by (job) (max_over_time(ftqueue_backup_time_seconds[2h])) > 7200
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: Cluster {{ $labels.job }} has had no backup for hours
          description: Read why with 'journalctl -u ftq-backup' or in the log of the CronJob; operating/backups.md says how to schedule backups.

  - name: ftqueue-outbox
    rules:
      # Give the relays of each database a job of their own. They are missed for a day.
      - alert: FtqueueRelayGone
        expr: group by (job) (last_over_time(ftqueue_outbox_ready[1d])) unless on (job) ftqueue_outbox_ready
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: No outbox relay of {{ $labels.job }} answers
          description: Start a relay; until then, jobs wait in the database.

      - alert: FtqueueRelayNotReady
        expr: ftqueue_outbox_ready == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Outbox relay {{ $labels.instance }} is not ready
          description: Read the reason with curl http://{{ $labels.instance }}/readyz

      - alert: FtqueueRelayStuck
        expr: max by (job) (ftqueue_outbox_age_seconds) > 300
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: Jobs have waited in the outbox of {{ $labels.job }} for over 5 minutes
          description: Read the relay's log, or list the rows with ftq outbox unsent.

  - name: ftqueue-room
    rules:
      - alert: FtqueueShortOfRoom
        expr: ftqueue_short_of_room == 1
        labels: {severity: critical}
        annotations:
          summary: Node {{ $labels.instance }} has little disk or memory left, and refuses pushes while it leads
          description: Let consumers take items or purge unneeded ones, and give the node more disk or heap.

      - alert: FtqueueNearLimit
        expr: ftqueue_space_used_bytes >= 0.8 * ftqueue_space_limit_bytes
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.instance }} has used 80 % of its {{ $labels.resource }} limit
          description: Run ftq doctor to see the largest queues; consume or purge them, or add space, as operating/full-cluster.md says.

      - alert: FtqueueDiskFills
        expr: ftqueue_disk_free_bytes / ftqueue_disk_size_bytes < 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The disk of {{ $labels.instance }} has {{ $value | humanizePercentage }} left
          description: Free space on it or enlarge it before the node refuses pushes.

      - alert: FtqueueItemsRefused
        expr: sum by (job, reason) (increase(ftqueue_rejections_total{reason=~"LIMIT_EXCEEDED|NO_SPACE|MAILBOX_FULL"}[5m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "Cluster {{ $labels.job }} refuses requests: {{ $labels.reason }}"
          description: Find the full queue with 'ftq top --sort size' and let it be emptied, or raise the limit with 'ftq queue limits'.

      # 80 % of the limit of the cluster, or of the limit of one identity.
      - alert: FtqueueManySessions
        expr: >-
          max by (job) (ftqueue_sessions) > 80000
          or
          max by (job) (ftqueue_sessions_of_busiest_identity) > 16000
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Cluster {{ $labels.job }} is near a limit of sessions
          description: Find the client that leaves them open with 'ftq session list', and close them with 'ftq session close'.

  - name: ftqueue-chunks
    rules:
      - alert: FtqueueChunksMissing
        expr: ftqueue_chunks_missing > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.instance }} has damaged or missing chunks, and gets no copy
          description: Start the nodes that are down, since they may have a valid copy; /readyz?verbose names the chunks.

      - alert: FtqueueChunksRepaired
        expr: increase(ftqueue_chunks_repaired_total[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.instance }} has repaired damaged or missing chunks
          description: Nothing is lost; check its disk with dmesg and smartctl, and replace the node if that is failing.

      - alert: FtqueueQueuesStalled
        expr: max by (job) (ftqueue_stalled_queues) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Queues of cluster {{ $labels.job }} wait for a chunk that no node has
          description: Start the nodes that are down, or give one of them a copy of the chunk file as operating/full-cluster.md says; /readyz?verbose names the queues. If no copy is left anywhere, 'ftq queue skip-lost LABEL' deletes the items of the chunk.

  - name: ftqueue-queues
    rules:
      # Only the leader sees all workers and refusals. A pause is on purpose. A run of unknown length gets the default timeout of workers.
      # A blocked batch and a held group have alerts of their own.
      - alert: FtqueueQueueStuck
        expr: >-
          max by (job, queue) (
          (ftqueue_queue_standstill_seconds{cause!~"paused|groupPaused|running|batchBlocked|groupHeld"} > 900
          or ftqueue_queue_standstill_seconds{cause="running"} > 3600)
          and on (job, instance) ftqueue_raft_role{role="leader"} == 1)
        labels: {severity: warning}
        annotations:
          summary: The work of {{ with $labels.queue }}queue '{{ . }}'{{ else }}a queue{{ end }} has stood still for {{ $value | humanizeDuration }}
          description: Read the cause and the remedy with 'ftq doctor' or 'ftq queue show LABEL'.

      - alert: FtqueueRelayMissing
        expr: >-
          max by (job, database, checkpoint) (ftqueue_relay_checkpoint_age_seconds > 180
          and on (job, instance) ftqueue_raft_role{role="leader"} == 1)
        labels: {severity: warning}
        annotations:
          summary: No relay has run for the database '{{ $labels.database }}' for {{ $value | humanizeDuration }}
          description: Committed jobs may wait in its outbox. Start a worker or relay, or read the error in its log. 'ftq doctor' has the remedy.

      # The second series covers the queues without series of their own.
      - alert: FtqueueGroupsHeld
        expr: >-
          max by (job, queue) (ftqueue_queue_held_groups) > 0
          or max by (job, queue) (ftqueue_queue_standstill_seconds{cause="groupHeld", queue=""}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Groups of {{ with $labels.queue }}queue '{{ . }}'{{ else }}a queue{{ end }} wait for their dead letters
          description: Find the job with 'ftq doctor' or 'ftq queue show LABEL'. Then run 'ftq queue retry LABEL ID', 'ftq queue delete LABEL ID', or 'ftq queue set LABEL --skip-dead on'.

      # Items in dead-letter queues wait for a person. A pause has the next alerts.
      # More workers do not help a tenant that its own limit holds back. Such a tenant is deliverable only for moments.
      - alert: FtqueueItemsWaitLong
        expr: >-
          (max by (job, queue) (min_over_time(ftqueue_queue_oldest_deliverable_seconds{queue!~".+[.]dead"}[5m]))
          or max by (job, queue) (ftqueue_queue_oldest_ready_seconds{queue!~".+[.]dead"})) > 3600
          unless on (job, queue) ftqueue_queue_paused == 1
          unless on (job, queue) ftqueue_queue_for_dead_letters == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: An item of queue '{{ $labels.queue }}' has been ready for {{ $value | humanizeDuration }}
          description: Read the cause and the remedy with 'ftq queue show LABEL'.

      - alert: FtqueuePausedGroupWaits
        expr: max by (job, queue) (ftqueue_queue_oldest_paused_seconds) > 3600
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: A group of queue '{{ $labels.queue }}' is paused, and an item has been ready for {{ $value | humanizeDuration }}
          description: Find it with 'ftq group list LABEL', and if the pause is no longer needed, end it with 'ftq group resume LABEL KEY'.

      - alert: FtqueueGroupNearlyFull
        expr: max by (job, queue) (ftqueue_queue_fullest_group_ratio) >= 0.9
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A group of queue '{{ $labels.queue }}' has {{ $value | humanizePercentage }} of its limit on items
          description: Pushes beyond the limit are refused. Find the group with 'ftq group list LABEL'; let it run faster, purge it, or raise --group-max-items.

      - alert: FtqueuePausedQueueWaits
        expr: >-
          max by (job, queue) (ftqueue_queue_oldest_ready_seconds{queue!~".+[.]dead"}) > 3600
          and on (job, queue) ftqueue_queue_paused == 1
          unless on (job, queue) ftqueue_queue_for_dead_letters == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: Queue '{{ $labels.queue }}' is paused, and an item has been ready for {{ $value | humanizeDuration }}
          description: If the pause is no longer needed, end it with 'ftq queue resume LABEL'.

  # Queues without series of their own raise these alerts without a name. The totals cover destroyed queues.
  - name: ftqueue-jobs
    rules:
      # One failure stays in the ratio for 10 minutes at most, so it raises no alert.
      - alert: FtqueueJobsFail
        expr: >-
          max by (job, queue) (ftqueue_queue_failure_ratio) > 0.25
          or on (job)
          max by (job) (rate(ftqueue_failed_attempts_total[5m])
          / (rate(ftqueue_failed_attempts_total[5m]) + rate(ftqueue_acknowledged_items_total[5m]))) > 0.25
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Many attempts fail in {{ with $labels.queue }}queue '{{ . }}'{{ else }}a queue{{ end }}
          description: Read why with 'ftq queue items LABEL --state retrying', or '--state dead'; the console lists failing queues first.

      # One deployment returns its running jobs once. A job that is excused again and again returns at least every 10 minutes.
      - alert: FtqueueJobsReturnUncounted
        expr: max by (job) (increase(ftqueue_uncounted_returns_total[15m])) > 0
        for: 45m
        labels: {severity: warning}
        annotations:
          summary: Workers keep giving jobs back uncounted
          description: A worker is broken or restarts again and again; read the workers' logs, or 'ftq queue items LABEL --state retrying'.

      - alert: FtqueueDeadLetters
        expr: >-
          max by (job, queue) (ftqueue_queue_recently_dead_lettered_items) > 0
          or max by (job, queue) (delta(ftqueue_queue_dead_items{queue!=""}[15m])) > 0
          or on (job) max by (job) (increase(ftqueue_dead_lettered_items_total[5m])) > 0
        labels: {severity: warning}
        annotations:
          summary: Items of {{ with $labels.queue }}queue '{{ . }}'{{ else }}a queue{{ end }} were dead-lettered
          description: Read why they failed with 'ftq queue items LABEL --state dead', fix that, and return them with 'ftq queue retry LABEL --all'.

      - alert: FtqueueItemsDropped
        expr: >-
          max by (job, queue) (ftqueue_queue_recently_dropped_items) > 0
          or on (job) max by (job) (increase(ftqueue_dropped_items_total[5m])) > 0
        labels: {severity: warning}
        annotations:
          summary: Items of {{ with $labels.queue }}queue '{{ . }}'{{ else }}a queue{{ end }} were dropped unprocessed
          description: They expired, or were skipped with a lost chunk; start more workers, or raise the time to live or the SQS retention period.

      - alert: FtqueueSchedulesFail
        expr: max by (job) (ftqueue_failing_schedules) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: Schedules of cluster {{ $labels.job }} cannot push
          description: Read why with 'ftq doctor' or 'ftq schedule list', and fix that; the cluster then pushes the latest missed run.

      - alert: FtqueueBatchesBlocked
        expr: max by (job) (ftqueue_blocked_batches) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Batches of cluster {{ $labels.job }} are blocked
          description: Read why with 'ftq doctor'. Retry dead members or fix the rejection; 'ftq batch close NAME --always' or 'ftq batch remove NAME' also ends the wait.
