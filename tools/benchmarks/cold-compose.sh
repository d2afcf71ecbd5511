#!/usr/bin/env bash
# Measures the first minute of the Compose demo, from empty volumes. The folders alternate, and each run prints one row.
# Usage: cold-compose.sh FOLDER…   Each is a checkout or release of another version, after `docker compose build`.
# RUNS (3) is the number of runs per folder, and WINDOWS (1) that of 20-second loads per run. Needs wrk, curl and the demo's ports.
set -euo pipefail
[ $# != 0 ] || { sed -n '2,4s/^# //p' "$0" >&2 && exit 2; }
load=$(cd "$(dirname "$0")" && pwd)/orders.lua
orders=http://127.0.0.1:${ORDER_SERVICE_PORT:-8080}
stub=http://127.0.0.1:${EMAIL_STUB_PORT:-8089}

# A project of its own, without the folder's .env and overrides, which may name a real provider.
compose() { docker compose --progress quiet --project-name kabar-cold --env-file /dev/null --file "$folder/compose.yaml" "$@"; }

# seconds COMMAND…: prints its duration
seconds() {
  local begin=${EPOCHREALTIME/[.,]/}
  "$@" >&2 || return
  local tenths=$(((${EPOCHREALTIME/[.,]/} - begin) / 100000))
  echo "$((tenths / 10)).$((tenths % 10))"
}

# email NAME: reports a payment, and waits up to three minutes for its receipt
email() {
  local deadline=$((SECONDS + 180))
  curl -fsS -o /dev/null "$orders/payments" -H 'Content-Type: application/json' \
    -d "{\"orderNumber\": \"$1\", \"customerEmail\": \"$1@example.com\", \"totalAmount\": 15000000}" || return
  until [[ $(curl -fsS "$stub/__admin/inbox?address=$1@example.com") == *'"subject"'* ]]; do
    [ "$SECONDS" -lt "$deadline" ] || { echo "The receipt for $1 did not arrive." >&2 && return 1; }
    sleep 0.2
  done
}

restart_to_email() { compose restart notification-service && email after-restart; }

services_memory() {
  compose ps --quiet order-service outbox-relay notification-service | xargs docker stats --no-stream --format '{{.MemUsage}}' |
    awk '{ sum += $1 } END { printf "%d", sum }' # each is below 1 GiB
}

measure() {
  local up rates='' errors=0 window result paid failed memory restart
  up=$(seconds compose up --detach --wait --no-build)
  for window in $(seq "${WINDOWS:-1}"); do
    result=$(wrk -t1 -c16 -d20s --timeout 20s -s "$load" "$orders" -- 1 0 "W$window" | grep '^result')
    read -r _ paid failed _ <<<"$result"
    rates+="$((paid / 20)) " errors=$((errors + failed))
  done
  email after-load
  memory=$(services_memory)
  restart=$(seconds restart_to_email)
  echo "| $folder | $up | $rates| $errors | $restart | $memory |"
}

trap 'compose down --volumes --timeout 0' EXIT
echo '| Folder | up --wait, s | Payments per second | Failed requests | Restart to email, s | Services, MiB |'
echo '|---|---|---|---|---|---|'
for _ in $(seq "${RUNS:-3}"); do
  for folder; do
    compose down --volumes --timeout 0
    measure
  done
done
