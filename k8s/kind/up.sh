#!/usr/bin/env bash
# Creates a local kind cluster, builds and loads the images, applies k8s/ and waits for the rollout.
# Run it again to deploy changed images and manifests.
set -euo pipefail
cd "$(dirname "$0")/../.."

die() { printf 'up.sh: %s\n' "$*" >&2; exit 1; }
say() { printf '%s  %s\n' "$(date +%T)" "$*"; }
need() { command -v "$1" >/dev/null || die "$1 is not installed: $2"; }

need docker 'it runs the cluster and builds the images'
need kind 'see kind.sigs.k8s.io, "Quick Start"'
need kubectl 'see kubernetes.io, "Install Tools"'
docker info >/dev/null 2>&1 || die 'cannot connect to Docker: start it and check your permissions'
kubectl() { command kubectl --context kind-kabar --namespace kabar-demo "$@"; }

if ! kind get clusters 2>/dev/null | grep -qx kabar; then
  say 'creating the cluster'
  kind create cluster --config k8s/kind/cluster.yaml --wait 120s --quiet
fi

say 'building the images (in a checkout, the first build takes several minutes)'
commit=$(git rev-parse HEAD 2>/dev/null) && export COMMIT=$commit
docker compose build --quiet
images=$(docker compose config --images | grep '^kabar/' | sort -u || true)
say loading $images
kind load docker-image --name kabar --quiet $images # unquoted: one argument per image

say 'applying k8s/'
running=$(kubectl get deployment --output name 2>/dev/null || true)
kubectl apply -k k8s/ >/dev/null
# Rebuilt images keep their tags, so existing deployments need a restart.
[ -z "$running" ] || kubectl rollout restart $running >/dev/null
say 'waiting for all pods to be ready'
for kind in statefulset deployment; do
  for one in $(kubectl get "$kind" --output name); do
    kubectl rollout status "$one" --timeout 300s >/dev/null || {
      { kubectl get pods; kubectl get events --field-selector type=Warning --sort-by .lastTimestamp; } >&2
      die "$one is not ready: see the warnings above, and kubectl --context kind-kabar -n kabar-demo logs $one"
    }
  done
done

say 'ready'
printf '\nSupport page: http://localhost:9082/ (user operator, password operator)\n'
docker port kabar-control-plane 30082/tcp >/dev/null 2>&1 || cat <<'TEXT'
This cluster was created without that port, so forward it first:
  kubectl --context kind-kabar -n kabar-demo port-forward service/notification-service 9082
TEXT
cat <<'TEXT'

Place an order, pay it, and see its email:
  curl -s localhost:8080/orders -H 'Content-Type: application/json' -d '{"customerEmail":"ani@example.com","totalAmount":150000}'
  curl -s -X POST localhost:8080/orders/ID/pay
  then open http://localhost:8089/

Inject faults:
  chaos/kill-relay
  kubectl --context kind-kabar -n kabar-demo scale deployment outbox-relay --replicas 4
  kubectl --context kind-kabar -n kabar-demo rollout restart statefulset kafka

Delete the cluster: k8s/kind/down.sh
TEXT
