#!/bin/sh
# Arranges a built checkout's jars in /kabar, as in a release.
set -eu

mkdir -p /kabar/services /kabar/lib
for service in order-service outbox-relay notification-service email-stub; do
  cp -r "$service/target/lib" "$service/target/$service.jar" /kabar/services/
done
cp tools/developer-cli/target/lib/* tools/developer-cli/target/developer-cli.jar /kabar/lib/
