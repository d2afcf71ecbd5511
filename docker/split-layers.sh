#!/bin/sh
# Gives each jar in /services the libraries in its manifest, in /layers/SERVICE. Third-party libraries change rarely and get their own layer.
set -eu

cd /tmp
for service in order-service outbox-relay notification-service email-stub; do
  mkdir -p "/layers/$service/dependencies/lib" "/layers/$service/own/lib"
  cp "/services/$service.jar" "/layers/$service/own/app.jar"
  jar --extract --file "/services/$service.jar" META-INF/MANIFEST.MF
  libraries=$(sed -z 's/\r\n //g' META-INF/MANIFEST.MF | grep -o 'lib/[^ ]*\.jar')
  for library in $libraries; do
    case $library in
      lib/shared-rules-* | lib/email-providers-* | lib/operator-access-* | lib/service-support-*) layer=own ;;
      *) layer=dependencies ;;
    esac
    cp "/services/$library" "/layers/$service/$layer/lib/"
  done
done
mv /layers/email-stub/own/app.jar /layers/email-stub/own/email-stub.jar
chmod -R u=rwX,go=rX /layers
# An AOT cache is tied to its jars' modification times, and Docker may reuse an older layer with the same content.
find /layers -name '*.jar' -exec touch --date=2000-01-01T00:00:00Z {} +
