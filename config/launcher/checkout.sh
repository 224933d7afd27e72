# shellcheck shell=bash
# Leme in its source tree. Detects what is stale without a JVM; io.leme.checkout builds and trains it.
version=$(sed -n 2p "$parts/help.txt") tool=$home/target/launcher

# These take a program: raft-store, api-gateway or bench.
target_of() {
  local module=${1/api-gateway/api-gateway/launcher}
  printf '%s' "$home/${module/raft-store/raft-store/server}/target"
}
class_path_of() { printf '%s' "$(<"$(target_of "$1")/leme-built")"; }
cache_of() { printf '%s' "$(target_of "$1")/leme$variant.aot"; }
native_folder() { ! has_cache "$1" || printf '%s' "$(target_of "$1")/native"; }

has_cache() {
  local cache file files
  cache=$(cache_of "$1") && [[ -s $cache ]] && IFS=: read -ra files <<<"$(class_path_of "$1")" || return 1
  for file in "${files[@]}" "${cache%/*}/classpath" "$JAVA_HOME/release"; do
    [[ $cache -nt $file ]] || return 1
  done
}

# No source changed after the last good build began, and the jars are in this tree, which may have moved.
is_built() {
  local stamp jar jars sources=("$home"/{pom.xml,.mvn,raft-store/pom.xml} "$home"/{raft-store/*,client/wire}/{pom.xml,src/main})
  [[ $1 == raft-store ]] || sources+=("$home"/{"$1",api-gateway,api-gateway/*,client/java}/{pom.xml,src/main,src/build})
  [[ $1 != bench ]] || sources+=("$home"/config/testbed/{pom.xml,src/main})
  stamp=$(target_of "$1")/leme-built && [[ -e $stamp && $(<"$stamp") == *":$home/client/wire/target/"* ]] || return 1
  IFS=: read -ra jars <<<"$(<"$stamp")"
  for jar in "${jars[@]}"; do [[ -s $jar ]] || return 1; done
  [[ -z $(find "${sources[@]}" -newer "$stamp" 2>/dev/null) ]]
}

# prepare PROGRAM: builds it, and trains the caches that `build` or a benchmark needs. For `all`, Java decides what is stale.
prepare() {
  print_stored_help
  find_jdk
  is_built "$1" || step "-Dleme.build=$1"
  [[ ${LEME_AOT:-on} != off ]] || return 0
  case $1:${typed[0]}:${typed[1]:-} in
    all:*) train raft-store && train api-gateway && train api-gateway -nodes ;;
    bench:*:compare | bench:*:cost | bench:*:archive | bench:*:follow) train raft-store ;;
    bench:*:gateway | bench:*:cluster | bench:*:overload | bench:*:soak | bench:*:history | bench:*:verify | bench:*:growth)
      train raft-store && train api-gateway ;;
    bench:*:workloads | bench:*:rig | bench:*:control-plane) train api-gateway -nodes ;;
    *:up:* | *:store:* | *:gateway:*) [[ "${typed[*]} " =~ -(version|h|help|help-all)\  ]] || has_cache "$1" \
      || say "starting without an AOT cache; '$0 build' trains one, for faster starts and first requests" ;;
  esac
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
    *) exec_tool '' ;;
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
train() { variant=${2:-} has_cache "$1" || step "-Dleme.train=$1${2:-}"; }

# step PROPERTY: runs CheckoutMain before the command. It exits with 64 if it has printed help instead.
step() { await '' exec_tool "$1" || exit $(($? == 64 ? 0 : $?)); }

# exec_tool PROPERTY: becomes CheckoutMain. Plain javac compiles it, because it is what runs Maven.
exec_tool() {
  local common=$home/raft-store/common/src/main/java/io/leme/common
  local sources=("$home"/config/checkout/src/main/java/io/leme/checkout/[[:upper:]]*.java
    {"$common"/cli,"$home"/{api-gateway/launcher,bench}/src/main/java/io/leme/*/command}/[[:upper:]]*.java
    "$common"/syntax/Go{Boolean,Duration}.java)
  has_tool || exclusively "$tool/lock" compile_tool
  exec "$JAVA_HOME/bin/java" "@$parts/terminal.options" "-Dleme.checkout=$home" "-Dleme.version=$version" \
    "-Dleme.program=$program" ${1:+"$1"} -cp "$tool" io.leme.checkout.CheckoutMain "${typed[@]}"
}
has_tool() { [[ -z $(find "${sources[@]}" -newer "$tool/compiled" 2>&1) ]]; }
compile_tool() {
  has_tool || "$JAVA_HOME/bin/javac" -J-XX:{TieredStopAtLevel=1,+UseSerialGC} --release 25 -cp "$tool" -d "$tool" "${sources[@]}" || exit
  touch "$tool/compiled"
}
