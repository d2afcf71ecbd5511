# Publishes the port for the email provider's delivery reports (docs/guides/delivery-reports.md):
#   docker compose -f compose.yaml -f compose.webhooks.yaml up -d --wait
# If you have a compose.override.yaml, add it with another -f.
# Set one of the variables below in .env, and put a reverse proxy with TLS in front of the port.
services:
  notification-service:
    environment:
      EMAIL_WEBHOOKS_SECRETS: # Resend
      EMAIL_SES_TOPIC_ARNS:
      EMAIL_POSTMARK_WEBHOOK_CREDENTIALS:
      EMAIL_SENDGRID_WEBHOOK_KEYS:
    ports: ["${WEBHOOK_ADDRESS:-127.0.0.1}:${WEBHOOK_PORT:-9083}:9083"]
