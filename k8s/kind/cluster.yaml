# A single node that publishes the order API and the stub's inbox on 127.0.0.1.
apiVersion: kind.x-k8s.io/v1alpha4
kind: Cluster
name: kabar
nodes:
  - role: control-plane
    extraPortMappings:
      - {containerPort: 30080, hostPort: 8080, listenAddress: 127.0.0.1} # order-service
      - {containerPort: 30089, hostPort: 8089, listenAddress: 127.0.0.1} # email-stub
