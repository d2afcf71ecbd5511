# Three services, and databases, a broker and a provider that are somewhere else.
#
# Before the first `kubectl apply -k k8s/overlays/production`:
#   - say in *.env where those are, and who issues the tokens of the orders API (without that line whoever reaches it may
#     use it); in network-policies.yaml, which addresses they have;
#   - run databases/*.sql on the databases;
#   - see that the topics have min.insync.replicas=2, in Kafka's own settings or theirs: else a broker that is alone for a moment
#     and loses its disk takes events along that nobody sends again;
#   - kubectl create namespace kabar, and make the secrets in it (secrets.example.yaml shows their keys);
#   - say where the images are: kustomize edit set image kabar/order-service=…/order-service:0.1.0, and so on.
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
patches:
  - path: tls-to-postgresql.yaml
    target: {kind: Deployment}
  - path: tls-to-kafka.yaml
    target: {kind: Deployment, name: outbox-relay|notification-service}
  - patch: |-
      - {op: add, path: /spec/template/spec/containers/0/envFrom/-, value: {secretRef: {name: email-provider, optional: true}}}
    target: {kind: Deployment, name: notification-service}
