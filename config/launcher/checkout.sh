# shellcheck shell=bash
# Leme in its source tree: finds a JDK 25, and builds what is not built.
# One of two layouts, beside installed.sh. A layout defines `prepare`, `class_path_of`, `cache_of`,
# `native_folder`, `has_cache`, `version` and `layout_usage`.

log=$home/target/leme-build.log
stamp=$home/target/leme-built

layout_usage() {
  cat <<'TEXT'

In this source tree:
  test      run the checks and the tests, then say what was skipped and why; further
            options go to the build, as in: leme test -pl raft-store -am
              --quick          leave out the style checks and the slow tests
              --all            also run the long tests
  build     build without tests
  dist      pack a release, with all that it needs to run on machines of this kind
  image     make a container image of the release

Needs a JDK 25, found by JAVA_HOME, on PATH or in the usual folders. The first start builds.
TEXT
}

# A JDK says its version in the file `release`; a path without javac is no JDK.
is_jdk25() {
  [[ -x $1/bin/java && -x $1/bin/javac && -r $1/release ]] \
    && grep -q '^JAVA_VERSION="25[."+-]' "$1/release"
}

# The home of the first java on PATH, links followed.
jdk_on_path() {
  local java
  java=$(command -v java) || return 0
  java=$(readlink -f "$java" 2>/dev/null) || return 0
  dirname "$(dirname "$java")"
}

find_jdk() {
  local candidate user_home
  # Without HOME, as service managers start programs, the shell knows the user's home as well.
  user_home=${HOME:-$(unset HOME && printf '%s' ~)}
  for candidate in \
    "${JAVA_HOME:-}" \
    "$(jdk_on_path)" \
    /usr/lib/jvm/*25* \
    /opt/*jdk*25* /opt/java/*25* \
    "${SDKMAN_DIR:-$user_home/.sdkman}"/candidates/java/25* \
    "$user_home"/.jdks/*25* \
    /Library/Java/JavaVirtualMachines/*25*/Contents/Home \
    /opt/homebrew/opt/openjdk@25/libexec/openjdk.jdk/Contents/Home; do
    if [[ -n $candidate ]] && is_jdk25 "$candidate"; then
      JAVA_HOME=$candidate
      export JAVA_HOME
      return
    fi
  done
  die "no JDK 25 found. Install one (for example Temurin 25) or set JAVA_HOME to it." \
    "${JAVA_HOME:+JAVA_HOME is $JAVA_HOME, which is not a JDK 25.}"
}

sources() {
  printf '%s\n' "$home"/pom.xml "$home"/.mvn
  local module
  for module in "$home"/{client/{common,wire,java},raft-store,api-gateway/{machinery,server,simulation,console,launcher},bench}; do
    printf '%s\n' "$module/pom.xml" "$module/src/main"
  done
}

# Built: no source, and no folder of sources, changed after the last good build; and the class
# paths still name this tree (it may have been moved).
is_built() {
  local module path paths
  [[ -e $stamp ]] || return 1
  for module in raft-store api-gateway bench; do
    [[ -s $(target_of "$module")/classpath && -s $(jar_of "$module") ]] || return 1
    grep -qF "$home/client/wire/target/" "$(target_of "$module")/classpath" || return 1
  done
  paths=()
  while IFS= read -r path; do paths+=("$path"); done < <(sources)
  [[ -z $(find "${paths[@]}" -newer "$stamp" | head -n 1) ]]
}

# on_signal COMMAND: runs the command on SIGINT and SIGTERM, and then ends by that signal, because
# service managers take an exit code other than 0 for a failure.
on_signal() {
  local signal
  for signal in INT TERM; do
    # shellcheck disable=SC2064 # the command's own variables are expanded when it runs
    trap "set +e; $1; trap - $signal; kill -$signal \$\$; exit 130" "$signal"
  done
}

# Runs the build with its output in the log; after two seconds it says so.
build_quietly() {
  local started=$SECONDS said='' pid rc=0
  (cd "$home" && exec ./mvnw -q -Pquick -DskipTests package) >"$log" 2>&1 </dev/null &
  pid=$!
  on_signal "kill $pid 2>/dev/null"
  while kill -0 "$pid" 2>/dev/null; do
    if [[ -z $said ]] && ((SECONDS - started >= 2)); then
      said=yes
      if [[ -e $stamp ]]; then
        say "building what changed ..."
      else
        say "building (the first time fetches the libraries, which takes a few minutes) ..."
      fi
    fi
    sleep 0.2
  done
  wait "$pid" || rc=$?
  trap - INT TERM
  if ((rc != 0)); then
    grep -E '^\[ERROR\]|^Error|error:' "$log" | grep -vE 'Help 1|Re-run Maven|full stack|^\[ERROR\] *$' \
      | sed -n '1,40p' >&2 || sed -n '1,40p' "$log" >&2
    die "the build failed; all of its output is in $log"
  fi
  [[ -z $said ]] || say "built in $((SECONDS - started)) s"
}

# One build at a time, also when several members are started at once.
ensure_built() {
  is_built && return
  mkdir -p "$home/target"
  if command -v flock >/dev/null; then
    exec 9>"$home/target/leme-build.lock"
    flock 9
    if is_built; then
      exec 9>&-
      return
    fi
  fi
  local before
  before=$(mktemp "$home/target/leme-built.XXXXXX")
  build_quietly 9>&-
  mv "$before" "$stamp"
  exec 9>&-
}

# The folder of what was built for a program: raft-store, api-gateway or bench.
target_of() {
  printf '%s' "$home/${1/api-gateway/api-gateway/launcher}/target"
}

# The jar that the last build made of a module.
jar_of() {
  printf '%s' "$(target_of "$1")/leme-${1/api-gateway/gateway-launcher}-$(version).jar"
}

version() {
  sed -n 's:.*<revision>\(.*\)</revision>.*:\1:p' "$home/pom.xml"
}

class_path_of() {
  printf '%s' "$(jar_of "$1"):$home/raft-store/target/bouncycastle.jar:$(<"$(target_of "$1")/classpath")"
}

# ---- What makes starts fast -------------------------------------------------------------------
# Made once after each build, by training.sh, and kept beside the jar of the module.

# `leme up --nodes` has a cache of its own, because every start loads all classes of its cache.
cache_of() {
  printf '%s' "$(target_of "$1")/leme${with_nodes:+-nodes}.aot"
}

# Where the native libraries are that fit the last build; nothing if they are still in their jars.
native_folder() {
  ! has_cache "$1" || printf '%s' "$(target_of "$1")/native"
}

# Whether there is a cache that was made after the last build. An older one may not fit; an empty one
# says that it could not be made.
has_cache() {
  [[ -s $(cache_of "$1") && $(cache_of "$1") -nt $stamp ]]
}

is_trained() {
  [[ ${LEME_AOT:-on} == off || $(cache_of "$1") -nt $stamp ]]
}

# Makes the cache of a module, once after each build. Where that fails there is an empty one.
ensure_trained() {
  local module=$1
  is_trained "$module" && return
  if command -v flock >/dev/null; then
    exec 9>"$home/target/leme-train.lock"
    flock 9
    if is_trained "$module"; then
      exec 9>&-
      return
    fi
  fi
  say "preparing faster starts of $module${with_nodes:+ with nodes} (once after a build) ..."
  train "$module" "$home/target" "$(target_of "$module")/native" 9>&- || : >"$(cache_of "$module")"
  exec 9>&-
}

# Makes a module ready to start. The servers that run for that must neither take the settings of the
# real one, nor tell its service manager that they are ready.
prepare() {
  local name hidden=()
  for name in ${!ETCD_@} ${!NOTIFY_SOCKET@} ${!WATCHDOG_@}; do
    hidden+=("$name")
  done
  ((${#hidden[@]} == 0)) || export -n "${hidden[@]}"
  find_jdk
  ensure_built
  case $1 in
    raft-store | api-gateway) ensure_trained "$1" ;;
  esac
  ((${#hidden[@]} == 0)) || export "${hidden[@]}"
}
