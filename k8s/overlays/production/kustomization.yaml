# The three services, for a cluster whose databases, Kafka and email provider are external.
#
# Before the first `kubectl apply -k k8s/overlays/production` (details: docs/guides/deploy-to-kubernetes.md):
#   - set the addresses, the currency and the API keys or the issuer in *.env, and the address ranges in network-policies.yaml;
#   - run databases/orders.sql and databases/notifications.sql on the databases;
#   - set min.insync.replicas=2 on the brokers or the topics;
#   - create the namespace kabar and the Secrets that secrets.example.yaml lists;
#   - replace registry.invalid with your registry under `images`.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: kabar
resources:
  - ../../base
  - autoscaling.yaml
  - network-policies.yaml
# components:
#   - ../../components/keda # scales outbox-relay and notification-service by their backlog; requires KEDA
#   - ../../components/webhooks # exposes the port for the email provider's delivery reports
images: # Kabar publishes no images, and anyone could publish the base's names on Docker Hub
  - {name: kabar/order-service, newName: registry.invalid/kabar/order-service}
  - {name: kabar/outbox-relay, newName: registry.invalid/kabar/outbox-relay}
  - {name: kabar/notification-service, newName: registry.invalid/kabar/notification-service}
labels:
  - pairs:
      app.kubernetes.io/part-of: kabar
configMapGenerator:
  - name: order-service
    behavior: merge
    envs: [order-service.env]
  - name: outbox-relay
    behavior: merge
    envs: [outbox-relay.env]
  - name: notification-service
    behavior: merge
    envs: [notification-service.env]
  - name: kafka-tls # defaults for tls-to-kafka.yaml; override them in *.env
    literals:
      - SPRING_KAFKA_SECURITY_PROTOCOL=SSL
      - SPRING_KAFKA_SSL_BUNDLE=kafka
      - SPRING_SSL_BUNDLE_PEM_KAFKA_TRUSTSTORE_CERTIFICATE=file:/etc/tls/kafka/ca.crt
      - SPRING_SSL_BUNDLE_PEM_KAFKA_KEYSTORE_CERTIFICATE=file:/etc/tls/kafka/tls.crt
      - SPRING_SSL_BUNDLE_PEM_KAFKA_KEYSTORE_PRIVATEKEY=file:/etc/tls/kafka/tls.key
patches:
  - path: tls-to-postgresql.yaml
    target: {kind: Deployment}
  - path: orders-key.yaml
    target: {kind: Deployment, name: notification-service}
  - path: tls-to-kafka.yaml
    target: {kind: Deployment, name: outbox-relay|notification-service}
  - patch: |-
      - {op: add, path: /spec/template/spec/containers/0/envFrom/-, value: {secretRef: {name: kafka-sasl, optional: true}}}
    target: {kind: Deployment, name: outbox-relay|notification-service}
  - patch: |-
      - {op: add, path: /spec/template/spec/containers/0/envFrom/-, value: {secretRef: {name: email-provider, optional: true}}}
      - {op: add, path: /spec/template/spec/containers/0/envFrom/-, value: {secretRef: {name: orders-client, optional: true}}}
    target: {kind: Deployment, name: notification-service}
