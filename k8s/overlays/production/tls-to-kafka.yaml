# Mutual TLS for Kafka. The client certificate is read at startup. After renewing it, and before the old one expires, run
# `kubectl -n kabar rollout restart deployment outbox-relay notification-service`.
- op: add
  path: /spec/template/spec/volumes/-
  value:
    name: kafka-tls
    secret: {secretName: kafka-client-tls, defaultMode: 0440}
- op: add
  path: /spec/template/spec/containers/0/volumeMounts/-
  value: {name: kafka-tls, mountPath: /etc/tls/kafka, readOnly: true}
- op: add
  path: /spec/template/spec/containers/0/env/-
  value: {name: SPRING_KAFKA_SECURITY_PROTOCOL, value: SSL}
- op: add
  path: /spec/template/spec/containers/0/env/-
  value: {name: SPRING_KAFKA_SSL_BUNDLE, value: kafka}
- op: add
  path: /spec/template/spec/containers/0/env/-
  value: {name: SPRING_SSL_BUNDLE_PEM_KAFKA_TRUSTSTORE_CERTIFICATE, value: "file:/etc/tls/kafka/ca.crt"}
- op: add
  path: /spec/template/spec/containers/0/env/-
  value: {name: SPRING_SSL_BUNDLE_PEM_KAFKA_KEYSTORE_CERTIFICATE, value: "file:/etc/tls/kafka/tls.crt"}
- op: add
  path: /spec/template/spec/containers/0/env/-
  value: {name: SPRING_SSL_BUNDLE_PEM_KAFKA_KEYSTORE_PRIVATEKEY, value: "file:/etc/tls/kafka/tls.key"}
