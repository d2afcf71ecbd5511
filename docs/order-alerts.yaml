# Prometheus alert rules for order-service; the runbooks are in docs/operations/alerts.md.
# Every instance measures the same tables, so the rules aggregate them.
groups:
  - name: orders
    rules:
      - alert: ReportsRejected
        # Here and for failed rows, an email whose recipient is its only error is routine.
        expr: max(orders_rejected_reports) > (max(orders_wrong_recipients_open >= 0) or vector(0))
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "The shop's reports were rejected, so their customers got no email"}
      - alert: ShopOutboxUnreadable
        expr: min(orders_shop_outbox_unreadable) == 1
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "No order-service can read the shop's outbox"}
      - alert: ShopOutboxLate
        expr: max(orders_shop_outbox_late) == 1
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "Rows of the shop's outbox are not applied in time"}
      - alert: ShopOutboxFailed
        expr: max(orders_shop_outbox_rows{status="failed"}) > (max(orders_wrong_recipients_rows >= 0) or vector(0))
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "Rows of the shop's outbox have failed, so their customers got no email"}
      - alert: TaskFailing
        expr: max(orders_tasks_failing) > 0
        for: 5m
        labels: {severity: warning, service: order-service}
        annotations: {summary: "A periodic task of order-service keeps failing"}
