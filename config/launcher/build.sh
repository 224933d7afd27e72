# shellcheck shell=bash
# Builds with Maven what a command needs, unless no source has changed since the last build.
# A scope is a program (raft-store, api-gateway, bench), `all` for the programs and the libraries, or
# `tests` for the programs and all tests.

# The folder of what was built for a program.
target_of() {
  local module=${1/api-gateway/api-gateway/launcher}
  printf '%s' "$home/${module/raft-store/raft-store/server}/target"
}

jar_of() {
  printf '%s' "$(target_of "$1")/leme-${1/api-gateway/gateway-launcher}-$revision.jar"
}

# stamp_of SCOPE: a file with the time at which the last good build of the scope began.
stamp_of() {
  case $1 in
    all) printf '%s' "$home/target/leme-built" ;;
    tests) printf '%s' "$home/target/leme-built-tests" ;;
    *) printf '%s' "$(target_of "$1")/leme-built" ;;
  esac
}

# programs_of SCOPE: the programs that its build makes.
programs_of() {
  case $1 in
    raft-store) echo raft-store ;;
    api-gateway) echo raft-store api-gateway ;;
    *) echo raft-store api-gateway bench ;;
  esac
}

# is_built SCOPE: no source, and no folder of sources, changed after the last good build; and the class
# paths still name this tree, which may have been moved.
is_built() {
  local stamp program module class_path modules=("$home"/raft-store/* "$home/client/wire") paths=("$home"/{pom.xml,.mvn})
  stamp=$(stamp_of "$1")
  [[ -e $stamp ]] || return 1
  for program in $(programs_of "$1"); do
    class_path=$(target_of "$program")/classpath
    [[ $1 != tests ]] || class_path=${class_path%/*}/test-classpath
    [[ -s $class_path && :$(<"$class_path") == *":$home/client/wire/target/"* && -s $(jar_of "$program") ]] || return 1
    modules+=("$home/$program")
  done
  [[ $1 == raft-store ]] || modules+=("$home"/api-gateway/* "$home/client/java")
  [[ $1 != all && $1 != tests ]] || modules+=("$home"/client/* "$home/config/fixtures")
  for module in "${modules[@]}"; do
    paths+=("$module"/{pom.xml,src/main,src/build})
    [[ $1 != tests ]] || paths+=("$module/src/test")
  done
  [[ -z $(find "${paths[@]}" -newer "$stamp" 2>/dev/null | head -n 1) ]]
}

# ensure_built [SCOPE]
ensure_built() {
  is_built "${1:-all}" || exclusively "$home/target/leme-build.lock" build "${1:-all}"
}

build() {
  local started=$SECONDS options=(-Pquick --threads 3) what scope stamp begun=$home/target/leme-build.begun
  # Another process may have built while this one waited for the lock.
  ! is_built "$1" || return 0
  [[ $1 == all ]] || options+=(-Dleme.servers-only)
  [[ $1 == tests ]] || options+=(-Dmaven.test.skip=true)
  case $1 in
    raft-store) what='the store' options+=(--projects raft-store/server --also-make) ;;
    api-gateway) what='the store and the gateway' options+=(--projects api-gateway/launcher --also-make) ;;
    bench) what='the servers and the benchmarks' options+=(--projects bench --also-make) ;;
    all) what='the programs and the libraries' ;;
    tests) what='the programs and their tests' options+=(-DskipTests) ;;
  esac
  say "building $what; Maven downloads the libraries that it lacks"
  touch "$begun"
  maven building "$home/target/leme-build.log" "${options[@]}" package
  for scope in "$1" $(programs_of "$1"); do
    stamp=$(stamp_of "$scope")
    mkdir -p "${stamp%/*}"
    touch -r "$begun" "$stamp"
  done
  say "built in $((SECONDS - started)) s"
}

# maven ACTIVITY LOG ARGUMENT...: runs Maven with its output in the log. If it fails, shows its errors
# and ends the launcher.
maven() {
  mkdir -p "${2%/*}"
  ! with_progress "$1" "$2" exec_maven --batch-mode "${@:3}" || return 0
  grep -E '^\[(ERROR|WARN)|^Error|(error|warning):' "$2" | grep -vE '^\[ERROR\] (-> )?\[Help|Re-run Maven|full stack|^\[[A-Z]*\] *$' \
    | sed -n '1,60p' >&2 || tail -n 40 "$2" >&2
  die "$1 failed; all of Maven's output is in $2"
}

# Runs in a subshell.
exec_maven() {
  hide_server_settings
  cd "$home" && exec ./mvnw "$@"
}

# The servers that run in a build, a test or a training must neither take the settings of a real one,
# nor tell its service manager that they are ready. The variables keep their values in this shell.
hide_server_settings() {
  local name
  for name in ${!ETCD_@} ${!NOTIFY_SOCKET@} ${!WATCHDOG_@}; do
    export -n "${name?}"
  done
}
