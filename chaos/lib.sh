# shellcheck shell=sh
# Shared by the scripts in this folder. An experiment pays orders during a fault, reverts the fault, and runs `kabar check`.
set -eu

name=$(basename -- "$0")
checkout=$(CDPATH='' cd -- "$(dirname -- "$0")/.." && pwd -P)
cd "$checkout"
kabar=./kabar notes=$checkout/target/chaos
if [ ! -f kabar ]; then # a release, whose folder may be read-only
  kabar=bin/kabar notes=${HOME:-}/.kabar/chaos
fi
export KABAR_BUILD=no # restart the same build that was running
newline='
'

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
  on=${on##*"$newline"} # skip any build output
  notes=$notes/$on-${KABAR_PORT_OFFSET:-0}
  mkdir -p "$notes"
  began=$(date +%s)
  since=$(date -u +%Y-%m-%dT%H:%M:%SZ)
  heal='' load=''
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
  [ -z "$load" ] || kill "$load" 2>/dev/null || true
  healed || code=1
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
  heal=''
}

# Steps of an experiment

kabar() { "$kabar" "$@" --on "$on"; }

pay() { kabar pay --orders "$orders"; }

pay_meanwhile() { # slowly, so that the fault falls between payments
  "$kabar" pay --orders "$orders" --per-second 4 --on "$on" &
  load=$!
}

all_paid() {
  wait "$load"
  load=''
}

# Waits for all events, replays dead letters, and checks that each payment got one email.
check_guarantees() {
  kabar check --since "$since" --payments "$orders" --repeats "${repeats:-0}" --replay
}

provider_fails() { # FAULT [--until-felt N]
  to_heal reset_provider
  kabar stub fail "$@"
}

pay_meanwhile_provider_fails() { # FAULT N: injects the fault before the first payment and waits until it has affected N requests
  provider_fails "$1"
  pay_meanwhile
  provider_fails "$1" --until-felt "$2"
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

k() { kubectl --context kind-kabar --namespace kabar "$@"; }

pod_of() { k get pod --selector "app.kubernetes.io/name=$1" --output name | head -n 1; }

container_of() { docker compose ps --quiet "$1" | head -n 1; }

local_name() { case $1 in *-db) echo postgres ;; *) echo "$1" ;; esac; }

workload() { case $1 in *-db | kafka) echo "statefulset/$1" ;; *) echo "deployment/$1" ;; esac; }

# SIGKILL for one instance; in kind it is replaced at once.
kill_one() {
  to_heal "start $1"
  case $on in
    local) "$kabar" kill "$(local_name "$1")" ;;
    compose) docker kill "$(container_of "$1")" ;;
    kind) k delete "$(pod_of "$1")" --force --grace-period 0 ;;
  esac
}

# Kills a single-instance service and keeps it down until `start`.
take_down() {
  if [ "$on" = kind ]; then
    to_heal "start $1"
    k scale "$(workload "$1")" --replicas 0
    k delete "$(pod_of "$1")" --force --grace-period 0 --ignore-not-found
  else
    kill_one "$1"
  fi
}

start() {
  case $on in
    local) "$kabar" start "$(local_name "$1")" ;;
    compose)
      docker compose start "$1"
      await_healthy "$1" ;;
    kind)
      [ "$1" = outbox-relay ] || k scale "$(workload "$1")" --replicas 1
      k rollout status "$(workload "$1")" --timeout 180s ;;
  esac
}

await_healthy() { # compose's own start does not wait
  tries=120
  while docker compose ps --all --format '{{.Health}}' "$1" | grep -qvx healthy; do
    tries=$((tries - 1))
    if [ "$tries" -eq 0 ]; then
      printf '%s did not become healthy\n' "$1" >&2
      return 1
    fi
    sleep 1
  done
}

# Suspends one instance; its connections stay open.
freeze_one() {
  case $on in
    local)
      to_heal "$kabar thaw $1"
      "$kabar" freeze "$1" ;;
    compose)
      frozen=$(container_of "$1")
      to_heal "docker unpause $frozen"
      docker pause "$frozen" ;;
    kind) # from its node, because process 1 cannot be stopped from inside its container
      frozen=$(docker exec kabar-control-plane crictl ps --quiet --name "$1" | head -n 1)
      frozen=$(docker exec kabar-control-plane crictl inspect --output go-template --template '{{.info.pid}}' "$frozen")
      to_heal "docker exec kabar-control-plane kill -CONT $frozen"
      docker exec kabar-control-plane kill -STOP "$frozen" ;;
  esac
}
