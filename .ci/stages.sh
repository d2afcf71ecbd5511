# shellcheck shell=bash
# Sourced by .ci/run, which sets $scratch: times stages, runs Maven, retries what TestReports allows, and prints the summary.

results=${scratch:?}/results # one line per test: outcome, module, class, test, message
retried=$scratch/retried
durations=$scratch/durations
classes=$scratch/classes # one line per run of a test class: seconds, stage, class
touch "$results" "$retried" "$durations" "$classes"

# skip STAGE REASON
skip() { printf 'SKIPPED\tstage\t%s\t\t%s\n' "$1" "$2" | tee -a "$results"; }

# The machine's busy time, which includes containers and detached servers. Only Linux has it; elsewhere this prints nothing.
cpu_seconds() { [ ! -r /proc/stat ] || awk -v tick="$(getconf CLK_TCK)" '$1 == "cpu" { print int(($2 + $3 + $4 + $7 + $8) / tick) }' /proc/stat; }

# stage NAME COMMAND…: does nothing after a failure. A failed command counts as one failed test.
stage() {
  local name=$1 begin=$SECONDS cpu
  cpu=$(cpu_seconds)
  current_stage=$name
  shift
  if grep -q '^FAILED' "$results"; then
    printf '     -      -  %s (not run)\n' "$name" >>"$durations"
    return
  fi
  printf '\n=== %s %s\n' "$(date +%T)" "$name"
  "$@" || printf 'FAILED\tstage\t%s\t\texit code %s\n' "$name" $? >>"$results"
  [ -z "$cpu" ] || cpu=$(($(cpu_seconds) - cpu))
  printf '%3d:%02d %6s  %s\n' $(((SECONDS - begin) / 60)) $(((SECONDS - begin) % 60)) "${cpu:--}" "$name" >>"$durations"
}

reports() { find . -path '*/target/*-reports/TEST-*.xml' "$@"; }

outcomes() { reports -exec "$JAVA_HOME/bin/java" tests/test-servers/src/main/java/id/kabar/testservers/TestReports.java {} +; }

record_classes() {
  reports -exec sed -nE "s/^<testsuite .* name=\"([^\"]+)\" time=\"([0-9.]+)\".*/\\2\\t$current_stage\\t\\1/p" {} + >>"$classes"
}

slowest_classes() { sort -rn "$classes" | awk -F'\t' 'NR <= 20 { printf "%3d:%02d  %-12s %s\n", $1 / 60, $1 % 60, $2, $3 }'; }

# maven_verify MODULES TESTS OPTION…: writes the outcomes to $scratch/latest. TESTS selects integration tests; if it is empty, all run.
# Empty MODULES selects all modules, and their unit tests too.
# Maven continues after a failed test, so that a retryable failure does not skip the modules that depend on it.
maven_verify() {
  local selection=() code
  [ -z "$1" ] || selection=(-pl "$1" -am -Dsurefire.skip=true)
  [ -z "$2" ] || selection+=("-Dit.test=$2" -Dfailsafe.failIfNoSpecifiedTests=false)
  shift 2
  reports -delete
  ./mvnw verify -B -Dmaven.test.failure.ignore "${selection[@]}" "$@" 2>&1 | tee "$scratch/maven.log"
  code=${PIPESTATUS[0]}
  # A test JVM that crashes leaves no report for its remaining classes.
  ! grep -qE 'SurefireBooterForkException|There was a timeout in the fork' "$scratch/maven.log" || code=1
  record_classes
  outcomes >"$scratch/latest" && grep -qv '^SKIPPED' "$scratch/latest" && return "$code"
}

# verify MODULES TESTS OPTION…: runs a class once more if every failure of the run is retryable.
verify() {
  local code retry=$scratch/retry
  maven_verify "$@"
  code=$?
  shift 2
  if [ "$code" = 0 ] && ! grep -q '^FAILED' "$scratch/latest" && grep '^RETRY' "$scratch/latest" >"$retry"; then
    cat "$retry" >>"$retried"
    awk -F'\t' 'NR == FNR { again[$3]; next } !($3 in again)' "$retry" "$scratch/latest" >>"$results"
    maven_verify "$(cut -f2 "$retry" | sort -u | sed 's/^release$/kabar-release/; s/^spring$/kabar-spring-boot-starter/; s/^/:/' | paste -sd,)" "$(cut -f3 "$retry" | sort -u | paste -sd,)" "$@"
    code=$?
    # A test that did not run again keeps its failure.
    awk -F'\t' 'FILENAME == ARGV[1] { if ($1 != "SKIPPED") ran[$3]; next } !($3 in ran) { sub(/^RETRY/, "FAILED"); print }' \
      "$scratch/latest" "$retry" >>"$results"
  fi
  sed 's/^RETRY/FAILED/' "$scratch/latest" >>"$results"
  return "$code"
}

# prove NAME TEST_SERVERS
prove() {
  local -x MAVEN_ARGS="${MAVEN_ARGS:-} -Dkabar.test-servers=$2"
  local proof=$1 code
  reports -delete
  ./kabar prove "$proof"
  code=$?
  record_classes
  outcomes | sed 's/^RETRY/FAILED/' >>"$results"
  [ "$code" = 0 ] || tail -n 300 "target/prove/$proof.log"
  return "$code"
}

# require_passed CLASS_SUFFIX MODULE…: fails if such a class was skipped in a module, or does not exist.
require_passed() {
  local suffix=$1 module
  for module in "${@:2}"; do
    grep -qP "^PASSED\t$module\t\S*$suffix\t" "$results" || { echo "No $suffix passed in $module." && return 1; }
  done
}

section() { cut -f3- | cut -c1-1500 | sed "1i\\\\n=== $1"; }

summary() {
  local failed skipped=$scratch/skipped
  # A test that one stage skips and another runs does not count as skipped.
  awk -F'\t' '{ sub(/[(\[{].*/, "", $4); test = $3 "#" $4 }
    NR == FNR { if ($1 != "SKIPPED") { ran[test]; ran[$3 "#"] } next }
    $1 == "SKIPPED" && !(test in ran)' OFS='\t' "$results" "$results" | sort -u -t$'\t' -k3,4 >"$skipped"
  section 'Each stage: min:s, and CPU seconds of the whole machine' <"$durations"
  slowest_classes | section 'Slowest test classes, min:s; several run at once'
  section 'Skipped' <"$skipped"
  section 'Retried after a failed start or a timeout' <"$retried"
  grep '^FAILED' "$results" | section 'Failed'
  failed=$(grep -c '^FAILED' "$results")
  printf '\n%d passed, %d failed, %d skipped\n' "$(grep -c '^PASSED' "$results")" "$failed" "$(wc -l <"$skipped")"
  [ "$failed" = 0 ]
}
