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
