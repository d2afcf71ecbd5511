#!/usr/bin/env bash
# Stands in for kind, kubectl and docker, by the name that it is called with. It keeps a cluster's state in $SIMULATION,
# and rejects names, labels and contexts that the manifests do not have. SimulatedCluster describes the files.
set -euo pipefail
shopt -s nullglob
cluster=${SIMULATION:?}/cluster

fail() { echo "error: $*" >&2; exit 1; }

option() { # NAME ARGUMENT…: prints the value of an option
  local name=$1
  shift
  while [ $# -gt 1 ] && [ "$1" != "$name" ]; do shift; done
  echo "${2:-}"
}

workload() { # KIND/NAME: prints its folder
  [ -d "$cluster/workloads/$1" ] || fail "$1 not found"
  echo "$cluster/workloads/$1"
}

named() { # NAME: prints the folder of the workload of any kind
  local found=("$cluster"/workloads/*/"$1"/)
  [ ${#found[@]} = 1 ] || fail "$1 not found"
  echo "${found[0]}"
}

start_pods() { # FOLDER: a new pod runs the build of its image that the node has
  local image
  image=$(<"$1/image")
  rm -f "$1/running" "$1/ready" "$1/frozen"
  if [ "$(<"$1/replicas")" = 0 ] || [ -f "$SIMULATION/unschedulable" ]; then return; fi
  case $image in
    kabar/*) [ ! -f "$cluster/images/$image" ] || cp "$cluster/images/$image" "$1/running" ;;
    *) echo public >"$1/running" ;;
  esac
}

kind() {
  case "$1 $2" in
    'get clusters') [ ! -d "$cluster" ] || cat "$cluster/name" ;;
    'create cluster')
      mkdir "$cluster" || fail 'the cluster exists'
      sed -n 's/^name: //p' "$(option --config "$@")" >"$cluster/name" ;;
    'delete cluster') [ "$(option --name "$@")" != "$(<"$cluster/name")" ] || rm -r "$cluster" ;;
    'load docker-image')
      [ "$(option --name "$@")" = "$(<"$cluster/name")" ] || fail 'no such cluster'
      mkdir -p "$cluster/images/kabar"
      for image in "$@"; do
        case $image in kabar/*) cp "$SIMULATION/build" "$cluster/images/$image" ;; esac
      done ;;
    *) fail "kind $* is not simulated" ;;
  esac
}

docker() {
  case $* in
    info) [ ! -f "$SIMULATION/no-engine" ] ;;
    'compose build'*) cp "$SIMULATION/sources" "$SIMULATION/build" ;;
    'compose config --images') cat "$SIMULATION/compose-images" ;;
    "exec $(<"$cluster/name")-control-plane "*) shift 2 && on_node "$@" ;;
    *) fail "docker $* is not simulated" ;;
  esac
}

on_node() {
  local last=${*: -1}
  case "$1 $2" in
    'crictl ps') [ ! -f "$(named "$(option --name "$@")")/running" ] || echo "container-$(option --name "$@")" ;;
    'crictl inspect') echo "${last/#container-/pid-}" ;;
    'kill -STOP') [[ $last = pid-* ]] && touch "$(named "${last#pid-}")/frozen" ;;
    'kill -CONT') [[ $last = pid-* ]] && rm "$(named "${last#pid-}")/frozen" ;;
    *) fail "$* is not simulated" ;;
  esac
}

kubectl() {
  local each folder
  "${REAL_KUBECTL:?}" "$@" --help >/dev/null # rejects unknown commands and options without contacting a server
  [ "$(option --context "$@")" = "kind-$(<"$cluster/name")" ] || fail 'no such context'
  [ "$(option --namespace "$@")" = "$(<"$SIMULATION/namespace")" ] || fail 'no such namespace'
  shift 4
  case "$1 $2" in
    'apply -k')
      [ "$3" -ef "$(<"$SIMULATION/overlay")" ] || fail "$3 is not the overlay for kind"
      [ ! -d "$cluster/workloads" ] || return 0 # unchanged manifests restart nothing
      cp -r "$SIMULATION/manifests" "$cluster/workloads"
      for each in "$cluster"/workloads/*/*; do start_pods "$each"; done ;;
    'get deployment' | 'get statefulset')
      for each in "$cluster/workloads/$2"/*; do echo "$2/${each##*/}"; done ;;
    'get pod')
      for each in "$cluster"/workloads/*/*; do
        if grep -qxF "$(option --selector "$@")" "$each/labels"; then echo "pod/${each##*/}"; fi
      done ;;
    'get pods') echo 'order-service-1 Pending' ;;
    'get events') echo '0/1 nodes are available: 1 Insufficient cpu.' ;;
    'delete pod/'*)
      folder=$(named "${2#pod/}")
      [ "$(option --grace-period "$@")" != 0 ] || touch "$folder/killed"
      start_pods "$folder" ;;
    'scale '*)
      folder=$(workload "$2")
      option --replicas "$@" >"$folder/replicas"
      start_pods "$folder" ;;
    'rollout restart')
      for each in "${@:3}"; do folder=$(workload "$each") && start_pods "$folder"; done ;;
    'rollout status')
      folder=$(workload "$3")
      [ -f "$folder/running" ] || fail 'timed out waiting for the condition'
      touch "$folder/ready" ;;
    *) fail "kubectl $* is not simulated" ;;
  esac
}

"${0##*/}" "$@"
