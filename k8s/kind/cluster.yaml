# A single node that publishes the order API, the stub's inbox and the support page on 127.0.0.1.
apiVersion: kind.x-k8s.io/v1alpha4
kind: Cluster
name: kabar
nodes:
  - role: control-plane
    extraPortMappings:
      - {containerPort: 30080, hostPort: 8080, listenAddress: 127.0.0.1} # order-service
      - {containerPort: 30089, hostPort: 8089, listenAddress: 127.0.0.1} # email-stub
      - {containerPort: 30082, hostPort: 9082, listenAddress: 127.0.0.1} # notification-service
