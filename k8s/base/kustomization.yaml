# Resources shared by all clusters. The overlays configure the databases, Kafka and the email provider.
# An overlay must also rename the kabar/… images or forbid their pull, because anyone could publish these names on Docker Hub.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: kabar
labels:
  - pairs:
      app.kubernetes.io/part-of: kabar
    includeTemplates: true
resources:
  - namespace.yaml
  - order-service.yaml
  - outbox-relay.yaml
  - notification-service.yaml
configMapGenerator:
  - name: order-service
    literals:
      - LOGGING_STRUCTURED_FORMAT_CONSOLE=ecs
  - name: outbox-relay
    literals:
      - LOGGING_STRUCTURED_FORMAT_CONSOLE=ecs
  - name: notification-service
    literals:
      - LOGGING_STRUCTURED_FORMAT_CONSOLE=ecs
      - NOTIFICATION_ORDERS_URL=http://order-service:8080
