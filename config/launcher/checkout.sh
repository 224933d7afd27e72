# shellcheck shell=bash
# Leme in its source tree. Detects what is stale without a JVM; io.leme.checkout builds and trains it.
# The functions that every command calls assign their results, because a subshell takes a millisecond.
{ read -r _ && read -r version; } <"$parts/help.txt"
tool=$home/target/launcher niceness=''

# These take a program: raft-store, api-gateway or bench.
find_target() {
  local module=${1/api-gateway/api-gateway/launcher}
  target=$home/${module/raft-store/raft-store/server}/target
}

# Puts the class path into `jars`.
find_jars() {
  local target
  find_target "$1"
  IFS=: read -ra jars <"$target/leme-built" || true
}

# Puts the path of the AOT cache into `cache`. If it is current, puts the folder of native libraries into `native`.
find_cache() {
  local target file jars
  find_target "$1"
  cache=$target/leme$variant.aot native=''
  [[ -s $cache ]] && find_jars "$1" || return 1
  for file in "${jars[@]}" "$target/classpath" "$JAVA_HOME/release"; do
    [[ $cache -nt $file ]] || return 1
  done
  native=$target/native
}

# No source changed after the last good build began, and the jars are in this tree, which may have moved.
is_built() {
  local target jar jars sources=("$home"/{pom.xml,.mvn,raft-store/pom.xml} "$home"/{raft-store/*,client/wire}/{pom.xml,src/main})
  [[ $1 == raft-store ]] || sources+=("$home"/{"$1",api-gateway,api-gateway/*,client/java}/{pom.xml,src/main,src/build})
  [[ $1 != bench ]] || sources+=("$home"/config/testbed/{pom.xml,src/main})
  find_target "$1"
  [[ -s $target/leme-built ]] && find_jars "$1" && [[ ${jars[*]} == *" $home/client/wire/target/"* ]] || return 1
  for jar in "${jars[@]}"; do [[ -s $jar ]] || return 1; done
  [[ -z $(find "${sources[@]}" -newer "$target/leme-built" 2>/dev/null) ]]
}

# A training builds the benchmarks, and with them both servers. It must not replace jars that may be in use.
are_servers_current() {
  local target
  find_target api-gateway
  if [[ -s $target/leme-built ]]; then is_built api-gateway; else is_built raft-store; fi
}

# prepare PROGRAM: builds it, and trains the caches that the command needs. For `all`, Java decides what is stale.
prepare() {
  print_stored_help
  # Each of the two takes some milliseconds, so they run at the same time.
  is_built "$1" &
  local check=$!
  find_jdk
  if ! wait "$check"; then
    [[ -z ${LEME_TRAINING:-} ]] || are_servers_current || die "the sources have changed during the training"
    step "-Dleme.build=$1"
  fi
  [[ ${LEME_AOT:-on} != off ]] || return 0
  case $1:${typed[0]}:${typed[1]:-} in
    all:*) train raft-store && train api-gateway -terminal && train api-gateway && train api-gateway -nodes ;;
    bench:*:compare | bench:*:cost | bench:*:archive | bench:*:follow) train raft-store ;;
    bench:*:gateway | bench:*:cluster | bench:*:overload | bench:*:soak | bench:*:history | bench:*:verify | bench:*:growth)
      train raft-store && train api-gateway ;;
    bench:*:workloads | bench:*:rig | bench:*:control-plane) train api-gateway -nodes ;;
    *:up:* | *:store:* | *:gateway:*) [[ "${typed[*]} " =~ -(version|h|help|help-all)\  ]] || train_beside_server "$1" ;;
    *) [[ $variant != -terminal ]] || train_in_background '' "$1" -terminal || true ;;
  esac
  # The servers of a benchmark must not start a training beside it.
  [[ $1 != bench ]] || export LEME_AOT=manual
}

train_beside_server() {
  local cache native variants=("$variant") remedy="'$0 build' trains one, for faster starts and first requests"
  [[ $1 == raft-store ]] || variants=(-terminal "$variant")
  ! train_in_background $$ "$1" "${variants[@]}" || remedy='one is trained in the background, for later starts'
  find_cache "$1" || say "starting without an AOT cache; $remedy"
}

# train_in_background SERVER PROGRAM VARIANT...: trains the missing caches, and fails if it may not. The training
# ends with the process SERVER, if there is one. A cache's file `.attempt` keeps others from trying for ten minutes.
train_in_background() {
  local variant cache native memory missing=''
  [[ ${LEME_AOT:-on} != manual && -z ${CI:-} && -w $home/target ]] || return 1
  for variant in "${@:3}"; do
    ! find_cache "$2" || continue
    [[ -z $(find "$cache.attempt" -mmin -10 -newer "${cache%/*}/leme-built" 2>/dev/null) ]] || continue
    # The training's servers must not make the kernel kill the user's.
    find_memory ''
    ((memory >= 3584)) && are_servers_current && touch "$cache.attempt" 2>/dev/null || return 1
    missing+=,$2$variant
  done
  local typed=(build) program=leme niceness=10
  # The outer subshell ends at once, so that the JVM gets no child that it does not know of.
  # Each training empties the log, and then appends, because an earlier one may still write to it.
  [[ -z $missing ]] || (
    : >"$home/target/leme-train.log"
    exec_tool "-Dleme.train=${missing#,}" "-Dleme.train.beside=$1" </dev/null >>"$home/target/leme-train.log" 2>&1 &
  )
}

# Help, completion, typing errors, and the commands that need the source tree.
other_command() {
  print_stored_help
  # A typing error must not download a JDK.
  [[ $1 == help || $1 == --help* ]] || grep -qxF -- "== $1" "$parts/help.txt" || (LEME_FETCH_JDK=off find_jdk) 2>/dev/null \
    || die "there is no command '$1'; '$program help' lists them"
  find_jdk
  case "$program $*" in
    'leme jdk') printf '%s\n' "$JAVA_HOME" ;;
    'leme build') prepare all ;;
    *) exec_tool ;;
  esac
}

# Plain requests for help need no JDK. help.txt has the text of each command after a line `== NAME`.
print_stored_help() {
  [[ "$program ${typed[*]}" =~ ^leme\ (help\ ?(.*)|((.*)\ )?(-h|--help))$ ]] || return 0
  local name=${BASH_REMATCH[2]}${BASH_REMATCH[4]}
  awk -v head="== ${name:-leme}" '/^== / { found += inside = ($0 == head); next } inside; END { exit !found }' "$parts/help.txt" || return 0
  exit
}

# train PROGRAM [VARIANT]
train() { variant=${2:-} find_cache "$1" || step "-Dleme.train=$1${2:-}"; }

# step PROPERTY: runs CheckoutMain before the command. It exits with 64 if it has printed help instead.
step() { await '' exec_tool "$1" || exit $(($? == 64 ? 0 : $?)); }

# exec_tool [PROPERTY...]: becomes CheckoutMain. Plain javac compiles it, because it is what runs Maven.
exec_tool() {
  local common=$home/raft-store/common/src/main/java/io/leme/common
  local sources=("$home"/config/checkout/src/main/java/io/leme/checkout/[[:upper:]]*.java
    {"$common"/cli,"$home"/{api-gateway/launcher,bench}/src/main/java/io/leme/*/command}/[[:upper:]]*.java
    "$common"/syntax/Go{Boolean,Duration}.java)
  has_tool || exclusively "$tool/lock" compile_tool
  exec ${niceness:+nice -n "$niceness"} "$JAVA_HOME/bin/java" "@$parts/terminal.options" "-Dleme.checkout=$home" "-Dleme.version=$version" \
    "-Dleme.program=$program" ${1+"$@"} -cp "$tool" io.leme.checkout.CheckoutMain "${typed[@]}"
}
has_tool() { [[ -z $(find "${sources[@]}" -newer "$tool/compiled" 2>&1) ]]; }
compile_tool() {
  has_tool || "$JAVA_HOME/bin/javac" -J-XX:{TieredStopAtLevel=1,+UseSerialGC} --release 25 -cp "$tool" -d "$tool" "${sources[@]}" || exit
  touch "$tool/compiled"
}
