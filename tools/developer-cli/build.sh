# shellcheck shell=sh
# Sourced by ./kabar, which has set $checkout, $entry, $jar and $libraries: builds what is missing or older than its sources. No release has this.

cli=tools/$entry
own_libraries='service-client embedded-servers operator-cli one-server'
parts='email-stub order-service outbox-relay notification-service'
baselines='tools/outgrow tools/benchmarks/simple' # what only `bench` starts, beside the parts
email_templates=notification-service/src/main/resources/email # operator-cli bundles them for `email export`

# An interrupted build can leave a jar without the record that ends a zip file. Each jar is read once.
has_truncated_jar() { # a module's folder target
  for file in "$1"/*.jar "$1"/lib/*.jar; do
    [ -f "$file" ] && [ ! "$1/jars-checked" -nt "$file" ] || continue
    case $(tail -c 1024 "$file" | LC_ALL=C tr -c 'PK\005\006' . | tr '\005\006' 56) in *PK56*) ;; *) return 0 ;; esac
  done
  touch "$1/jars-checked" 2>/dev/null || true # the folder may be missing or read-only
  return 1
}

is_built() { # a module's jar, which Maven writes after its libraries
  [ -f "$1" ] && ! has_truncated_jar "${1%/*}"
}

for_each_module() { # COMMAND, which gets the module's folder
  for pom in "$checkout"/*/pom.xml "$checkout"/libraries/*/pom.xml "$checkout"/tests/*/pom.xml "$checkout"/tools/*/pom.xml "$checkout"/tools/*/*/pom.xml; do
    "$1" "${pom%/*}"
  done
}

remove_interrupted_build() { # Maven would consider its jars up to date
  if has_truncated_jar "$1/target"; then rm -rf "$1"/target/*.jar "$1/target/lib"; fi
}

has_newer_pom() { # MODULE FILE: among the POMs that can change its libraries
  for other in "$checkout/pom.xml" "$1/pom.xml" "$checkout"/libraries/*/pom.xml; do
    [ ! "$other" -nt "$2" ] || return 0
  done
  for other in $own_libraries developer-cli; do
    [ ! "$checkout/tools/$other/pom.xml" -nt "$2" ] || return 0
  done
  return 1
}

# Maven never deletes the copy of a removed resource or of a replaced library. A removal changes the time of a source
# folder, and the time of the folder classes shows when this function last emptied it.
remove_outdated_build() { # MODULE
  classes=$1/target/classes
  [ -w "$classes" ] || return 0 # missing or read-only
  case $1 in */operator-cli) bundled=$checkout/$email_templates ;; *) bundled=$1/src/main ;; esac
  if has_newer_pom "$1" "$classes"; then
    # one-server has no such folder, and loads only the jars of its manifest, so backups survive a failed build.
    [ ! -d "$1/target/lib" ] || rm -rf "$1"/target/*.jar "$1/target/lib"
  elif [ -z "$(find "$1/src/main" "$bundled" -type d -newer "$classes" 2>/dev/null)" ]; then
    return 0
  fi
  rm -rf "$classes" && mkdir "$classes"
}

# A part is stale if it is not built, or a source is newer than both its jar and our last build of it.
stale() {
  case $1 in tools/benchmarks/*) built=$checkout/$1/target/benchmark-${1##*/}.jar ;; *) built=$checkout/$1/target/${1##*/}.jar ;; esac
  is_built "$built" || return 0
  marker=$checkout/$1/target/kabar-built
  [ -f "$marker" ] || marker=$built
  modules="$1 libraries/shared-rules libraries/operator-access libraries/service-support tools/service-client tools/embedded-servers"
  case $1 in "$cli" | tools/benchmarks) modules="$modules tools/operator-cli tools/one-server tools/developer-cli" ;; esac
  [ "$1" != notification-service ] || modules="$modules libraries/email-providers"
  sources=$(for module in $modules; do echo "$module/src/main $module/pom.xml"; done)
  [ "$1" != "$cli" ] || sources="$sources $email_templates"
  # shellcheck disable=SC2086 # a list of words
  [ -n "$(cd "$checkout" && find $sources pom.xml -newer "$built" -newer "$marker" 2>/dev/null | head -n 1)" ]
}

name_modules() { # of Maven's output, each as it starts; sed would buffer them
  while read -r level step module _; do
    case "$level $step $module" in *:) ;; '[INFO] Building '*) printf '  %s\n' "$module" ;; esac
  done
}

# Progress goes to standard error, because callers capture the command's output.
build() {
  modules=$(printf '%s' "$*" | tr ' ' ',')
  log=$checkout/target/kabar-build.log
  mkdir -p "$checkout/target"
  printf 'Building %s; the first build takes a few minutes. Log: %s\n' "$*" "$log" >&2
  for_each_module remove_interrupted_build
  (
    cd "$checkout"
    # The tests of a part need test-servers to be built; they themselves are neither compiled nor run here.
    ./mvnw -B -Pall -pl "$modules" -am -Dmaven.test.skip=true -Dsurefire.skip=true package && echo built >"$log.done" || rm -f "$log.done"
  ) 2>&1 | tee "$log" | name_modules >&2
  if [ ! -f "$log.done" ]; then
    grep -m 20 '^\[ERROR\]' "$log" >&2 || tail -n 20 "$log" >&2 # no such line if Maven did not start
    fail "the build failed; see $log"
  fi
  rm -f "$log.done"
  for part in "$@"; do
    touch "$checkout/$part/target/kabar-built"
  done
}

# Only commands that start services rebuild them. KABAR_BUILD=no prevents every rebuild.
starts_services() {
  [ "${KABAR_BUILD:-}" != no ] && [ "$entry" != one-server ] || return 1
  for argument in "$@"; do
    case $argument in
      up | start | scale | bench | chaos | soak) return 0 ;;
      prove)
        parts='' # Maven builds them before it tests them
        return 0 ;;
      --) return 1 ;;
    esac
  done
  return 1
}

# init and upgrade write files from the command's jar, and each chaos script begins with where.
needs_current_cli() {
  case "$entry $* " in
    'one-server'*' init '* | 'one-server'*' upgrade '* | 'developer-cli where '*) [ "${KABAR_BUILD:-}" != no ] ;;
    *) starts_services "$@" ;;
  esac
}

# Prints the commands from the CLI reference, for a checkout in which nothing is built yet.
print_commands() {
  printf 'Usage: ./kabar [OPTIONS] COMMAND\n'
  awk -F ' *[|] *' '
    /^## Global options/ { exit }
    /^### / { printf "\n%s:\n", substr($0, 5) }
    /^[|] \[/ { split($2, name, "`"); printf "  %-14s %s\n", name[2], $3 }
  ' "$checkout/docs/reference/cli.md"
  printf '\nNothing is built yet. Run `./kabar up`, or see docs/reference/cli.md for the options.\n'
}

# before_java COMMAND…: handles what needs neither a build nor a JVM
before_java() {
  if [ "$*" = --java-home ]; then # for mvnw and .ci/run
    found=$(find_java JDK javac) || fail "$found"
    printf '%s\n' "$found"
    exit
  fi
  if [ "$*" = --prepare-maven ]; then # for mvnw, which evaluates the output
    for_each_module remove_outdated_build
    # shellcheck disable=SC2086 # a list of words
    without_conflicting_options $jvm_variables MAVEN_OPTS
    exit
  fi
  if requests_help "$@"; then
    if ! is_built "$jar"; then
      case " $* " in
        *' -h '* | *' --help '*) print_commands ;;
        *) sed -n 's|.*<revision>\(.*\)</revision>.*|kabar \1 (not built)|p' "$checkout/pom.xml" ;;
      esac
      exit
    fi
    KABAR_BUILD=no
  fi
}

build_what_is_stale() {
  needed=''
  if needs_current_cli "$@"; then for_each_module remove_outdated_build; fi # before mvnw does, so that their parts are built
  is_built "$jar" || needed=$cli
  if needs_current_cli "$@" && stale "$cli"; then needed=$cli; fi
  if starts_services "$@"; then
    case " $* " in *' bench '*) parts="$parts $baselines tools/benchmarks" ;; esac
    for part in $parts; do
      if stale "$part"; then needed="$needed $part"; fi
    done
  fi
  # shellcheck disable=SC2086 # a list of words
  [ -z "$needed" ] || build $needed
  [ "$entry" != one-server ] || return 0
  case " $* " in
    *' prove '*) # it has Maven build, which may replace our jars; their copies come first on the class path
      copies=$checkout/target/prove-jars
      rm -rf "$copies"
      mkdir -p "$copies/lib"
      cp "$jar" "$copies"
      for module in $own_libraries; do cp "$libraries/$module"-*.jar "$copies/lib"; done
      jar=$copies/${jar##*/} libraries="$copies/lib/*:$libraries" ;;
  esac
}
