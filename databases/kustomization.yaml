# Initialization scripts for databases that run in the cluster.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
configMapGenerator:
  - name: databases
    files: [orders.sql, notifications.sql, shop.sql]
