# Everything in one local cluster, with its own databases, broker and email stub: k8s/kind/up.sh
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: kabar-demo # apart from production, whose objects have the same names
resources:
  - ../../base
  - ../../../databases
  - ../../../examples/sql
  - orders-db.yaml
  - notifications-db.yaml
  - shop-db.yaml
  - kafka.yaml
  - email-stub.yaml
  - support-page.yaml
  - network-policies.yaml
labels:
  - pairs:
      app.kubernetes.io/part-of: kabar
    includeTemplates: true
replicas: # for one small machine
  - {name: order-service, count: 1}
  - {name: notification-service, count: 1}
configMapGenerator:
  - name: order-service
    behavior: merge
    literals:
      - SPRING_DATASOURCE_URL=jdbc:postgresql://orders-db:5432/orders
      - SPRING_DATASOURCE_USERNAME=order_service
      - ORDERS_SHOP_OUTBOX_URL=jdbc:postgresql://shop-db:5432/shop
      - ORDERS_SHOP_OUTBOX_USERNAME=kabar
      - ORDERS_ACCESS_REQUIRED=false # the demo's API needs no key
      - ORDERS_DEFAULT_CURRENCY=IDR
  - name: outbox-relay
    behavior: merge
    literals:
      - SPRING_DATASOURCE_URL=jdbc:postgresql://orders-db:5432/orders
      - SPRING_DATASOURCE_USERNAME=outbox_relay
      - SPRING_KAFKA_BOOTSTRAP_SERVERS=kafka:9092
  - name: notification-service
    behavior: merge
    literals:
      - SPRING_DATASOURCE_URL=jdbc:postgresql://notifications-db:5432/notifications
      - SPRING_DATASOURCE_USERNAME=notification_service
      - SPRING_KAFKA_BOOTSTRAP_SERVERS=kafka:9092
      - EMAIL_URL=http://email-stub:8089
      - EMAIL_HTTP_IDEMPOTENT_URL=http://email-stub:8089
      - EMAIL_FROM=no-reply@kabar.id
secretGenerator: # for local use only
  - name: postgres
    literals: [password=postgres]
  - name: order-service
    literals: [password=order_service]
  - name: outbox-relay
    literals: [password=outbox_relay]
  - name: notification-service
    literals: [password=notification_service]
  - name: shop-outbox
    literals: [password=kabar]
  - name: operator
    literals: [password=operator]
patches:
  - target: {kind: ConfigMap, name: order-service|outbox-relay|notification-service}
    patch: |- # plain text instead of JSON, with a line for each step of an email
      - {op: remove, path: /data/LOGGING_STRUCTURED_FORMAT_CONSOLE}
      - {op: add, path: /data/LOGGING_LEVEL_KABAR_STORY, value: debug}
  - target: {kind: Deployment, name: order-service|outbox-relay|notification-service|email-stub}
    patch: |- # k8s/kind/up.sh loads the images; anyone could publish others of these names
      - {op: add, path: /spec/template/spec/containers/0/imagePullPolicy, value: Never}
  - target: {kind: Deployment, name: order-service|outbox-relay|notification-service}
    patch: |- # fits all pods and a rollout into the one free CPU of a two-CPU node
      - {op: replace, path: /spec/template/spec/containers/0/resources/requests/cpu, value: 50m}
  - target: {kind: Deployment, name: order-service|outbox-relay|notification-service}
    patch: |- # the image's command with the quick compiler: docs/benchmarks.md#which-compiler
      - op: add
        path: /spec/template/spec/containers/0/command
        value: [java, "-XX:Flags=quick-compiler.flags", "@java.options", -jar, app.jar]
  - target: {kind: Service, name: order-service}
    patch: |- # k8s/kind/cluster.yaml publishes this port on 127.0.0.1
      - {op: add, path: /spec/type, value: NodePort}
      - {op: add, path: /spec/ports/0/nodePort, value: 30080}
