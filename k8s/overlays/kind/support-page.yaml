# k8s/kind/cluster.yaml publishes this port on 127.0.0.1.
apiVersion: v1
kind: Service
metadata:
  name: notification-service
spec:
  type: NodePort
  selector:
    app.kubernetes.io/name: notification-service
  ports:
    - {name: management, port: 9082, targetPort: management, nodePort: 30082}
---
# Open to all sources, because a node port's traffic comes from no pod.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: support-page
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: notification-service
  policyTypes: [Ingress]
  ingress:
    - ports:
        - {port: 9082}
