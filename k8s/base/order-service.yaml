# An overlay or an autoscaler sets the number of replicas.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: order-service
  labels: &labels
    app.kubernetes.io/name: order-service
spec:
  selector:
    matchLabels: *labels
  strategy:
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  template:
    metadata:
      labels: *labels
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "9080"
        prometheus.io/path: /actuator/prometheus
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 30 # at most 8 s of preStop, 3 s to drain connections, 8 s for the shop's outbox and 10 s for requests
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: *labels
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: *labels
      containers:
        - name: order-service
          image: kabar/order-service:0.15.0
          ports:
            - {name: http, containerPort: 8080}
            - {name: management, containerPort: 9080}
          envFrom:
            - configMapRef: {name: order-service}
          env:
            - name: SPRING_DATASOURCE_PASSWORD
              valueFrom:
                secretKeyRef: {name: order-service, key: password}
            - name: ORDERS_SHOP_OUTBOX_PASSWORD
              valueFrom:
                secretKeyRef: {name: shop-outbox, key: password, optional: true}
            - name: OPERATOR_PASSWORD
              valueFrom:
                secretKeyRef: {name: operator, key: password}
          startupProbe: # allows five minutes for the database connection and migrations
            httpGet: {path: /actuator/health/liveness, port: management}
            periodSeconds: 2
            timeoutSeconds: 3
            failureThreshold: 150
          livenessProbe: # excludes dependencies, because a restart does not fix them
            httpGet: {path: /actuator/health/liveness, port: management}
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 3
          readinessProbe:
            httpGet: {path: /actuator/health/readiness, port: management}
            periodSeconds: 5
            timeoutSeconds: 5 # longer than the wait for a database connection
            failureThreshold: 2
          lifecycle:
            preStop: # requests keep arriving until the endpoint's removal has reached every node
              sleep: {seconds: 8}
          resources: # no CPU limit, which would only slow down startup
            requests: {cpu: 250m, memory: 512Mi}
            limits: {memory: 512Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: tmp
          emptyDir: {sizeLimit: 64Mi}
---
apiVersion: v1
kind: Service
metadata:
  name: order-service
spec:
  selector:
    app.kubernetes.io/name: order-service
  ports:
    - {name: http, port: 8080, targetPort: http}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: order-service
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: order-service
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: order-service
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: order-service
  policyTypes: [Ingress]
  ingress:
    - ports: # the public API
        - {port: 8080}
    - from: # Prometheus
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
      ports:
        - {port: 9080}
