#!/usr/bin/env bash
# Measures what the containers of a running server use, in three consecutive windows. It changes nothing.
# Usage: idle-server.sh SERVER_FOLDER   Run it as root on the server. WINDOW (100) is a window's length in seconds.
set -euo pipefail
[ $# = 1 ] || { sed -n '2,3s/^# //p' "$0" >&2 && exit 2; }
[ "$EUID" = 0 ] || { echo "Only root can read what other processes write. Run this with sudo." >&2 && exit 2; }
cd "$1"
mapfile -t containers < <(docker compose ps --quiet)
[ ${#containers[@]} != 0 ] || { echo "No container of $1 is running. Start them with: docker compose up -d --wait" >&2 && exit 1; }

# Prints the time, and the containers' CPU nanoseconds and written bytes so far.
counters() {
  local container process cpu=0 written=0
  for container in "${containers[@]}"; do
    [[ $(curl -fsS --unix-socket /var/run/docker.sock "http://localhost/containers/$container/stats?stream=false&one-shot=true") =~ \"total_usage\":([0-9]+) ]] || return
    cpu=$((cpu + BASH_REMATCH[1]))
    for process in $(docker top "$container" -o pid | tail -n +2); do
      # A health check may have ended since it was listed.
      if [[ $(cat "/proc/$process/io" 2>/dev/null) =~ write_bytes:\ ([0-9]+) ]]; then written=$((written + BASH_REMATCH[1])); fi
    done
  done
  echo "$EPOCHSECONDS $cpu $written"
}

memory() { docker stats --no-stream --format '{{.MemUsage}}' "${containers[@]}" | awk '{ sum += $1 * ($1 ~ /GiB/ ? 1024 : 1) } END { print sum }'; }

echo '| CPU, % of a core | Disk writes, MB per day | Memory, MiB |'
echo '|---|---|---|'
for _ in 1 2 3; do
  before=$(counters)
  sleep "${WINDOW:-100}"
  after=$(counters)
  echo "$before $after $(memory)" | awk '{ time = $4 - $1; printf "| %.1f | %d | %d |\n", ($5 - $2) / time / 1e7, ($6 - $3) / time * 86400 / 1e6, $7 }'
done
