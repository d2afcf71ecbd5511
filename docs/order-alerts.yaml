# Prometheus alert rules for order-service; the runbooks are in docs/operations/alerts.md.
# Every instance counts the same table, so the rule takes the maximum.
groups:
  - name: orders
    rules:
      - alert: ReportsRejected
        expr: max(orders_rejected_reports) > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "The shop's reports were rejected, so their customers got no email"}
