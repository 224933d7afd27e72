# shellcheck shell=bash
# Leme in its source tree, where a command first builds what it runs.
# One of two layouts, beside installed.sh. A layout defines `prepare`, `class_path_of`, `cache_of`,
# `native_folder`, `has_cache`, `version`, `layout_usage` and `before_command`.

. "$parts/progress.sh"
. "$parts/jdk.sh"
. "$parts/build.sh"

layout_usage() {
  cat <<'TEXT'

In this source tree:
  test      run the tests that need nothing but a JDK; with --all, also those that start
            clusters and other programs
  check     run the static checks
  build     build everything but the tests, and train the caches that make starts fast
  install   put the Java client, the JUnit extension and the server into the local Maven
            repository
  dist      pack a release, with all that it needs to run on machines of this kind
  image     make a container image of the release
  jdk       print the folder of the JDK that Leme uses

A command first builds what it runs. It takes a JDK 25, else a later one, from JAVA_HOME, PATH
or the usual folders. If there is none it fetches one, unless LEME_FETCH_JDK=off.
TEXT
}

revision=$(sed -n 's:.*<revision>\(.*\)</revision>.*:\1:p' "$home/pom.xml")

version() {
  printf '%s' "$revision"
}

class_path_of() {
  printf '%s' "$(jar_of "$1"):$home/raft-store/server/target/bouncycastle.jar:$(<"$(target_of "$1")/classpath")"
}

# Makes a program ready to start.
prepare() {
  find_jdk
  ensure_built "$1"
  if [[ -n ${serves:-} && ${LEME_AOT:-on} != off ]] && ! has_cache "$1"; then
    say "starting without an AOT cache; '$0 build' trains one, for faster starts and first requests"
  fi
}

# before_command COMMAND ARGUMENT...: answers what needs no build, and trains the caches of the servers
# that a benchmark measures.
before_command() {
  case $1 in
    up | store | gateway) [[ " $* " == *-version\ * ]] || serves=yes ;;
    env | log | get | diff | undo | top | console | snapshot | import | bench) ;;
    *) return 0 ;;
  esac
  answer_from_help "$@"
  [[ $1 == bench ]] || return 0
  case ${2:-} in
    compare | cost | archive) ensure_trained raft-store ;;
    gateway | cluster | overload | soak | history | verify) ensure_trained raft-store api-gateway ;;
    workloads) with_nodes=yes ensure_trained api-gateway ;;
  esac
}

# answer_from_help COMMAND ARGUMENT...: ends the launcher if the arguments ask for help or name no
# subcommand. help.txt has the help of each command, after a line `== NAME`.
answer_from_help() {
  local name=$1 word
  shift
  case $name:${1:-} in
    bench:ceiling) return 0 ;;
    snapshot:[a-z]* | import:[a-z]* | bench:[a-z]*)
      if ! grep -qxF "== $name $1" "$parts/help.txt"; then
        say "there is no command '$name $1'; '$program $name --help' lists them"
        exit 2
      fi
      while (($# > 0)) && grep -qxF "== $name $1" "$parts/help.txt"; do
        name+=" $1"
        shift
      done
      ;;
  esac
  for word in "$@"; do
    case $word in
      --) return 0 ;;
      -h | -help | --help)
        awk -v head="== $name" '/^== / { inside = ($0 == head); next } inside' "$parts/help.txt" \
          | sed -E "s/^(Usage: |  )leme /\\1$program /"
        exit
        ;;
    esac
  done
}

# ---- What makes starts fast -------------------------------------------------------------------
# Made by training.sh, and kept beside the jar of the program.

# `leme up --nodes` has a cache of its own, because every start loads all classes of its cache.
cache_of() {
  printf '%s' "$(target_of "$1")/leme${with_nodes:+-nodes}.aot"
}

# Where the native libraries are that fit the last build; nothing if they are still in their jars.
native_folder() {
  ! has_cache "$1" || printf '%s' "$(target_of "$1")/native"
}

# Whether there is a cache that is newer than the class path, its jars and the JDK.
has_cache() {
  local cache file files
  cache=$(cache_of "$1")
  [[ -s $cache ]] || return 1
  IFS=: read -ra files <<<"$(class_path_of "$1")"
  for file in "${files[@]}" "${cache%/*}/classpath" "$JAVA_HOME/release"; do
    [[ $cache -nt $file ]] || return 1
  done
}

# ensure_trained PROGRAM...: makes the caches that are missing. The benchmarks supply the load.
ensure_trained() {
  local module name
  [[ ${LEME_AOT:-on} != off ]] || return 0
  hide_server_settings
  find_jdk
  ensure_built bench
  for module in "$@"; do
    exclusively "$home/target/leme-train.lock" train_once "$module"
  done
  # They may be meant for the servers of a benchmark.
  for name in ${!ETCD_@}; do
    export "${name?}"
  done
}

train_once() {
  ! has_cache "$1" || return 0
  say "training the AOT cache of $1${with_nodes:+ with nodes}, which takes about a minute"
  train "$1" "$home/target" "$(target_of "$1")/native" || say "the training failed; $1 starts without a cache"
}
