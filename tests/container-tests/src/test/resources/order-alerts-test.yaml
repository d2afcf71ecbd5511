# Scenarios for `promtool test rules`.
rule_files: [../../../../../docs/order-alerts.yaml]
evaluation_interval: 15s
tests:
  - name: An early shipment succeeds when it is retried, but a payment stays rejected
    interval: 1m
    input_series:
      - {series: 'orders_rejected_reports{instance="a"}', values: 0 1 1 0 0 1x9}
      - {series: 'orders_rejected_reports{instance="b"}', values: 0 1 1 0 0 NaN NaN NaN NaN NaN NaN NaN}
    alert_rule_test:
      - {eval_time: 7m, alertname: ReportsRejected, exp_alerts: []}
      - eval_time: 11m
        alertname: ReportsRejected
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "The shop's reports were rejected, so their customers got no email"}
  - name: The shop's database restarts, then one instance loses it, then both do
    interval: 1m
    input_series:
      - {series: 'orders_shop_outbox_unreadable{instance="a"}', values: 0 1 0 1x12}
      - {series: 'orders_shop_outbox_unreadable{instance="b"}', values: 0 1 0x6 1x6}
    alert_rule_test:
      - {eval_time: 2m, alertname: ShopOutboxUnreadable, exp_alerts: []}
      - {eval_time: 8m, alertname: ShopOutboxUnreadable, exp_alerts: []}
      - eval_time: 12m
        alertname: ShopOutboxUnreadable
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: "No order-service can read the shop's outbox"}
  - name: A retried row is late for a moment, then a backlog stays late and a row stays failed
    interval: 1m
    input_series:
      - {series: 'orders_shop_outbox_late{instance="a"}', values: 0 1 0 0 1x9}
      - {series: 'orders_shop_outbox_rows{instance="a", status="waiting"}', values: 5x13}
      - {series: 'orders_shop_outbox_rows{instance="a", status="failed"}', values: 1 0 0 0 1x9}
      - {series: 'orders_shop_outbox_rows{instance="b", status="failed"}', values: 1 0 0 0 NaN NaN NaN NaN NaN NaN NaN}
    alert_rule_test:
      - {eval_time: 3m, alertname: ShopOutboxLate, exp_alerts: []}
      - {eval_time: 7m, alertname: ShopOutboxFailed, exp_alerts: []}
      - eval_time: 7m
        alertname: ShopOutboxLate
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: "Rows of the shop's outbox are not applied in time"}
      - eval_time: 10m
        alertname: ShopOutboxFailed
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "Rows of the shop's outbox have failed, so their customers got no email"}
  - name: A row has failed only for its recipient
    interval: 1m
    input_series:
      - {series: orders_rejected_reports, values: 1x10}
      - {series: 'orders_shop_outbox_rows{status="failed"}', values: 1x10}
      - {series: orders_wrong_recipients_open, values: 1x10}
      - {series: orders_wrong_recipients_rows, values: 1x10}
    alert_rule_test:
      - {eval_time: 10m, alertname: ReportsRejected, exp_alerts: []}
      - {eval_time: 10m, alertname: ShopOutboxFailed, exp_alerts: []}
  - name: Tasks keep failing on two instances
    interval: 1m
    input_series:
      - {series: 'orders_tasks_failing{instance="a"}', values: 0 2x9}
      - {series: 'orders_tasks_failing{instance="b"}', values: 0 0 1x8}
    alert_rule_test:
      - {eval_time: 5m, alertname: TaskFailing, exp_alerts: []}
      - eval_time: 6m
        alertname: TaskFailing
        exp_alerts:
          - exp_labels: {severity: warning, service: order-service}
            exp_annotations: {summary: "A periodic task of order-service keeps failing"}
