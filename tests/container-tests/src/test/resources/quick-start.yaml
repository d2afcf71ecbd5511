# Overrides compose.yaml for the tests that restart containers.
services:
  kafka: &quick-start
    environment: {JAVA_TOOL_OPTIONS: "${QUICK_START:?}"}
  email-stub: *quick-start
  order-service: *quick-start
  outbox-relay: *quick-start
  notification-service: *quick-start
