#!/usr/bin/env bash
# Stands in for kind, kubectl, docker and a node's crictl and ctr, by the name that it is called with. It keeps a cluster's
# state in $SIMULATION, and rejects names, labels and contexts that the manifests do not have.
# A workload's folder has pods/POD, each with its node and its current container, and `ends`, with a line for each ended
# container. Each node's folder has its containers. The kubelet acts only when a test runs it.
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

pod() { # pod/NAME: prints its folder
  local found=("$cluster"/workloads/*/*/pods/"${1#pod/}"/.)
  [ -d "${found[0]:-}" ] || fail "$1 not found"
  echo "${found[0]}"
}

next() { # prints a new number
  echo >>"$cluster/counter"
  grep -c '' "$cluster/counter"
}

container_of() { echo "$cluster/nodes/$(<"$1/node")/$(<"$1/container")"; } # POD_FOLDER

start_container() { # POD_FOLDER
  local container
  echo "id$(next)" >"$1/container"
  container=$(container_of "$1")
  mkdir -p "$container"
  (cd "$1/../.." && pwd) >"$container/workload"
}

end_container() { # FOLDER SIGNAL EXIT_CODE
  [ ! -f "$1/exit" ] || return 0
  echo "$3" >"$1/exit"
  echo "$2" >>"$(<"$1/workload")/ends"
  rm -f "$1/frozen" "$(<"$1/workload")/ready"
}

start_pods() { # FOLDER: replaces the pods gracefully; a new pod runs the build of its image that the node has
  local image each
  image=$(<"$1/image")
  for each in "$1"/pods/*; do end_container "$(container_of "$each")" SIGTERM 143; done
  rm -rf "$1/running" "$1/ready" "$1/pods"
  if [ "$(<"$1/replicas")" = 0 ] || [ -f "$SIMULATION/unschedulable" ]; then return; fi
  case $image in
    kabar/*) [ ! -f "$cluster/images/$image" ] || cp "$cluster/images/$image" "$1/running" ;;
    *) echo public >"$1/running" ;;
  esac
  add_pods "$1" 0
}

add_pods() { # FOLDER EXISTING
  local each nodes replica
  read -ra nodes <"$SIMULATION/nodes"
  for ((replica = $2; replica < $(<"$1/replicas"); replica++)); do
    each=$1/pods/${1##*/}-$(next)
    mkdir -p "$each"
    echo "$(<"$cluster/name")-${nodes[replica % ${#nodes[@]}]}" >"$each/node"
    start_container "$each"
    rm -f "$1/ready"
  done
}

scale() { # FOLDER REPLICAS: removes a pod with a negative deletion cost first, otherwise the last
  local pods=("$1"/pods/*) each victim
  echo "$2" >"$1/replicas"
  if [ "$2" = 0 ] || [ ${#pods[@]} = 0 ]; then
    start_pods "$1"
    return
  fi
  while [ ${#pods[@]} -gt "$2" ]; do
    victim=${pods[${#pods[@]} - 1]}
    for each in "${pods[@]}"; do [ ! -f "$each/negative-cost" ] || victim=$each; done
    end_container "$(container_of "$victim")" SIGTERM 143
    rm -r "$victim"
    pods=("$1"/pods/*)
  done
  add_pods "$1" ${#pods[@]}
}

print_pod() { # FOLDER TEMPLATE: the real kubectl evaluates the template
  "$REAL_KUBECTL" label --local --filename - simulated=true --output "jsonpath=$2" <<JSON
{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "$(cd "$1" && basename "$PWD")"}, "spec": {"nodeName": "$(<"$1/node")"},
 "status": {"containerStatuses": [{"containerID": "containerd://$(<"$1/container")", "ready": true}]}}
JSON
}

mark_ready() { # FOLDER: unless a container has crashed, which the API server does not know at once
  local each
  for each in "$1"/pods/*; do [ ! -f "$(container_of "$each")/exit" ] || return 0; done
  touch "$1/ready"
}

await() { # pod/NAME CONDITION
  local folder
  if [ "$2" = delete ]; then
    ! (pod "$1" &>/dev/null) || fail 'timed out waiting for the condition'
    return
  fi
  folder=$(pod "$1")
  case $2 in
    condition=Ready) mark_ready "$folder/../.." ;;
    condition=Ready=false) [ -f "$(container_of "$folder")/frozen" ] || fail 'timed out waiting for the condition' ;;
    *) fail "$2 is not simulated" ;;
  esac
}

restart_if_ended() { [ ! -f "$(container_of "$1")/exit" ] || start_container "$1"; } # POD_FOLDER

kubelet() { # the liveness probe of each frozen container has failed
  local each
  for each in "$cluster"/workloads/*/*/pods/*; do
    [ ! -f "$(container_of "$each")/frozen" ] || end_container "$(container_of "$each")" liveness 137
    restart_if_ended "$each"
  done
}

kind() {
  case "$1 $2" in
    'get clusters') [ ! -d "$cluster" ] || cat "$cluster/name" ;;
    'create cluster')
      mkdir "$cluster" || fail 'the cluster exists'
      sed -n 's/^name: //p' "$(option --config "$@")" >"$cluster/name"
      cp "$(option --config "$@")" "$cluster/config" ;;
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
    'port '*) [ "$2" = "$(<"$cluster/name")-control-plane" ] && grep "containerPort: ${3%/tcp}," "$cluster/config" ;;
    'exec '*)
      [ -d "$cluster/nodes/$2" ] || fail "No such container: $2"
      NODE=$cluster/nodes/$2 PATH=$SIMULATION/node-bin:$PATH "${@:3}" ;;
    *) fail "docker $* is not simulated" ;;
  esac
}

crictl() {
  local container=${NODE:?}/${*: -1} each
  case $* in
    'ps --quiet --name '* | 'ps --quiet --id '*) # running containers; the name is a regular expression
      for each in "$NODE"/*; do
        if [ -f "$each/exit" ]; then continue; fi
        if [[ $3 = --id && ${each##*/} = "$4" || $3 = --name && $(basename "$(<"$each/workload")") =~ $4 ]]; then echo "${each##*/}"; fi
      done ;;
    'stop --timeout '*) # succeeds for a container that has ended or does not exist
      [ $# = 4 ] || fail 'stopping several containers is not simulated'
      [ -d "$container" ] || return 0
      [ ! -f "$SIMULATION/ends-first" ] || end_container "$container" exit 1
      if [ "$3" = 0 ]; then end_container "$container" SIGKILL 137; else end_container "$container" SIGTERM 143; fi ;;
    'inspect --output go-template --template {{.status.exitCode}} '*)
      [ -d "$container" ] || fail 'container not found'
      cat "$container/exit" 2>/dev/null || echo 0 ;;
    *) fail "crictl $* is not simulated" ;;
  esac
}

ctr() {
  local container=${NODE:?}/${*: -1}
  if [ ! -d "$container" ] || [ -f "$container/exit" ]; then fail 'no running task found'; fi
  case $* in
    '--namespace k8s.io tasks kill --signal SIGSTOP '*) touch "$container/frozen" ;;
    '--namespace k8s.io tasks kill --signal SIGCONT '*) rm -f "$container/frozen" ;;
    *) fail "ctr $* is not simulated" ;;
  esac
}

check_syntax() { # the real kubectl rejects unknown commands and options without contacting a server; it is slow to start
  local line
  printf -v line '%q ' "$@"
  if grep -sqxF -- "$line" "${CHECKED_COMMANDS:?}"; then return; fi
  "${REAL_KUBECTL:?}" "$@" --help >/dev/null
  echo "$line" >>"$CHECKED_COMMANDS"
}

kubectl() {
  local each folder template
  check_syntax "$@"
  [ "$(option --context "$@")" = "kind-$(<"$cluster/name")" ] || fail 'no such context'
  [ "$(option --namespace "$@")" = "$(<"$SIMULATION/namespace")" ] || fail 'no such namespace'
  shift 4
  case "$1 $2" in
    'apply -k')
      [ "$3" -ef "$(<"$SIMULATION/overlay")" ] || fail "$3 is not the demo"
      [ ! -d "$cluster/workloads" ] || return 0 # unchanged manifests restart nothing
      cp -r "$SIMULATION/manifests" "$cluster/workloads"
      for each in "$cluster"/workloads/*/*; do start_pods "$each"; done ;;
    'get deployment' | 'get statefulset')
      for each in "$cluster/workloads/$2"/*; do echo "$2/${each##*/}"; done ;;
    'get pod')
      template=$(option --output "$@")
      [[ $template =~ ^'jsonpath={range .items[*]}'(.*)'{end}'$ ]] || fail "$template is not simulated"
      template=${BASH_REMATCH[1]}
      for each in "$cluster"/workloads/*/*/pods/*; do
        if grep -qxF "$(option --selector "$@")" "$each/../../labels"; then print_pod "$each" "$template"; fi
      done ;;
    'get pods') echo 'order-service-1 Pending' ;;
    'get events') echo '0/1 nodes are available: 1 Insufficient cpu.' ;;
    'wait pod/'*) await "$2" "$(option --for "$@")" ;;
    'get deployment/'* | 'get statefulset/'*)
      [ "$(option --output "$@")" = 'jsonpath={.spec.replicas}' ] || fail "kubectl $* is not simulated"
      folder=$(workload "$2") && cat "$folder/replicas" ;;
    'annotate pod/'*)
      [[ ${*: -1} = controller.kubernetes.io/pod-deletion-cost=-* ]] || fail "kubectl $* is not simulated"
      folder=$(pod "$2") && touch "$folder/negative-cost" ;;
    'delete pod/'*) folder=$(pod "$2") && end_container "$(container_of "$folder")" SIGTERM 143 ;;
    'scale '*) folder=$(workload "$2") && scale "$folder" "$(option --replicas "$@")" ;;
    'rollout restart')
      for each in "${@:3}"; do folder=$(workload "$each") && start_pods "$folder"; done ;;
    'rollout status')
      folder=$(workload "$3")
      [ -f "$folder/running" ] || fail 'timed out waiting for the condition'
      mark_ready "$folder" ;;
    *) fail "kubectl $* is not simulated" ;;
  esac
}

"${0##*/}" "$@"
