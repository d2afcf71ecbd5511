apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kafka
  labels: &labels
    app.kubernetes.io/name: kafka
spec:
  serviceName: kafka
  replicas: 1
  selector:
    matchLabels: *labels
  template:
    metadata:
      labels: *labels
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false # the image would read the KAFKA_ service link variables as settings
      terminationGracePeriodSeconds: 60
      securityContext: # the image's user appuser
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: kafka
          image: apache/kafka:4.2.2
          ports:
            - {name: kafka, containerPort: 9092}
          env:
            - {name: KAFKA_HEAP_OPTS, value: -Xms256m -Xmx512m}
            - {name: KAFKA_JVM_PERFORMANCE_OPTS, value: "-XX:TieredStopAtLevel=1"}
            - {name: KAFKA_LOG4J_OPTS, value: -Dlog4j2.configurationFile=/opt/kafka/config/tools-log4j2.yaml} # no log files
            - {name: KAFKA_GC_LOG_OPTS, value: "-Xlog:gc=off"}
            - {name: KAFKA_NODE_ID, value: "1"}
            - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
            - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@localhost:9093"}
            - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
            # HOST is only for `kubectl port-forward statefulset/kafka 29092`
            - {name: KAFKA_LISTENERS, value: "INTERNAL://:9092,CONTROLLER://localhost:9093,HOST://localhost:29092"}
            - {name: KAFKA_ADVERTISED_LISTENERS, value: "INTERNAL://kafka:9092,HOST://localhost:29092"}
            - {name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: "INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT,HOST:PLAINTEXT"}
            - {name: KAFKA_INTER_BROKER_LISTENER_NAME, value: INTERNAL}
            - {name: KAFKA_LOG_DIRS, value: /var/lib/kafka/data/logs} # a fresh volume may hold lost+found
            - {name: KAFKA_AUTO_CREATE_TOPICS_ENABLE, value: "false"}
            - {name: KAFKA_LOG_RETENTION_HOURS, value: "168"}
            - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1"}
            - {name: KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR, value: "1"}
            - {name: KAFKA_TRANSACTION_STATE_LOG_MIN_ISR, value: "1"}
            - {name: KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS, value: "0"}
            - {name: KAFKA_BROKER_SESSION_TIMEOUT_MS, value: "2000"}
            - {name: KAFKA_BROKER_HEARTBEAT_INTERVAL_MS, value: "500"}
          startupProbe:
            tcpSocket: {port: kafka}
            periodSeconds: 2
            failureThreshold: 150 # allows time for crash recovery
          livenessProbe:
            tcpSocket: {port: kafka}
            periodSeconds: 10
            timeoutSeconds: 5
          readinessProbe:
            tcpSocket: {port: kafka}
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            requests: {cpu: 50m, memory: 1Gi}
            limits: {memory: 1Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: false # the image writes its configuration at startup
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/kafka/data}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 2Gi}
---
apiVersion: v1
kind: Service
metadata:
  name: kafka
spec:
  selector:
    app.kubernetes.io/name: kafka
  ports:
    - {name: kafka, port: 9092, targetPort: kafka}
