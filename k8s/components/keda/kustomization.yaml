# Scales the services by their backlog; requires KEDA and Prometheus. If Prometheus scrapes several Kabar deployments,
# add a label selector to the queries.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - outbox-relay.yaml
  - notification-service.yaml
patches:
  - target: {kind: Deployment, name: outbox-relay|notification-service}
    patch: |-
      - {op: remove, path: /spec/replicas}
