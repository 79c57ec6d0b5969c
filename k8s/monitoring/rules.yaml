# Rules for Prometheus, for the alerts of docs/alerts.md: add this file to rule_files. Metrics with the label experiment come only from
# the leader, so the rules sum or compare them over all coordinators. Nothing is published at the address in runbook_url: replace it
# with that of your copy of the manual.
groups:
  - name: kelvin
    rules:
      - alert: KelvinNoLeader
        expr: (sum(kelvin_leader) or vector(0)) != 1
        for: 30s
        labels: {severity: page}
        annotations:
          summary: "No coordinator leads, or several say that they do: trainings stand still"
          runbook_url: https://github.com/kelvin-ebm/kelvin/blob/main/docs/alerts.md#kelvinnoleader
      - alert: KelvinLeaderChanges
        expr: max(increase(kelvin_raft_term_changes_total[1h])) > 1
        labels: {severity: warn}
        annotations:
          summary: "The leader has changed more than once within an hour: a disk or a network is too slow"
          runbook_url: https://github.com/kelvin-ebm/kelvin/blob/main/docs/alerts.md#kelvinleaderchanges
      - alert: KelvinCoordinatorCutOff
        # A coordinator that is cut off soon refuses the scraper's token, so failed scrapes count too.
        expr: kelvin_raft_last_contact_seconds > 5 or (up == 0 and on (job, instance) last_over_time(kelvin_leader[1d]))
        for: 1m
        labels: {severity: warn}
        annotations:
          summary: "{{ $labels.instance }} does not hear the leader, or does not answer"
          runbook_url: https://github.com/kelvin-ebm/kelvin/blob/main/docs/alerts.md#kelvincoordinatorcutoff
      - alert: KelvinSlowCommits
        expr: rate(kelvin_raft_commit_seconds_sum[5m]) / rate(kelvin_raft_commit_seconds_count[5m]) > 0.05
        for: 10m
        labels: {severity: warn}
        annotations:
          summary: "Commits on {{ $labels.instance }} take more than 50 ms: its disk is too slow or too busy"
          runbook_url: https://github.com/kelvin-ebm/kelvin/blob/main/docs/alerts.md#kelvinslowcommits
      - alert: KelvinCannotStore
        expr: kelvin_disk_fault > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} cannot store checkpoints: `coordinator get members` says what is wrong with its disk"
          runbook_url: https://github.com/kelvin-ebm/kelvin/blob/main/docs/alerts.md#kelvincannotstore
      - alert: KelvinBlobDamaged
        expr: increase(kelvin_blob_corrupt_total[1h]) > 0
        labels: {severity: warn}
        annotations:
          summary: "{{ $labels.instance }} found a damaged file and fetches another copy: look at its disk"
          runbook_url: https://github.com/kelvin-ebm/kelvin/blob/main/docs/alerts.md#kelvinblobdamaged
      - alert: KelvinBlobsMissing
        expr: kelvin_blobs_missing > 0
        for: 10m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} lacks files: another loss could be for good"
          runbook_url: https://github.com/kelvin-ebm/kelvin/blob/main/docs/alerts.md#kelvinblobsmissing
      - alert: KelvinExperimentEnded
        expr: max by (phase) (kelvin_experiments{phase=~"failed|inconsistent|degraded"}) > 0
        labels: {severity: warn}
        annotations:
          summary: "{{ $value }} experiments are {{ $labels.phase }}: `coordinator get experiments` says why"
          runbook_url: https://github.com/kelvin-ebm/kelvin/blob/main/docs/alerts.md#kelvinexperimentended
      - alert: KelvinExperimentWaits
        expr: max(kelvin_experiments{phase="waiting"}) > 0
        for: 15m
        labels: {severity: warn}
        annotations:
          summary: "An experiment has waited for a quarter of an hour: `coordinator get experiments` says for what"
          runbook_url: https://github.com/kelvin-ebm/kelvin/blob/main/docs/alerts.md#kelvinexperimentwaits
      - alert: KelvinNobodyIsTold
        expr: max(kelvin_notices_waiting) > 0
        for: 15m
        labels: {severity: warn}
        annotations:
          summary: "A webhook or program has not taken news of experiments for a quarter of an hour"
          runbook_url: https://github.com/kelvin-ebm/kelvin/blob/main/docs/alerts.md#kelvinnobodyistold
      - alert: KelvinNoSteps
        expr: sum by (experiment) (rate(kelvin_step_seconds_count[10m])) == 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.experiment }} makes no steps"
          runbook_url: https://github.com/kelvin-ebm/kelvin/blob/main/docs/alerts.md#kelvinnosteps
      - alert: KelvinRestarts
        expr: max by (experiment) (kelvin_restarts_without_progress) >= 3
        for: 1m
        labels: {severity: warn}
        annotations:
          summary: "{{ $labels.experiment }} keeps restarting without a new checkpoint"
          runbook_url: https://github.com/kelvin-ebm/kelvin/blob/main/docs/alerts.md#kelvinrestarts
      - alert: KelvinReplicasLost
        expr: sum by (experiment) (increase(kelvin_lease_expired_total[1h])) > 3
        labels: {severity: warn}
        annotations:
          summary: "{{ $labels.experiment }} has lost {{ $value }} replicas within an hour"
          runbook_url: https://github.com/kelvin-ebm/kelvin/blob/main/docs/alerts.md#kelvinreplicaslost
      - alert: KelvinBadCard
        expr: max by (replica, card, fault) (kelvin_card_fault) > 0
        labels: {severity: warn}
        annotations:
          summary: "The card of replica {{ $labels.replica }} is {{ $labels.fault }}: `coordinator get machines` says more"
          runbook_url: https://github.com/kelvin-ebm/kelvin/blob/main/docs/alerts.md#kelvinbadcard
      - alert: KelvinTrainingGetsWorse
        expr: max by (experiment, kind) (kelvin_trouble) > 0
        for: 5m
        labels: {severity: warn}
        annotations:
          summary: "{{ $labels.experiment }} has gone wrong ({{ $labels.kind }}): `coordinator logs {{ $labels.experiment }}` says since when and what to change"
          runbook_url: https://github.com/kelvin-ebm/kelvin/blob/main/docs/alerts.md#kelvintraininggetsworse
      - alert: KelvinCertificateExpires
        expr: kelvin_certificate_expiry_timestamp_seconds - time() < 30 * 86400
        labels: {severity: warn}
        annotations:
          summary: "The certificate of {{ $labels.instance }} expires within 30 days: coordinator certs renew"
          runbook_url: https://github.com/kelvin-ebm/kelvin/blob/main/docs/alerts.md#kelvincertificateexpires
      - alert: KelvinBackupOld
        expr: time() - max(kelvin_backup_timestamp_seconds) > 2 * max(kelvin_backup_interval_seconds)
        for: 1h
        labels: {severity: warn}
        annotations:
          summary: "The last good backup is older than two intervals: the leader's log says why"
          runbook_url: https://github.com/kelvin-ebm/kelvin/blob/main/docs/alerts.md#kelvinbackupold
      - alert: KelvinPanics
        expr: increase(kelvin_http_panics_total[1h]) > 0
        labels: {severity: warn}
        annotations:
          summary: "A request panicked on {{ $labels.instance }}: its log has the place"
          runbook_url: https://github.com/kelvin-ebm/kelvin/blob/main/docs/alerts.md#kelvinpanics
