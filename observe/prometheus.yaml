# Scrape targets and alert rules for `docker compose --profile observe up`.
global:
  scrape_interval: 5s
  evaluation_interval: 5s
rule_files: [/etc/prometheus/order-alerts.yaml, /etc/prometheus/outbox-alerts.yaml, /etc/prometheus/notification-alerts.yaml]
scrape_configs: # each replica by its own address
  - job_name: order-service
    metrics_path: /actuator/prometheus
    dns_sd_configs: [{names: [order-service], type: A, port: 9080}]
  - job_name: outbox-relay
    metrics_path: /actuator/prometheus
    dns_sd_configs: [{names: [outbox-relay], type: A, port: 9081}]
  - job_name: notification-service
    metrics_path: /actuator/prometheus
    dns_sd_configs: [{names: [notification-service], type: A, port: 9082}]
