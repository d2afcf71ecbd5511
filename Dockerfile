# One target per service: docker build --target order-service .
# Requires only Docker, in a checkout and in the release archive, whose copy has its own defaults for these three arguments.

ARG VERSION=0.15.0
ARG COMMIT=unknown
ARG JARS_FROM=checkout

# Builds all jars in one Maven run and arranges them as in a release. A cache mount keeps Maven and the downloaded dependencies.
# Jars are reproducible, so unchanged services keep their library and application layers.
# They run on any processor, so a build for another platform does not emulate Maven.
FROM --platform=$BUILDPLATFORM eclipse-temurin:25-jdk AS checkout
ENV MAVEN_ARGS="--batch-mode --quiet -P image"
# Using the optimizing compiler for the bill of materials' checksums, and for nothing else, saves over a quarter of a rebuild's time on two cores.
ENV MAVEN_OPTS="-XX:TieredStopAtLevel=4 -XX:+UnlockDiagnosticVMOptions -XX:CompilerDirectivesFile=/build/docker/maven-compiler.json -XX:-DisplayVMOutput"
WORKDIR /build
COPY . .
RUN --mount=type=cache,target=/root/.m2,sharing=locked \
    ./mvnw package --projects order-service,outbox-relay,notification-service,email-stub,:developer-cli --also-make
RUN sh docker/collect-jars.sh

FROM scratch AS release
COPY services /kabar/services
COPY lib /kabar/lib

FROM $JARS_FROM AS jars

# Each service's own jars and its third-party libraries.
FROM eclipse-temurin:25-jdk AS layers
COPY docker/split-layers.sh /
RUN --mount=from=jars,source=/kabar/services,target=/services sh /split-layers.sh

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
COPY docker/HealthCheck.java ./
RUN javac -Xlint:all -Werror -d /health-check HealthCheck.java
# Archives the JDK classes that the check loads, which speeds it up. The default archive is 5 MB larger.
# This run finds no service, so it must fail.
RUN ! HEALTH=9080/ /java/bin/java -XX:DumpLoadedClassList=/classes -cp /health-check HealthCheck 2>/dev/null
RUN sed -i /HealthCheck/d /classes && /java/bin/java -XX:+UseCompactObjectHeaders -Xshare:dump -XX:SharedClassListFile=/classes

FROM eclipse-temurin:25-jre AS files
COPY --from=java /java /files/opt/java
COPY docker/collect-system-files.sh /
RUN sh /collect-system-files.sh

FROM scratch AS runtime
COPY --from=files /files /
ENV PATH=/opt/java/bin JAVA_HOME=/opt/java LANG=C.UTF-8
WORKDIR /app
COPY --chmod=644 docker/java.options docker/quick-compiler.flags ./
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

# Writes each service's JVM options and, if AOT_TRAINING selects one, its AOT cache: docs/reference/containers.md#aot-caches
FROM eclipse-temurin:25-jre AS training
ARG AOT_TRAINING=none
# In seconds
ARG AOT_TRAINING_TIMEOUT=600
COPY docker/train.sh /
RUN --mount=from=runtime,target=/runtime --mount=from=layers,source=/layers,target=/layers \
    --mount=from=jars,source=/kabar/lib,target=/tools sh /train.sh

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

# The forwarder of a server folder: docs/reference/server-folder.md#the-host-link
# It has no health check, because it serves as long as it runs. `up --wait` would fail on an inherited one that is disabled.
FROM scratch AS host-link
COPY --from=files /files /
COPY --from=layers /layers/order-service/own/lib/shared-rules-*.jar /app/host-link.jar
USER 10001:10001
ENTRYPOINT ["/opt/java/bin/java", "-XX:+UseSerialGC", "-XX:+UseCompactObjectHeaders", "-XX:TieredStopAtLevel=1", "-XX:+ExitOnOutOfMemoryError", \
  "-Xmx32m", "-cp", "/app/host-link.jar", "id.kabar.support.link.Forwarder"]

# The kabar command, for a machine without Java: the service cli of compose.yaml.
FROM runtime AS cli
COPY --from=jars --chown=10001:10001 /kabar/lib/ lib/
HEALTHCHECK NONE
USER 10001:10001
ENTRYPOINT ["java", "@java.options", "-XX:TieredStopAtLevel=1", "-Duser.language=en", "-Duser.country=US", "-Dkabar.checkout=/app", \
  "--enable-native-access=ALL-UNNAMED", "-Dlogback.configurationFile=id/kabar/localstack/command/logback.xml", "-cp", "lib/*", "id.kabar.cli.Kabar"]
