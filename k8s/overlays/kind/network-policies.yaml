# Allowed connections; all others are denied.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: order-service-calls
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: order-service
  policyTypes: [Egress]
  egress:
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: orders-db
      ports:
        - {port: 5432}
    - to: # for your own shop's database, use its ipBlock and port
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: shop-db
      ports:
        - {port: 5432}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: outbox-relay-calls
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: outbox-relay
  policyTypes: [Egress]
  egress:
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: orders-db
      ports:
        - {port: 5432}
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: kafka
      ports:
        - {port: 9092}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: notification-service-calls
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: notification-service
  policyTypes: [Egress]
  egress:
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: notifications-db
      ports:
        - {port: 5432}
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: kafka
      ports:
        - {port: 9092}
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: email-stub
      ports:
        - {port: 8089}
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: order-service
      ports:
        - {port: 8080}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: orders-db
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: orders-db
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchExpressions:
              - {key: app.kubernetes.io/name, operator: In, values: [order-service, outbox-relay]}
      ports:
        - {port: 5432}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: notifications-db
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: notifications-db
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchExpressions:
              - {key: app.kubernetes.io/name, operator: In, values: [notification-service]}
      ports:
        - {port: 5432}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: shop-db
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: shop-db
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchExpressions:
              - {key: app.kubernetes.io/name, operator: In, values: [order-service]}
      ports:
        - {port: 5432}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: kafka
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: kafka
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchExpressions:
              - {key: app.kubernetes.io/name, operator: In, values: [outbox-relay, notification-service]}
      ports:
        - {port: 9092}
---
# Open to all sources, because the inbox page is published on 127.0.0.1.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: email-stub
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: email-stub
  policyTypes: [Ingress]
  ingress:
    - ports:
        - {port: 8089}
