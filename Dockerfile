# One target per service: docker build --target order-service .
# Requires only Docker, in a checkout and in the release archive, whose copy has its own defaults for these three arguments.

ARG VERSION=0.5.0
ARG COMMIT=unknown
ARG JARS_FROM=checkout

# Builds all jars in one Maven run and arranges them as in a release. A cache mount keeps Maven and the downloaded dependencies.
# Jars are reproducible, so unchanged services keep their library and application layers.
# They run on any processor, so a build for another platform does not emulate Maven.
FROM --platform=$BUILDPLATFORM eclipse-temurin:25-jdk AS checkout
ENV MAVEN_ARGS="--batch-mode --quiet -P image"
# The bill of materials computes eight checksums per library. For all other code, the optimizing compiler costs more than it saves.
COPY <<EOF /compiler.json
[{match: "sun/security/provider/*.*", c2: {Exclude: false}}, {match: "*.*", c2: {Exclude: true}}]
EOF
ENV MAVEN_OPTS="-XX:TieredStopAtLevel=4 -XX:+UnlockDiagnosticVMOptions -XX:CompilerDirectivesFile=/compiler.json -XX:-DisplayVMOutput"
WORKDIR /build
COPY . .
RUN --mount=type=cache,target=/root/.m2,sharing=locked \
    ./mvnw package --projects order-service,outbox-relay,notification-service,email-stub,:aot-training,:fault-testing --also-make
RUN <<EOF
set -eu
mkdir -p /kabar/services /kabar/lib
for service in order-service outbox-relay notification-service email-stub; do
  cp -r $service/target/lib $service/target/$service.jar /kabar/services/
done
cp tools/aot-training/target/lib/* tools/aot-training/target/aot-training.jar /kabar/lib/
cp tools/fault-testing/target/lib/* tools/fault-testing/target/fault-testing.jar /kabar/lib/
EOF

FROM scratch AS release
COPY services /kabar/services
COPY lib /kabar/lib

FROM $JARS_FROM AS jars

# Gives each service the libraries in its manifest. Third-party libraries change rarely and get their own layer.
FROM eclipse-temurin:25-jdk AS layers
RUN --mount=from=jars,source=/kabar/services,target=/services <<EOF
set -eu
cd /tmp
for service in order-service outbox-relay notification-service email-stub; do
  mkdir -p /layers/$service/dependencies/lib /layers/$service/own/lib
  cp /services/$service.jar /layers/$service/own/app.jar
  jar --extract --file /services/$service.jar META-INF/MANIFEST.MF
  libraries=$(sed -z 's/\r\n //g' META-INF/MANIFEST.MF | grep -o 'lib/[^ ]*\.jar')
  for library in $libraries; do
    case $library in
      lib/operator-access-* | lib/service-support-*) layer=own ;;
      *) layer=dependencies ;;
    esac
    cp /services/$library /layers/$service/$layer/lib/
  done
done
mv /layers/email-stub/own/app.jar /layers/email-stub/own/email-stub.jar
chmod -R u=rwX,go=rX /layers
# An AOT cache is tied to its jars' modification times, and Docker may reuse an older layer with the same content.
find /layers -name '*.jar' -exec touch --date=2000-01-01T00:00:00Z {} +
EOF

# Shown at /actuator/info. The commit is kept out of the jars, so that it does not invalidate their layers.
FROM scratch AS build-info
ARG VERSION
ARG COMMIT
COPY <<EOF /build-info.properties
build.version=$VERSION
build.commit=$COMMIT
EOF

# The base of all images: a minimal Java runtime and the C libraries that it needs.
# Rationale and debugging: docs/decisions/why-images-without-a-base.md
FROM eclipse-temurin:25-jdk AS java
# The excluded libraries need a display or fonts, which the images lack.
RUN jlink -J-XX:+UseSerialGC -J-XX:TieredStopAtLevel=1 \
      --exclude-files 'regex:.*/lib(awt_xawt|jawt|splashscreen|fontmanager|freetype)[.]so' \
      --output /java --compress zip-6 --no-header-files --no-man-pages --strip-java-debug-attributes --add-modules \
      java.se,jdk.charsets,jdk.crypto.cryptoki,jdk.jfr,jdk.localedata,jdk.management,jdk.naming.dns,jdk.net,jdk.security.auth,jdk.unsupported,jdk.zipfs
COPY <<'EOF' HealthCheck.java
/** Succeeds if this container returns 200 at the port and path in HEALTH; neither a shell nor curl is needed. */
void main() throws IOException {
  String[] health = System.getenv("HEALTH").split("/", 2);
  // This runs every few seconds, and an HTTP client would load hundreds of classes each time.
  try (var socket = new Socket(java.net.Proxy.NO_PROXY)) {
    socket.connect(new InetSocketAddress("localhost", Integer.parseInt(health[0])), 5_000);
    socket.setSoTimeout(20_000);
    socket.getOutputStream().write(String.join("", "GET /", health[1], " HTTP/1.0\r\nHost: localhost\r\n\r\n").getBytes());
    String response = new String(socket.getInputStream().readAllBytes());
    System.exit(response.startsWith(" 200", "HTTP/1.1".length()) ? 0 : 1);
  }
}
EOF
RUN javac -d /health-check HealthCheck.java
# Archives the JDK classes that the check loads, which speeds it up. The default archive is 5 MB larger.
# This run finds no service, so it must fail.
RUN ! HEALTH=9080/ /java/bin/java -XX:DumpLoadedClassList=/classes -cp /health-check HealthCheck 2>/dev/null
RUN sed -i /HealthCheck/d /classes && /java/bin/java -XX:+UseCompactObjectHeaders -Xshare:dump -XX:SharedClassListFile=/classes

FROM eclipse-temurin:25-jre AS files
COPY --from=java /java /files/opt/java
# Includes each library's package metadata for vulnerability scanners.
RUN <<EOF
set -eu
cp "$JAVA_HOME/lib/security/cacerts" /files/opt/java/lib/security/cacerts
mkdir -p /files/etc /files/var/lib/dpkg/status.d
libraries=$(find /files/opt/java -type f \( -path '*/bin/*' -o -name '*.so' \) -exec ldd {} + |
  awk '$1 ~ "^/lib" { print $1 } $3 ~ "^/(usr/)?lib" { print $3 }' | grep -v : | sort -u)
for library in $libraries; do
  cp --dereference --parents "$library" /files
  package=$(dpkg -S "$(readlink -f "$library")" "$library" 2>/dev/null | head -n 1 | cut -d: -f1)
  dpkg -s "$package" > "/files/var/lib/dpkg/status.d/$package"
done
cp --dereference /etc/os-release /files/etc/
echo 'hosts: files dns' > /files/etc/nsswitch.conf
echo 'kabar:x:10001:10001::/app:' > /files/etc/passwd
echo 'kabar:x:10001:' > /files/etc/group
install -d -m 1777 /files/tmp
EOF

FROM scratch AS runtime
COPY --from=files /files /
ENV PATH=/opt/java/bin JAVA_HOME=/opt/java LANG=C.UTF-8
WORKDIR /app
# The AOT cache requires the same collector in training and at run time, and an initial heap large enough for its objects.
# Memory outside the heap is for threads, classes, compiled code, the Kafka client and the health check.
# Huge pages save CPU time under load, most of all in a virtual machine.
# Relocating the cache would copy it into private memory.
# Adapter caching is off because Java 25 logs an adapter mismatch at every start.
COPY <<EOF java.options
-XX:+UseSerialGC
-XX:MaxRAMPercentage=45
-XX:InitialRAMPercentage=20
-XX:+UseCompactObjectHeaders
-XX:+UseTransparentHugePages
-XX:+ExitOnOutOfMemoryError
-XX:+UnlockDiagnosticVMOptions
-XX:-AOTAdapterCaching
-XX:ArchiveRelocationMode=0
EOF
COPY --from=java /health-check ./
ARG VERSION
# The address of the repository that you build from, which some registries link to.
ARG SOURCE
LABEL org.opencontainers.image.version="$VERSION" \
      org.opencontainers.image.source="$SOURCE" \
      org.opencontainers.image.licenses="Apache-2.0" \
      org.opencontainers.image.vendor="Kabar"

# The timeout and the start period allow for a busy machine, where even starting the check takes seconds.
HEALTHCHECK --interval=10s --timeout=30s --retries=6 --start-period=600s --start-interval=3s \
  CMD ["java", "-XX:+UseSerialGC", "-XX:+UseCompactObjectHeaders", "-XX:TieredStopAtLevel=1", "-Xmx8m", "HealthCheck"]

# Writes each service's JVM options and, if AOT_TRAINING selects one, its AOT cache: docs/guides/run-kabar.md#images
# A training that fails or exceeds its timeout (in seconds) leaves the images without caches.
FROM eclipse-temurin:25-jre AS training
ARG AOT_TRAINING=none
RUN case ${AOT_TRAINING:-none} in none | startup | requests) ;; \
      *) echo "Unknown AOT_TRAINING '$AOT_TRAINING'. Use none, startup or requests." >&2; exit 2 ;; esac
ARG AOT_TRAINING_TIMEOUT=600
RUN --mount=from=runtime,target=/runtime --mount=from=layers,source=/layers,target=/layers \
    --mount=from=jars,source=/kabar/lib,target=/tools <<EOF
set -eu
services='order-service outbox-relay notification-service'
for service in $services; do
  install -D -m 644 /runtime/app/java.options /trained/$service/java.options
  echo -XX:TrimNativeHeapInterval=10000 >> /trained/$service/java.options # returns the JIT compiler's free memory
done
# Without a cache, classes take private memory. order-service has so many that a heap of 45% would not fit into 512 MB.
echo -XX:MaxRAMPercentage=38 >> /trained/order-service/java.options
echo -XX:InitialRAMPercentage=8 >> /trained/outbox-relay/java.options # it keeps few objects
[ "${AOT_TRAINING:-none}" != none ] || exit 0

train() (
  echo 1000 > /proc/self/oom_score_adj # if memory runs out, the kernel kills the training before other programs
  for service in $services; do
    mkdir -p /training/$service && cp -rp /layers/$service/*/. /training/$service/ || exit
  done
  cp -rp /layers/email-stub/*/. /training/ && cp -r /tools /training/tools && chown -R nobody /training || exit
  # PostgreSQL does not run as root.
  XDG_CACHE_HOME=/training/servers timeout --verbose --signal KILL "$AOT_TRAINING_TIMEOUT" \
    setpriv --reuid nobody --regid nogroup --clear-groups \
    /runtime/opt/java/bin/java -Xmx256m -XX:TieredStopAtLevel=1 -cp '/training/tools/*' id.kabar.aottraining.AotTraining \
    "$AOT_TRAINING" /training /training/email-stub.jar /runtime/app/java.options
)
if train; then
  for service in $services; do
    install -m 644 /training/$service/app.aot /trained/$service/
    { cat /runtime/app/java.options; echo -XX:AOTCache=app.aot; } > /trained/$service/java.options
  done
else
  echo "WARNING: The AOT training failed or timed out (exit code $?). The images work without AOT caches, but start more slowly." >&2
  for service in $services; do # AotTrainingWarning repeats it in the log, because Docker hides a successful step's output
    echo -Dkabar.aot-training-failed=true >> /trained/$service/java.options
  done
fi
rm -rf /training
EOF

# Shared by the three services.
FROM runtime AS service
ENV SPRING_INFO_BUILD_LOCATION=file:build-info.properties
ENTRYPOINT ["java", "@java.options", "-jar", "app.jar"]

FROM service AS order-service
# MariaDB Connector/J, which reads a shop's outbox, is under the LGPL.
LABEL org.opencontainers.image.title="order-service" \
      org.opencontainers.image.licenses="Apache-2.0 AND LGPL-2.1-or-later" \
      org.opencontainers.image.description="Records orders, payments, refunds and shipments, and writes their events to a transactional outbox."
COPY --from=layers /layers/order-service/dependencies/ ./
COPY --from=layers /layers/order-service/own/ ./
COPY --from=training /trained/order-service/ ./
COPY --from=build-info /build-info.properties ./
ARG COMMIT
LABEL org.opencontainers.image.revision="$COMMIT"
ENV HEALTH=9080/actuator/health/readiness
EXPOSE 8080 9080
USER 10001:10001

FROM service AS outbox-relay
LABEL org.opencontainers.image.title="outbox-relay" \
      org.opencontainers.image.description="Publishes committed outbox events to Kafka, in order per key."
COPY --from=layers /layers/outbox-relay/dependencies/ ./
COPY --from=layers /layers/outbox-relay/own/ ./
COPY --from=training /trained/outbox-relay/ ./
COPY --from=build-info /build-info.properties ./
ARG COMMIT
LABEL org.opencontainers.image.revision="$COMMIT"
ENV HEALTH=9081/actuator/health/readiness
EXPOSE 9081
USER 10001:10001

FROM service AS notification-service
LABEL org.opencontainers.image.title="notification-service" \
      org.opencontainers.image.description="Sends one email per order event through SMTP or an email API."
COPY --from=layers /layers/notification-service/dependencies/ ./
COPY --from=layers /layers/notification-service/own/ ./
COPY --from=training /trained/notification-service/ ./
COPY --from=build-info /build-info.properties ./
ARG COMMIT
LABEL org.opencontainers.image.revision="$COMMIT"
# Custom providers are loaded from /app/plugins: docs/guides/custom-provider.md
ENV HEALTH=9082/actuator/health/readiness
EXPOSE 9082
USER 10001:10001

FROM runtime AS email-stub
LABEL org.opencontainers.image.title="email-stub" \
      org.opencontainers.image.description="Test email provider with an inbox, idempotency keys and fault injection."
COPY --from=layers /layers/email-stub/dependencies/ /layers/email-stub/own/ ./
ARG COMMIT
LABEL org.opencontainers.image.revision="$COMMIT"
# Listens on all interfaces of the container; the published port determines external access.
ENV EMAIL_STUB_ADDRESS=0.0.0.0 HEALTH=8089/__admin/health
EXPOSE 8089
USER 10001:10001
# Creates /data, owned by this user, for a volume with EMAIL_STUB_JOURNAL.
WORKDIR /data
WORKDIR /app
# Large emails fill the heap; without the C2 compiler the process then stays well below 256 MB.
ENTRYPOINT ["java", "@java.options", "-XX:TieredStopAtLevel=1", "-jar", "email-stub.jar"]

# The kabar command, for a machine without Java: the service cli of compose.yaml.
FROM runtime AS cli
COPY --from=jars --chown=10001:10001 /kabar/lib/ lib/
HEALTHCHECK NONE
USER 10001:10001
ENTRYPOINT ["java", "@java.options", "-XX:TieredStopAtLevel=1", "-Duser.language=en", "-Duser.country=US", "-Dkabar.checkout=/app", \
  "-Dlogback.configurationFile=id/kabar/localstack/command/logback.xml", "-cp", "lib/*", "id.kabar.cli.Kabar"]
