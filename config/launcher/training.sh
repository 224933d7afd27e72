# shellcheck shell=bash
# Makes the files that make starts fast, by a short life of each server:
# - the AOT cache, with the classes that it loaded and linked, and profiles of the methods that ran
#   often, which later starts compile sooner. The JVM refuses a cache that does not fit its files, and
#   starts without.
# - the native libraries, which every start would otherwise unpack into the folder for temporary
#   files, and a killed one would leave there.

# train MODULE FOLDER [LIBRARIES]: a life under load, in a directory of its own below FOLDER. The native
# libraries are kept in LIBRARIES; without it they are no longer in their jars.
train() {
  local module=$1 words options=() ports directory log pids=() ready cache
  cache=$(cache_of "$module")
  directory=$(mktemp -d "$2/leme-train.XXXXXX")
  log=$directory/log
  : >"$log"
  read -ra ports <<<"$(free_ports 7)"
  mkdir "$directory/native"
  if [[ -z ${3:-} ]]; then
    use_prepared_files "$module"
  elif [[ $module == api-gateway ]]; then
    extract_netty_libraries "$module" "$directory/native" >>"$log" 2>&1 || true
  fi
  # shellcheck disable=SC2016 # expanded when the signal comes
  on_signal 'kill ${pids[@]+"${pids[@]}"} 2>/dev/null; rm -rf "$directory"'
  case $module in
    raft-store) start_members_in_training "$cache.new" ;;
    api-gateway) start_gateway_in_training "$cache.new" ;;
  esac
  [[ $module${with_nodes:-} != api-gateway ]] || rm -f "$(terminal_cache)"
  if await_line "$ready" "$log" "${pids[0]}"; then
    [[ -z ${3:-} ]] || keep_libraries "$directory/native" "$3"
    [[ $module${with_nodes:-} != api-gateway ]] || train_terminal >>"$log" 2>&1 \
      || say "the training of 'leme log' failed, so it will start more slowly"
    load_in_training "$module" >>"$log" 2>&1 \
      || say "the training of $module ended early, so its first requests will be slower"
  else
    say "$module did not become ready for its training, so its first requests will be slower"
  fi
  kill "${pids[@]}" 2>/dev/null || true
  wait "${pids[@]}" || true
  trap - INT TERM
  rm -rf "$directory"
  [[ -s $cache.new ]] && mv "$cache.new" "$cache"
}

# start_members_in_training CACHE: a cluster of three with TLS, whose first member makes the cache
# and also takes clients without TLS. That one waits for each compilation, hence the long election timeout.
# Sets `pids`, and the line by which that member says that it is `ready`.
start_members_in_training() {
  local i url listen peer keys=$directory/keys cluster=()
  run_bench certificates "$keys" >>"$log" 2>&1
  for i in 0 1 2; do
    cluster+=("m$i=https://127.0.0.1:${ports[i + 3]}")
  done
  for i in 0 1 2; do
    url=https://127.0.0.1:${ports[i]}
    peer=https://127.0.0.1:${ports[i + 3]}
    listen=$url
    if ((i == 0)); then
      listen+=,http://127.0.0.1:${ports[6]}
      LEME_JAVA_OPTS='' jvm raft-store io.leme.store.StoreMain ${options[@]+"${options[@]}"} \
        "@$parts/member-training.options" -XX:-BackgroundCompilation "-XX:AOTCacheOutput=$1"
    else
      LEME_JAVA_OPTS='' jvm raft-store io.leme.store.StoreMain ${options[@]+"${options[@]}"} "@$parts/member-training.options"
      mkdir "$directory/native$i"
    fi
    words+=(
      --name "m$i" --data-dir "$directory/data$i"
      --listen-client-urls "$listen" --advertise-client-urls "$url"
      --listen-peer-urls "$peer" --initial-advertise-peer-urls "$peer"
      --initial-cluster "$(IFS=, && printf '%s' "${cluster[*]}")"
      --cert-file "$keys/member.crt" --key-file "$keys/member.key"
      --peer-cert-file "$keys/member.crt" --peer-key-file "$keys/member.key"
      --peer-trusted-ca-file "$keys/ca.crt" --peer-client-cert-auth --election-timeout 5000
    )
    ROCKSDB_SHAREDLIB_DIR=$directory/native${i#0} "${words[@]}" >>"$log${i#0}" 2>&1 </dev/null &
    pids+=($!)
  done
  ready='ready to serve client requests'
}

# start_gateway_in_training CACHE: as start_members_in_training, for `leme up`.
start_gateway_in_training() {
  # It profiles and never optimizes, as trained.options expects. Each method waits for its compilation,
  # so that a busy machine records as much as an idle one.
  [[ -n ${with_nodes:-} ]] || options+=(-XX:TieredStopAtLevel=3 -XX:-BackgroundCompilation)
  LEME_JAVA_OPTS='' jvm api-gateway io.leme.launcher.LemeMain ${options[@]+"${options[@]}"} "-XX:AOTCacheOutput=$1"
  words+=(
    up --data-dir "$directory/data" --client-port "${ports[0]}"
    --peer-port "${ports[1]}" --gateway-port "${ports[2]}"
  )
  [[ -z ${with_nodes:-} ]] || words+=(--nodes 3)
  ROCKSDB_SHAREDLIB_DIR=$directory/native "${words[@]}" >"$log" 2>&1 </dev/null &
  pids+=($!)
  ready='Leme is ready'
}

# What servers do most, for a fixed number of requests.
load_in_training() {
  case $1${with_nodes:+-nodes} in
    api-gateway-nodes) run_bench workloads --against "$directory/data/kubeconfig" ;;
    raft-store)
      bench_options=-XX:TieredStopAtLevel=1 run_bench train --cacert "$directory/keys/ca.crt" \
        --endpoints "$(printf 'https://127.0.0.1:%s,' "${ports[@]:0:3}")http://127.0.0.1:${ports[6]}"
      ;;
    api-gateway)
      bench_options=-XX:TieredStopAtLevel=1 run_bench train-gateway --against "$directory/data/kubeconfig"
      ;;
  esac
}

# One command stands for all clients of a gateway, which share most of their classes.
train_terminal() {
  local words cache
  cache=$(terminal_cache)
  LEME_JAVA_OPTS='' jvm api-gateway io.leme.launcher.TerminalMain "-XX:AOTCacheOutput=$cache.new"
  "${words[@]}" log namespaces --since 1h --kubeconfig "$directory/data/kubeconfig" </dev/null \
    && mv "$cache.new" "$cache"
}

run_bench() {
  local words
  LEME_JAVA_OPTS=${bench_options:-} jvm bench io.leme.bench.BenchMain
  "${words[@]}" "$@" </dev/null
}

# extract_netty_libraries MODULE DIRECTORY: those for this machine. Only the gateway has any.
# Only on Linux: elsewhere their names are not ones that the JVM looks for.
extract_netty_libraries() {
  local jar arch
  [[ $(uname -s) == Linux ]] || return 0
  arch=$(uname -m)
  [[ $arch != aarch64 ]] || arch=aarch_64
  while IFS= read -r jar; do
    (cd "$2" && "$JAVA_HOME/bin/jar" --extract --file "$jar" META-INF/native/)
  done < <(class_path_of "$1" | tr ':' '\n' | grep -E "/netty-.*-linux-$arch\.jar$")
  mv "$2"/META-INF/native/lib*"_$arch.so" "$2"
  rm -rf "$2/META-INF"
}

# keep_libraries FROM TO: members that run keep the ones that they have, which are moved away and not
# written over.
keep_libraries() {
  rm -rf "$2.new" && cp -r "$1" "$2.new" && rm -rf "$2" && mv "$2.new" "$2"
}

# Ports on which nobody listens now, each once.
free_ports() {
  local wanted=$1 port found=' '
  while ((wanted > 0)); do
    port=$((20000 + RANDOM % 12000))
    if [[ $found != *" $port "* ]] && ! (exec 3<>"/dev/tcp/127.0.0.1/$port") 2>/dev/null; then
      found+="$port "
      printf '%s ' "$port"
      wanted=$((wanted - 1))
    fi
  done
}

# await_line TEXT FILE PID: waits at most two minutes, and no longer than the process lives.
await_line() {
  local i
  for ((i = 0; i < 600; i++)); do
    ! grep -qF "$1" "$2" || return 0
    kill -0 "$3" 2>/dev/null || return 1
    sleep 0.2
  done
  return 1
}

