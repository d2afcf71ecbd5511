# What the alerts make of outages; promtool runs it.
rule_files: [../../../../../docs/notification-alerts.yaml]
evaluation_interval: 15s
tests:
  - name: Emails are due and none is finished
    interval: 1m
    input_series:
      - {series: 'notification_stuck_seconds{instance="a"}', values: 0 0 0 0 0}
      - {series: 'notification_stuck_seconds{instance="b"}', values: 0 60 120 180 240}
    alert_rule_test:
      - {eval_time: 3m, alertname: NotificationsStuck, exp_alerts: []}
      - eval_time: 4m
        alertname: NotificationsStuck
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: "Due work has made no progress for three minutes"}

  - name: Emails wait for their next attempt or their turn
    interval: 1m
    input_series:
      - {series: notification_stuck_seconds, values: 0x10}
      - {series: notification_oldest_waiting_seconds, values: 0+60x10}
    alert_rule_test:
      - {eval_time: 10m, alertname: NotificationsStuck, exp_alerts: []}
      - {eval_time: 10m, alertname: NotificationsNotMeasured, exp_alerts: []}

  - name: No instance reaches its database or Kafka
    interval: 1m
    input_series:
      - {series: 'notification_stuck_seconds{instance="a"}', values: 0 NaN NaN NaN}
      - {series: 'notification_stuck_seconds{instance="b"}', values: 0 0 NaN NaN}
      - {series: 'notification_last_progress_seconds{instance="a"}', values: 1x3}
    alert_rule_test:
      - {eval_time: 2m, alertname: NotificationsNotMeasured, exp_alerts: []}
      - eval_time: 4m
        alertname: NotificationsNotMeasured
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: "No notification-service is up and connected to its database and Kafka"}

  - name: order-service refuses to tell addresses
    interval: 1m
    input_series:
      - {series: notification_unaddressed_total, values: 0+6x20}
    alert_rule_test:
      - {eval_time: 5m, alertname: EmailsWithoutAddress, exp_alerts: []}
      - eval_time: 15m
        alertname: EmailsWithoutAddress
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: "Address lookups at order-service are failing"}

  - name: The provider is away for a minute and a half
    interval: 30s
    input_series:
      - {series: 'notification_paused{reason="outage"}', values: 1 1 0x20}
      - {series: notification_giving_up, values: 0 0 1 0x19}
    alert_rule_test:
      - {eval_time: 1m, alertname: ProviderNotCalled, exp_alerts: []}
      - {eval_time: 1m, alertname: ProviderGivenUp, exp_alerts: []}
      - {eval_time: 3m, alertname: ProviderNotCalled, exp_alerts: []}

  - name: The provider stays away
    interval: 30s
    input_series:
      - {series: 'notification_paused{reason="outage"}', values: 1 1 0x30}
      - {series: notification_giving_up, values: 0 0 1x30}
    alert_rule_test:
      - eval_time: 2m
        alertname: ProviderNotCalled
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "Sending is suspended by an outage, a quota or an operator"}
      - {eval_time: 10m, alertname: ProviderGivenUp, exp_alerts: []}
      - eval_time: 11m
        alertname: ProviderGivenUp
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: "A provider outage is turning waiting emails into dead letters"}

  - name: the dead letters cannot be classified
    interval: 1m
    input_series:
      - {series: notification_dead_letters_open, values: 40x20}
      - {series: notification_dead_letters_needing_operator, values: _x20}
    alert_rule_test:
      - eval_time: 16m
        alertname: DeadLettersOpen
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "Dead letters are waiting for an operator"}

  - name: Kabar will retry all dead letters, until one needs an operator
    interval: 1m
    input_series:
      - {series: notification_dead_letters_open, values: 40x40}
      - {series: notification_dead_letters_needing_operator, values: 0x19 1x20}
    alert_rule_test:
      - {eval_time: 34m, alertname: DeadLettersOpen, exp_alerts: []}
      - eval_time: 35m
        alertname: DeadLettersOpen
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "Dead letters are waiting for an operator"}

  - name: a wrong address has waited for over a week
    interval: 1m
    input_series:
      - {series: notification_dead_letters_open, values: 1x20}
      - {series: notification_dead_letters_needing_attention, values: 1x20}
      - {series: notification_dead_letters_oldest_seconds, values: 700000x20}
      - {series: notification_dead_letters_needing_operator, values: 0x20}
      - {series: notification_dead_letters_needing_operator_oldest_seconds, values: 0x20}
    alert_rule_test:
      - {eval_time: 20m, alertname: DeadLettersOpen, exp_alerts: []}
      - {eval_time: 20m, alertname: DeadLettersOld, exp_alerts: []}

  - name: of 120 sent emails an hour, 11 bounce, and then order-service also rejects 4
    interval: 1m
    input_series:
      - {series: notification_sent_total, values: 0+2x80}
      - {series: 'notification_dead_lettered_total{cause="REJECTED"}', values: 0x80}
      - {series: notification_wrong_addresses_last_hour, values: 9x60 11x20}
      - {series: orders_wrong_recipients_last_hour, values: _x70 4x10}
    alert_rule_test:
      - {eval_time: 10m, alertname: ManyWrongAddresses, exp_alerts: []}
      - {eval_time: 68m, alertname: ManyWrongAddresses, exp_alerts: []}
      - eval_time: 75m
        alertname: ManyWrongAddresses
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "Unusually many addresses were wrong in the last hour"}
  - name: Tasks keep failing on two instances
    interval: 1m
    input_series:
      - {series: 'notification_tasks_failing{instance="a"}', values: 0 2x9}
      - {series: 'notification_tasks_failing{instance="b"}', values: 0 0 1x8}
    alert_rule_test:
      - {eval_time: 5m, alertname: TaskFailing, exp_alerts: []}
      - eval_time: 6m
        alertname: TaskFailing
        exp_alerts:
          - exp_labels: {severity: warning, service: notification-service}
            exp_annotations: {summary: "A periodic task of notification-service keeps failing"}
