# Prometheus alert rules for the emails; the runbooks are in docs/operations/alerts.md.
groups:
  - name: notifications
    rules:
      - alert: NotificationsNotMeasured
        expr: absent(notification_stuck_seconds >= 0)
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "No notification-service is up and connected to its database and Kafka"}
      - alert: NotificationsStuck
        expr: max(notification_stuck_seconds) > 180
        labels: {severity: critical}
        annotations: {summary: "Due work has made no progress for three minutes"}
      - alert: EmailsDelayed
        expr: max(notification_flow{state="delayed"}) == 1
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "Emails are delayed between the shop and the provider"}
      - alert: ProviderNotCalled
        expr: max(notification_paused) == 1 or max(notification_giving_up) == 1
        for: 2m
        labels: {severity: warning}
        annotations: {summary: "Sending is suspended by an outage, a quota or an operator"}
      - alert: ProviderRefusesUs
        expr: max(notification_paused{reason="refused"}) == 1
        labels: {severity: critical}
        annotations: {summary: "The provider rejects the account; check credentials and sender"}
      - alert: ProviderGivenUp
        expr: max(notification_giving_up) == 1
        for: 10m
        labels: {severity: critical}
        annotations: {summary: "A provider outage is turning waiting emails into dead letters"}
      - alert: ProviderQuotaSpent
        expr: max(notification_quota_spent) == 1 and max(notification_fallback_active) == 0
        for: 10m
        labels: {severity: critical}
        annotations: {summary: "The provider's quota is spent and emails are waiting"}
      - alert: EmailsWithoutAddress
        expr: sum(increase(notification_unaddressed_total[5m])) > 0
        for: 10m
        labels: {severity: critical}
        annotations: {summary: "Address lookups at order-service are failing"}
      - alert: DeadLetterNotPublished
        expr: sum(increase(notification_dead_letter_unpublished_total[5m])) > 0
        labels: {severity: critical}
        annotations: {summary: "Dead letters cannot be copied to Kafka"}
      - alert: DeadLettersOpen
        # If there are too many to classify in time, all of them count.
        expr: max(notification_dead_letters_needing_operator) > 0 or (max(notification_dead_letters_open) > 0 unless max(notification_dead_letters_needing_operator) >= 0)
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "Dead letters are waiting for an operator"}
      - alert: DeadLettersOld
        expr: (max(notification_dead_letters_needing_operator_oldest_seconds >= 0) or max(notification_dead_letters_oldest_seconds)) > 7 * 86400
        labels: {severity: critical}
        annotations: {summary: "A dead letter has been open for a week"}
      - alert: ManyWrongAddresses
        # At least ten, and over a tenth of the emails that were sent or rejected.
        expr: >-
          max(notification_wrong_addresses_last_hour) + (max(orders_wrong_recipients_last_hour >= 0) or vector(0)) >= 10
          > 0.1 * (sum(increase(notification_sent_total[1h])) + sum(increase(notification_dead_lettered_total{cause="REJECTED"}[1h]))
          + (max(orders_wrong_recipients_last_hour >= 0) or vector(0)))
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "Unusually many addresses were wrong in the last hour"}
      - alert: BackupOverdue
        expr: min(notification_backup_age_seconds) > 26 * 3600
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "No backup has completed for over 26 hours"}
      - alert: ReconciliationFailing
        expr: max(notification_reconciliation_failing) == 1
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "Reconciliation cannot run, so lost events are not detected"}
      - alert: BouncesUnreadable
        expr: max(notification_bounces_failing) == 1
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "The mailbox of bounces or one of its messages cannot be read, so bounces may be missing"}
      - alert: EventsMissing
        expr: max(notification_reconciliation_events{outcome="missing"}) > 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "Lost events could not be recovered"}
      # These three use timestamps: increase() would miss what happens between a start and the first scrape.
      - alert: EmailsExpired
        expr: time() - max(notification_last_expiry_seconds > 0) < 3600
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "Emails expired in the last hour, so their recipients may have got none"}
      - alert: EventsRecovered
        expr: time() - max(notification_reconciliation_last_recovery_seconds > 0) < 3600
        labels: {severity: warning}
        annotations: {summary: "Reconciliation recovered lost events in the last hour"}
      - alert: LedgerWentBack
        expr: time() - max(notification_ledger_last_rewind_seconds > 0) < 3600
        labels: {severity: warning}
        annotations: {summary: "The notifications database was replaced by an older copy"}
      - alert: LedgerNotVerified
        expr: min(notification_ledger_verified) == 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "Sending is suspended until the ledger is verified against Kafka"}
      - alert: TaskFailing
        expr: max(notification_tasks_failing) > 0
        for: 5m
        labels: {severity: warning, service: notification-service}
        annotations: {summary: "A periodic task of notification-service keeps failing"}
