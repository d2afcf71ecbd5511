# One replica per ten seconds of the oldest event's age. Scaling up during a Kafka outage is harmless.
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: outbox-relay
spec:
  scaleTargetRef: {name: outbox-relay}
  minReplicaCount: 2
  maxReplicaCount: 6
  advanced: # waits five minutes before scaling down; KEDA's cooldownPeriod applies only to scaling to zero
    horizontalPodAutoscalerConfig:
      behavior:
        scaleDown: {stabilizationWindowSeconds: 300}
  triggers:
    - type: prometheus
      metricType: AverageValue # one replica per threshold; Value would multiply the current replica count
      metadata:
        serverAddress: http://prometheus.monitoring:9090
        query: max(outbox_oldest_age_seconds)
        threshold: "10"
