apiVersion: apps/v1
kind: Deployment
metadata:
  name: email-stub
  labels: &labels
    app.kubernetes.io/name: email-stub
spec:
  replicas: 1
  strategy: {type: Recreate} # the journal allows only one writer
  selector:
    matchLabels: *labels
  template:
    metadata:
      labels: *labels
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false # service link variables would clash with the EMAIL_STUB_ settings
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: email-stub
          image: kabar/email-stub:0.15.0
          ports:
            - {name: http, containerPort: 8089}
          env: # the journal keeps the idempotency keys across restarts, but not the emails' content
            - {name: EMAIL_STUB_JOURNAL, value: /data/journal}
          startupProbe:
            httpGet: &healthy {path: /__admin/health, port: http}
            periodSeconds: 2
            timeoutSeconds: 3
            failureThreshold: 150
          livenessProbe:
            httpGet: *healthy
            periodSeconds: 10
            timeoutSeconds: 3
          readinessProbe:
            httpGet: *healthy
            periodSeconds: 5
            timeoutSeconds: 3
          resources:
            requests: {cpu: 50m, memory: 256Mi}
            limits: {memory: 256Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: data, mountPath: /data}
      volumes:
        - name: data
          persistentVolumeClaim: {claimName: email-stub}
        - name: tmp
          emptyDir: {sizeLimit: 64Mi}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: email-stub
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 100Mi}
---
apiVersion: v1
kind: Service
metadata:
  name: email-stub
spec:
  type: NodePort
  selector:
    app.kubernetes.io/name: email-stub
  ports:
    - {name: http, port: 8089, targetPort: http, nodePort: 30089}
