# Scenarios for `promtool test rules`.
rule_files: [../../../../../docs/outbox-alerts.yaml]
evaluation_interval: 15s
tests:
  - name: One relay loses its database, then the other
    interval: 1m
    input_series:
      - {series: 'outbox_pending{instance="a"}', values: 0 NaN NaN NaN NaN NaN NaN NaN}
      - {series: 'outbox_pending{instance="b"}', values: 0 0 0 0 NaN NaN NaN NaN}
    alert_rule_test:
      - {eval_time: 5m, alertname: OutboxNotMeasured, exp_alerts: []}
      - eval_time: 7m
        alertname: OutboxNotMeasured
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: "No relay is up and connected to the outbox"}

  - name: Kafka is down
    interval: 1m
    input_series:
      - {series: 'outbox_oldest_age_seconds', values: 0+60x10}
      - {series: 'outbox_paused', values: 0x10}
    alert_rule_test:
      - {eval_time: 2m, alertname: OutboxNotPublishing, exp_alerts: []}
      - eval_time: 4m
        alertname: OutboxNotPublishing
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: "Due events are not being published"}

  - name: The relays are slow
    interval: 1m
    input_series:
      - {series: 'outbox_oldest_age_seconds', values: 0 20x10}
      - {series: 'outbox_paused', values: 0x11}
    alert_rule_test:
      - {eval_time: 10m, alertname: OutboxNotPublishing, exp_alerts: []}
      - {eval_time: 5m, alertname: OutboxBehind, exp_alerts: []}
      - eval_time: 7m
        alertname: OutboxBehind
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "Events are published more than 10 seconds late"}

  - name: An operator has paused the relays
    interval: 1m
    input_series:
      - {series: 'outbox_oldest_age_seconds', values: 0+60x20}
      - {series: 'outbox_paused', values: 1x20}
    alert_rule_test:
      - {eval_time: 20m, alertname: OutboxNotPublishing, exp_alerts: []}
      - {eval_time: 20m, alertname: OutboxBehind, exp_alerts: []}
      - {eval_time: 14m, alertname: OutboxPaused, exp_alerts: []}
      - eval_time: 16m
        alertname: OutboxPaused
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "The relays have been paused for 15 minutes"}

  - name: Two relays report one parked event until it is retried
    interval: 1m
    input_series:
      - {series: 'outbox_parked{instance="a"}', values: 0 1 0}
      - {series: 'outbox_parked{instance="b"}', values: 0 1 0}
    alert_rule_test:
      - {eval_time: 0m, alertname: OutboxParked, exp_alerts: []}
      - eval_time: 1m
        alertname: OutboxParked
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "Parked events are blocking their aggregates"}
      - {eval_time: 2m, alertname: OutboxParked, exp_alerts: []}

  - name: No archive partitions are created
    interval: 1m
    input_series:
      - {series: 'outbox_archive_days_ahead', values: 3x20 2x20}
    alert_rule_test:
      - {eval_time: 20m, alertname: OutboxArchiveRunsOut, exp_alerts: []}
      - eval_time: 40m
        alertname: OutboxArchiveRunsOut
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "Fewer than 3 future archive partitions exist"}

  - name: A long transaction blocks vacuum
    interval: 1m
    input_series:
      - {series: 'outbox_dead_tuples', values: 0+200000x30}
      - {series: 'outbox_oldest_xmin_age', values: 0+200000x30}
    alert_rule_test:
      - {eval_time: 20m, alertname: OutboxNotCleaned, exp_alerts: []}
      - {eval_time: 20m, alertname: OutboxHeldSnapshot, exp_alerts: []}
      - eval_time: 22m
        alertname: OutboxNotCleaned
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "Vacuum is not removing published outbox rows"}
      - eval_time: 22m
        alertname: OutboxHeldSnapshot
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "An old transaction or snapshot is blocking vacuum"}

  - name: One relay is behind a transaction pooler
    interval: 1m
    input_series:
      - {series: 'outbox_doorbell_deaf{instance="a"}', values: 0x12}
      - {series: 'outbox_doorbell_deaf{instance="b"}', values: 1x12}
    alert_rule_test:
      - {eval_time: 9m, alertname: OutboxDoorbellDeaf, exp_alerts: []}
      - eval_time: 11m
        alertname: OutboxDoorbellDeaf
        exp_alerts:
          - exp_labels: {severity: info}
            exp_annotations: {summary: "A relay receives no wake-up notifications"}

  - name: A large replay is followed by failing commits
    interval: 1m
    input_series:
      - {series: 'outbox_repeats_total{cause="replayed"}', values: 0+5000x30}
      - {series: 'outbox_repeats_total{cause="unsettled"}', values: 0x15 0+200x14}
    alert_rule_test:
      - {eval_time: 15m, alertname: OutboxRepeats, exp_alerts: []}
      - eval_time: 30m
        alertname: OutboxRepeats
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "Failed commits are causing duplicate events"}
  - name: Tasks keep failing on two instances
    interval: 1m
    input_series:
      - {series: 'outbox_tasks_failing{instance="a"}', values: 0 2x9}
      - {series: 'outbox_tasks_failing{instance="b"}', values: 0 0 1x8}
    alert_rule_test:
      - {eval_time: 5m, alertname: TaskFailing, exp_alerts: []}
      - eval_time: 6m
        alertname: TaskFailing
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "A periodic task of outbox-relay keeps failing"}
