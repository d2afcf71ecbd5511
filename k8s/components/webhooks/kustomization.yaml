# Exposes the port for the email provider's delivery reports (docs/guides/delivery-reports.md). Set your host and your
# ingress controller's namespace in webhooks.yaml, and put the webhook's credentials into the Secret email-provider.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - webhooks.yaml
patches:
  - target: {kind: Deployment, name: notification-service}
    patch: |-
      - {op: add, path: /spec/template/spec/containers/0/ports/-, value: {name: webhooks, containerPort: 9083}}
