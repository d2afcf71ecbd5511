# One replica per 500 waiting emails. Scaling up during a provider outage is harmless.
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: notification-service
spec:
  scaleTargetRef: {name: notification-service}
  minReplicaCount: 2
  maxReplicaCount: 6
  advanced: # waits five minutes before scaling down; KEDA's cooldownPeriod applies only to scaling to zero
    horizontalPodAutoscalerConfig:
      behavior:
        scaleDown: {stabilizationWindowSeconds: 300}
  triggers:
    - type: prometheus
      metricType: AverageValue
      metadata:
        serverAddress: http://prometheus.monitoring:9090
        query: max(notification_waiting)
        threshold: "500"
