#!/bin/sh
# Arranges a built checkout's jars in /kabar, as in a release.
set -eu

mkdir -p /kabar/services /kabar/lib
for service in order-service outbox-relay notification-service email-stub; do
  cp -r "$service/target/lib" "$service/target/$service.jar" /kabar/services/
done
for tool in aot-training fault-testing; do
  cp "tools/$tool/target/lib/"* "tools/$tool/target/$tool.jar" /kabar/lib/
done
