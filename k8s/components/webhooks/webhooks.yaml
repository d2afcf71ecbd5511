apiVersion: v1
kind: Service
metadata:
  name: notification-webhooks
spec:
  selector:
    app.kubernetes.io/name: notification-service
  ports:
    - {name: webhooks, port: 9083, targetPort: webhooks}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: notification-webhooks
spec:
  tls:
    - hosts: [webhooks.example.com]
      secretName: notification-webhooks-tls
  rules:
    - host: webhooks.example.com
      http:
        paths:
          - path: /webhooks
            pathType: Prefix
            backend:
              service:
                name: notification-webhooks
                port: {name: webhooks}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: notification-webhooks
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: notification-service
  policyTypes: [Ingress]
  ingress:
    - from: # the ingress controller
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: ingress
      ports:
        - {port: 9083}
