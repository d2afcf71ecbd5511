# shellcheck shell=sh
# Shared by the scripts in this folder. An experiment pays orders during a fault, waits for its effect, reverts it,
# and runs `kabar check`.
set -eu

name=$(basename -- "$0")
checkout=$(CDPATH='' cd -- "$(dirname -- "$0")/.." && pwd -P)
cd "$checkout"
kabar=./kabar notes=$checkout/target/chaos
if [ ! -f kabar ]; then # a release, whose folder may be read-only
  kabar=bin/kabar notes=${HOME:-}/.kabar/chaos
fi

# experiment WHAT EXPECTED "$@": parses the options, finds the stack and prints the description
experiment() {
  what=$1 expected=$2
  shift 2
  on='' orders=20
  while [ $# -gt 0 ]; do
    case $1 in
      -h | --help) usage ;;
      --on=*) on=${1#*=} ;;
      --orders=*) orders=${1#*=} ;;
      --on | --orders)
        [ $# -ge 2 ] || usage_error "$1 needs a value"
        if [ "$1" = --on ]; then on=$2; else orders=$2; fi
        shift ;;
      *) usage_error "unknown argument '$1'" ;;
    esac
    shift
  done
  case $on in '' | local | compose | kind) ;; *) usage_error "--on must be local, compose or kind, not '$on'" ;; esac
  case $orders in '' | *[!0-9]* | 0*) usage_error "--orders must be a positive number, not '$orders'" ;; esac
  on=$("$kabar" where ${on:+--on "$on"}) || exit $?
  export KABAR_BUILD=no # restart the same build that was running
  notes=$notes/$on-${KABAR_PORT_OFFSET:-0}
  mkdir -p "$notes"
  began=$(date +%s)
  since=$(date -u +%Y-%m-%dT%H:%M:%SZ)
  heal='' load='' unavailable='' observed=''
  trap finish EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM
  printf '%s on %s: %s\nExpected: %s\n' "$name" "$on" "$what" "$expected"
}

usage() {
  cat <<TEXT
Usage: chaos/$name${arguments:+ $arguments} [--on local|compose|kind] [--orders N]

What it does: $what.
Expected: $expected.

  --on WHERE   the stack to use; optional if only one is running
  --orders N   the number of orders to pay (default: 20)

Exit status: 0 PASS, 1 FAIL, 2 invalid arguments, 3 no running stack. Ctrl-C reverts the fault.
TEXT
  exit 0
}

usage_error() {
  printf '%s: %s; see --help\n' "$name" "$1" >&2
  exit 2
}

finish() {
  code=$?
  trap - EXIT
  trap '' INT TERM
  stop_payments
  healed || code=1
  [ "$code" -ne 0 ] || [ -n "$observed" ] || fail 'the fault had no observed effect' || code=1
  took=$(($(date +%s) - began))
  case $code in
    0) result=PASS ;;
    130 | 143) result=STOPPED ;;
    *) result=FAIL ;;
  esac
  printf '%s %s on %s (%d s)\n' "$result" "$name" "$on" "$took"
  exit "$code"
}

to_heal() { heal="$1${heal:+; $heal}"; }

healed() {
  eval "$heal"
  heal='' unavailable=''
}

# Steps of an experiment

kabar() { "$kabar" "$@" --on "$on"; }

# effect TEXT COMMAND…: the command observes what the fault did. No experiment passes without an effect.
effect() {
  text=$1
  shift
  "$@" || fail "could not confirm that $text" || return
  printf 'Effect: %s.\n' "$text"
  observed=yes
}

# shellcheck disable=SC2120 # further options are optional
pay() { kabar pay --orders "$orders" "$@"; }

# Returns after the first payment, while more follow. $last orders are held back for pay_last, so that a fault
# falls between payments however long its injection takes.
begin_payments() {
  [ "$orders" -ge 2 ] || orders=2
  last=$((orders < 40 ? (orders + 3) / 4 : 10))
  pay_in_background first $((orders - last))
  await_progress paid || fail 'no order was paid'
  echo 'Payments have begun.'
}

# shellcheck disable=SC2120 # further options are optional
pay_last() { kabar pay --orders "$last" "$@"; }

pay_in_background() { # NAME ORDERS: sets $payer and $progress, and adds to $load. The timeout allows for a slow restart.
  progress=$notes/payments-$$-$1
  : >"$progress"
  "$kabar" pay --orders "$2" --rate 4 --timeout 600 --progress --on "$on" >>"$progress" &
  payer=$! load="$load $!"
}

await_progress() { # paid|retry [COUNT]: fails if the latest background payments end without it
  while kill -0 "$payer" 2>/dev/null && ! has_progress "$@"; do sleep 0.2; done
  has_progress "$@"
}

has_progress() { [ "$(grep -cx "$1" "$progress")" -ge "${2:-1}" ]; }

all_paid() {
  for payer in $load; do wait "$payer"; done
  load=''
  grep -hvx -e paid -e retry "$notes/payments-$$"-*
}

stop_payments() {
  for payer in $load; do
    if kill "$payer" 2>/dev/null; then wait "$payer" || true; fi # its status is that of the signal
  done
  load=''
  rm -f "$notes/payments-$$"-*
}

published_without_relay() { pay_last --await published && still_unavailable outbox-relay; }

# Waits for all events, replays dead letters, and checks that each payment got one email.
# shellcheck disable=SC2120 # further options are optional
check_guarantees() { kabar check --since "$since" --payments "$orders" --replay "$@"; }

provider_fails() { # FAULT [--await N]
  to_heal reset_provider
  kabar stub fail "$@"
}

reconciled() { kabar reconcile --from "$since" --wait 120; }

doctor_reports() { # TEXT: waits until a finding contains it, and prints that finding
  tries=15
  until kabar doctor 2>&1 | grep -F -- "$1"; do
    tries=$((tries - 1))
    if [ "$tries" -eq 0 ]; then
      printf 'kabar doctor does not report "%s"\n' "$1" >&2
      return 1
    fi
    sleep 1
  done
}

reset_provider() { kabar stub reset; }

dead_letters() { kabar dead-letters --since "$since" "$@"; }

# Faults of one service, for each platform

fail() {
  printf '%s: %s\n' "$name" "$1" >&2
  return 1
}

local_name() { case $1 in *-db) echo postgres ;; *) echo "$1" ;; esac; }

# SIGKILL for one instance. It stays down until it is healed.
kill_one() {
  case $on in
    local)
      to_heal "start $1"
      "$kabar" kill "$(local_name "$1")" ;;
    compose)
      select_container "$1"
      to_heal "start $1"
      docker kill "$container" >/dev/null
      crashed "$container" "$(docker wait "$container")" ;;
    kind)
      select_pod "$1"
      replicas=$(k get "$(workload "$1")" --output 'jsonpath={.spec.replicas}')
      to_heal "start $1 $replicas"
      kill_pod # first, because scaling down sends SIGTERM
      remove_pod "$1" ;;
  esac
  unavailable=killed
}

crashed() { # INSTANCE EXIT_CODE
  [ "$2" = 137 ] || fail "$1 ended with exit code $2, so SIGKILL (137) did not crash it"
  printf 'Killed %s (exit code 137).\n' "$1"
}

start() { # SERVICE [REPLICAS]
  case $on in
    local) "$kabar" start "$(local_name "$1")" ;;
    compose) docker compose start "$1" && await_healthy "$1" ;;
    kind) k scale "$(workload "$1")" --replicas "${2:-1}" && k rollout status "$(workload "$1")" --timeout 360s ;;
  esac
}

# Suspends one instance; its connections stay open.
freeze_one() {
  case $on in
    local)
      to_heal "$kabar thaw $1"
      "$kabar" freeze "$1" ;;
    compose)
      select_container "$1"
      to_heal "docker unpause $container"
      docker pause "$container" ;;
    kind)
      select_pod "$1"
      to_heal "thaw_pod $pod $node $container"
      signal_container "$node" "$container" SIGSTOP
      printf 'Suspended %s.\n' "$pod" ;;
  esac
  unavailable=frozen
}

still_unavailable() { # SERVICE: queries the platform, because a healthy stack also publishes events
  case $on-$unavailable in
    *-) fail 'no instance is killed or frozen' ;;
    local-*) kabar status | grep -E "^ *$1.* (DOWN|FROZEN)" >/dev/null || fail "every $1 is running" ;;
    compose-*) docker inspect --format '{{.State.Status}}' "$container" | grep -qx -e exited -e paused || fail "$container is running" ;;
    kind-killed) ;; # kill_one has waited until the pod was deleted
    kind-frozen)
      [ -n "$(docker exec "$node" crictl ps --quiet --id "$container")" ] || fail "the kubelet has restarted $pod" || return
      k wait "pod/$pod" --for condition=Ready=false --timeout 60s >/dev/null ;;
  esac
}

# Compose

select_container() { # SERVICE: sets $container to a running instance
  container=$(docker compose ps --status running --format '{{.Name}}' "$1" | head -n 1)
  [ -n "$container" ] || fail "$1 is not running"
}

await_healthy() { # compose's own start does not wait
  tries=120
  while docker compose ps --all --format '{{.Health}}' "$1" | grep -qvx healthy; do
    tries=$((tries - 1))
    [ "$tries" -gt 0 ] || fail "$1 did not become healthy" || return
    sleep 1
  done
}

# kind. Signals come from the node, because `kubectl delete` sends SIGTERM even with --force, and process 1 cannot be
# killed or stopped from inside its container. They address a container id, which unlike a process id is never reused.

k() { kubectl --context kind-kabar --namespace kabar-demo "$@"; }

workload() { case $1 in *-db | kafka) echo "statefulset/$1" ;; *) echo "deployment/$1" ;; esac; }

select_pod() { # SERVICE: sets $pod, $node and $container to those of a ready pod that is not being deleted
  state='.status.containerStatuses[0]'
  fields="{.metadata.name} {.spec.nodeName} {$state.containerID} {$state.ready}{.metadata.deletionTimestamp}"
  found=$(k get pod --selector "app.kubernetes.io/name=$1" --output "jsonpath={range .items[*]}$fields{\"\\n\"}{end}")
  found=$(printf '%s\n' "$found" | grep ' true$') || fail "$1 has no ready pod"
  read -r pod node container _ <<FIELDS
$found
FIELDS
  container=${container#containerd://}
}

kill_pod() { # with a timeout of 0, containerd sends only SIGKILL and waits for the exit
  docker exec "$node" crictl stop --timeout 0 "$container" >/dev/null
  crashed "$pod" "$(docker exec "$node" crictl inspect --output go-template --template '{{.status.exitCode}}' "$container")"
}

remove_pod() { # SERVICE: the kubelet would restart the container. Scaling down removes the pod with the lowest cost.
  k annotate "pod/$pod" --overwrite controller.kubernetes.io/pod-deletion-cost=-1 >/dev/null
  # A broker that the kubelet has just restarted misses SIGTERM, and would use up its grace period of a minute.
  [ "$1" != kafka ] || k delete "pod/$pod" --now --wait=false >/dev/null
  k scale "$(workload "$1")" --replicas $((replicas - 1))
  k wait "pod/$pod" --for delete --timeout 180s
}

await_ready() { k wait "pod/$1" --for condition=Ready --timeout 360s; } # the restart back-off grows to five minutes

signal_container() { docker exec "$1" ctr --namespace k8s.io tasks kill --signal "$3" "$2"; } # NODE CONTAINER SIGNAL

thaw_pod() { # POD NODE CONTAINER: after about a minute, the failed liveness probe has ended a frozen container
  if problem=$(signal_container "$2" "$3" SIGCONT 2>&1); then
    printf 'Resumed %s.\n' "$1"
  elif running=$(docker exec "$2" crictl ps --quiet --id "$3") && [ -z "$running" ]; then
    printf 'The kubelet has restarted the frozen container of %s, so there is nothing to resume.\n' "$1"
  else
    fail "failed to resume $1: $problem" || return
  fi
  await_ready "$1"
}
