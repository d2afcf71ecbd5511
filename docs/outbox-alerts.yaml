# Prometheus alert rules for the outbox; the runbooks are in docs/operations/alerts.md.
# Every relay measures the same outbox, so the rules take the maximum.
groups:
  - name: outbox
    rules:
      - alert: OutboxNotMeasured
        expr: absent(outbox_pending >= 0)
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "No relay is up and connected to the outbox"}
      - alert: OutboxNotPublishing
        expr: max(outbox_oldest_age_seconds) > 60 and max(outbox_paused) == 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "Due events are not being published"}
      - alert: OutboxBehind
        expr: max(outbox_oldest_age_seconds) > 10 and max(outbox_paused) == 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "Events are published more than 10 seconds late"}
      - alert: OutboxParked
        expr: max(outbox_parked) > 0
        labels: {severity: warning}
        annotations: {summary: "Parked events are blocking their aggregates"}
      - alert: OutboxPaused
        expr: max(outbox_paused) == 1
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "The relays have been paused for 15 minutes"}
      - alert: OutboxArchiveRunsOut
        expr: max(outbox_archive_days_ahead) < 3
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "Fewer than 3 future archive partitions exist"}
      - alert: OutboxNotCleaned
        expr: max(outbox_dead_tuples) > 1e6
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "Vacuum is not removing published outbox rows"}
      - alert: OutboxHeldSnapshot
        expr: max(outbox_oldest_xmin_age) > 1e6
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "An old transaction or snapshot is blocking vacuum"}
      - alert: OutboxDoorbellDeaf
        expr: max(outbox_doorbell_deaf) == 1
        for: 10m
        labels: {severity: info}
        annotations: {summary: "A relay receives no wake-up notifications"}
      - alert: OutboxRepeats
        expr: sum(increase(outbox_repeats_total{cause="unsettled"}[15m])) > 1000
        labels: {severity: warning}
        annotations: {summary: "Failed commits are causing duplicate events"}
      - alert: TaskFailing
        expr: max(outbox_tasks_failing) > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "A periodic task of outbox-relay keeps failing"}
