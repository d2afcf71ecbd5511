# Overrides compose.yaml as the sizing guide describes.
services:
  order-service: &optimizing
    environment: {JAVA_TOOL_OPTIONS: "-XX:TieredStopAtLevel=4"}
  outbox-relay: *optimizing
  notification-service: *optimizing
