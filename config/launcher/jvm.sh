# shellcheck shell=bash
# Starts the JVM, in all layouts and in the image. Its fixed options are in the argument files
# *.options; here are those that depend on the machine and on the AOT cache.

# add_server_options MAIN-CLASS YOUNG ROLE...: adds to `words` the argument files of the roles, and the
# options that depend on the memory. YOUNG is the largest young generation in MB. With less, much that
# is short-lived moves to the old generation, where it stays for long.
add_server_options() {
  local role memory modes tunables=glibc.malloc.hugetlb=1
  for role in server "${@:3}"; do words+=("@$parts/$role.options"); done
  find_memory ''
  size_server "$1" "$2"
  if ((memory < 1024)); then
    # No huge pages, because much of them stays unused.
    # Large buffers go back to the system when they are freed. glibc would raise this threshold.
    export GLIBC_TUNABLES=${GLIBC_TUNABLES:-glibc.malloc.mmap_threshold=262144}
  elif { read -r modes </sys/kernel/mm/transparent_hugepage/enabled; } 2>/dev/null && [[ $modes != *'[never]'* ]]; then
    # With huge pages a store needs about a tenth less processor time.
    words+=(-XX:+UseTransparentHugePages)
    # A member's batches and memtables go back to the system when they are freed. In glibc's heap they
    # would leave holes of up to 100 MB until the next trim.
    [[ $1 == *GatewayMain || $1 == *CeilingMain ]] || tunables+=:glibc.malloc.mmap_threshold=2097152:glibc.malloc.trim_threshold=8388608
    export GLIBC_TUNABLES=${GLIBC_TUNABLES:-$tunables}
  fi
}

# Adds a module's class path to `words`. The JVM opens every jar on it to look for services, so a client gets
# only those that it uses. The console of a store is a server: the others follow, which its cache allows.
add_class_path() {
  local jar jars path='' others=''
  find_jars "$1"
  for jar in "${jars[@]}"; do
    case ${variant:-}/${jar##*/} in
      -terminal/leme-store-* | -terminal/grpc-services-* | -terminal/jackson-datatype-*) others+=:$jar ;;
      -terminal/netty-*-dns-* | -terminal/netty-*-haproxy-* | -terminal/netty-*-windows-*) others+=:$jar ;;
      -terminal/netty-transport-native-unix-common-*-*_64.jar) others+=:$jar ;;
      */leme-* | */bouncycastle.jar | */bc*-jdk* | */failureaccess-* | */grpc-* | */guava-* | */jackson-*) path+=:$jar ;;
      */netty-* | */nimbus-* | */perfmark-* | */protobuf-java-[0-9]* | */slf4j-api-* | */snakeyaml-*) path+=:$jar ;;
      -terminal/*.jar) others+=:$jar ;;
      *) path+=:$jar ;;
    esac
  done
  [[ ${typed[0]:-} != console ]] || path+=$others
  words+=(-cp "${path#:}")
}

# jvm MODULE MAIN-CLASS [OPTIONS]: puts the words that start a main class into `words`.
jvm() {
  local module=$1 main=$2 processor_limit='' collector='-XX:[+]Use(Serial|Parallel|G1|Z|Shenandoah)GC'
  words=("$JAVA_HOME/bin/java" "@$parts/common.options")
  case $main in
    *StoreMain)
      add_server_options "$main" 160 store member
      # A full collection then returns the old generation that a backlog has left.
      limit_free_heap 10 30
      ;;
    *CeilingMain) add_server_options "$main" 160 store ;;
    *GatewayMain | *LemeMain) add_server_options "$main" 64 gateway ;;
    *TerminalMain | *HelpMain | *PromoteMain) words+=("@$parts/terminal.options" "-Dleme.program=$program") ;;
  esac
  [[ ! -r $JAVA_HOME/release || $(<"$JAVA_HOME/release") == *'JAVA_VERSION="25'* ]] || words+=("@$parts/later-jdk.options")
  # Native libraries that are still in their jars are unpacked to be loaded. The folder for temporary
  # files may forbid that (noexec), but not the one that this script runs from.
  [[ ! -w $home/target ]] || words+=(-D{leme.native.workdir,io.netty.native.workdir,ZstdTempFolder}"=$home/target")
  # The JVM refuses two collectors.
  [[ ! ${LEME_JAVA_OPTS:-} =~ $collector ]] || words+=(-XX:-UseSerialGC -XX:-UseParallelGC -XX:-UseG1GC)
  # shellcheck disable=SC2206 # options are words
  words+=("${@:3}" ${LEME_JAVA_OPTS:-})
  [[ -z $processor_limit ]] || words+=("-XX:ActiveProcessorCount=$processor_limit")
  add_class_path "$module"
  words+=("$main")
  # glibc would otherwise keep one arena per thread for RocksDB's allocations.
  export MALLOC_ARENA_MAX=${MALLOC_ARENA_MAX:-2}
  export LEME_HOME=$home LEME_COMMAND=$0
}

# Adds to `options` the AOT cache of a module and its native libraries.
use_prepared_files() {
  local library memory cache native
  if find_cache "$1" && [[ ${LEME_AOT:-on} != off ]]; then
    options+=("-XX:AOTCache=$cache")
    # Servers for tests don't optimize.
    if [[ $1 == raft-store && ${LEME_JAVA_OPTS:-} != *TieredStopAtLevel* ]]; then
      options+=("@$parts/"{trained,member-trained}.options)
    elif [[ $1 == api-gateway && ${variant:-} != -terminal && ${LEME_JAVA_OPTS:-} != *TieredStopAtLevel* ]]; then
      options+=("@$parts/"{member,trained,gateway-trained}.options)
      find_memory ''
      # The methods of a request are due at once. One optimizing thread would get a small share beside the
      # threads that interpret them meanwhile. Idle compiler threads end, but each busy one takes memory.
      ((memory < 1024)) || options+=(-XX:CICompilerCount=9)
      ((memory < 2048)) || options+=(-Dleme.gateway.warmUp=true)
    fi
  fi
  for library in "$native"/librocksdbjni-*; do
    [[ -s $library ]] || continue
    options+=("-Djava.library.path=${library%/*}")
    # RocksDB would start a shell to find out which C library there is.
    export ROCKSDB_MUSL_LIBC=false
    [[ $library != *-musl.* ]] || ROCKSDB_MUSL_LIBC=true
  done
}

# start MODULE MAIN-CLASS [ARGUMENTS]: becomes the JVM, so that signals reach it.
start() {
  local options=() words
  prepare "$1"
  use_prepared_files "$1"
  # All that these write, also through RocksDB and Ratis, is their user's alone. A Unix socket gets
  # its mode from the caller's umask, as in etcd. Builds and clients keep that umask.
  case $2 in
    *StoreMain | *LemeMain) options+=("-Dleme.umask=$(umask)") && umask go= ;;
    *GatewayMain | *BackupMain | *SnapshotMain | *ImportMain) umask go= ;;
  esac
  jvm "$1" "$2" ${options[@]+"${options[@]}"}
  exec -a "${process_name:-${words[0]}}" "${words[@]}" "${@:3}"
}
