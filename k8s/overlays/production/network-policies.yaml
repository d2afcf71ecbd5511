# Outbound connections. Replace the ranges with those of your databases, brokers, issuer and provider.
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
    - to: # orders database
        - ipBlock:
            cidr: 10.0.0.0/8
      ports:
        - {port: 5432}
    # - to: # the shop's database, if order-service reads its outbox; 5432 for PostgreSQL
    #     - ipBlock:
    #         cidr: 10.0.0.0/8
    #   ports:
    #     - {port: 3306}
    - to: # the token issuer
        - ipBlock:
            cidr: 0.0.0.0/0
      ports:
        - {port: 443}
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
    - to: # orders database
        - ipBlock:
            cidr: 10.0.0.0/8
      ports:
        - {port: 5432}
    - to: # Kafka
        - ipBlock:
            cidr: 10.0.0.0/8
      ports:
        - {port: 9093}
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
    - to: # notifications database
        - ipBlock:
            cidr: 10.0.0.0/8
      ports:
        - {port: 5432}
    - to: # Kafka
        - ipBlock:
            cidr: 10.0.0.0/8
      ports:
        - {port: 9093}
    - to: # reconciliation and order lookups
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: order-service
      ports:
        - {port: 8080}
    - to: # the email provider and the token issuer; for SMTP, add its port, and 993 for the mailbox of bounces
        - ipBlock:
            cidr: 0.0.0.0/0
            except: [10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, 169.254.0.0/16]
      ports:
        - {port: 443}
