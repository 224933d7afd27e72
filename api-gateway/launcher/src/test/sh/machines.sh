# shellcheck shell=bash
# What the scripts of this folder share. Sourcing this moves the script into namespaces of its own,
# where all its processes end with it, and into a new folder. Machine N is the network namespace mN on
# the bridge `hub`, and has the folder mN.
set -euo pipefail
[[ -n ${OWN_NETWORK:-} ]] || OWN_NETWORK=1 exec unshare --net --mount --pid --fork --kill-child --mount-proc bash "$0" "$@"
leme=$(realpath "$1") work=$(mktemp -d) pids=()
# shellcheck disable=SC2034 # used by the scripts
earlier=$(realpath "${2:-$1}")
export no_proxy='*' NO_PROXY='*' HOME=$work
unset KUBECONFIG
cd "$work"
echo "logs are in $work"
mkdir -p /run/netns && mount -t tmpfs tmpfs /run/netns
ip link set lo up && ip link add hub type bridge && ip link set hub up

fail() { echo "failed: $*" >&2 && exit 1; }
within() { # SECONDS COMMAND...
  local end=$((SECONDS + $1))
  until "${@:2}"; do
    ((SECONDS < end)) || fail "no success in $1 s: ${*:2}"
    sleep 0.5
  done
}
await() { within 180 "$@"; }

plug_in() { # MACHINE ADDRESS/BITS
  ip netns add "m$1"
  ip link add "v$1" type veth peer name eth0 netns "m$1"
  ip link set "v$1" master hub up
  ip netns exec "m$1" sh -c 'echo 0 >/proc/sys/net/ipv6/conf/eth0/accept_dad' 2>/dev/null || true
  ip -n "m$1" addr add "$2" dev eth0
  ip -n "m$1" link set eth0 up
  ip -n "m$1" link set lo up
  mkdir -p "m$1"
}
inside() { (cd "m$1" && exec ip netns exec "m$1" "${@:2}"); } # MACHINE COMMAND...
on() { inside "$1" "$leme" "${@:2}"; }

launch() { # MACHINE COMMAND...
  mkdir -p "m$1"
  [[ ! -e m$1/log ]] || cat "m$1/log" >>"earlier-$1.log"
  : >"m$1/log"
  (cd "m$1" && exec ip netns exec "m$1" "${@:2}") >>"m$1/log" 2>&1 &
  pids[$1]=$!
}
runs() { kill -0 "${pids[$1]}" 2>/dev/null; }
is_ready() {
  runs "$1" || fail "machine $1 has ended: $(tail -3 "m$1/log")"
  grep -q 'Leme is ready' "m$1/log"
}
start() { # MACHINE COMMAND...
  launch "$@"
  await is_ready "$1"
}
stop() {
  kill "${pids[$1]}"
  wait "${pids[$1]}"
}
# cut_power MACHINE...: the links go first, so that nobody is told of the end, and stay down.
cut_power() {
  local m
  for m; do ip link set "v$m" down; done
  for m; do kill -9 "${pids[m]}"; done
  for m; do wait "${pids[m]}" || true; done
} 2>/dev/null

has_three_voters() { on "$1" status >status.txt && (($(grep -cE '^\S+ +(leader|follower)' status.txt) == 3)); }
# has_all NAMES FILE: whether the JSON in FILE has each of the names, which are w1, w2 and so on.
has_all() { [[ -z $(comm -23 <(sort "$1") <(grep -oE '"w[0-9]+"' "$2" | tr -d '"' | sort)) ]]; }

# The machines 1 to 3 at 10.9.0.N, and applications that use their keys

# start_machine MACHINE PROGRAM
start_machine() {
  local flags=(--bind-address "10.9.0.$1" --name "m$1")
  (($1 == 1)) || flags+=(--join https://10.9.0.1:6443 --token-file "$work/m$1/token")
  start "$1" "$2" up "${flags[@]}"
}
restart_machine() {
  stop "$1"
  start_machine "$@"
  await has_three_voters "$1"
}
form_cluster() { # PROGRAM
  local m
  for m in 1 2 3; do
    plug_in "$m" "10.9.0.$m/24"
    ((m == 1)) || inside 1 "$1" member invite --token-file "$work/m$m/token" >/dev/null
    start_machine "$m" "$1"
  done
  await has_three_voters 1
  cp m1/leme-data/pki/ca.crt .
}
administer() { kubectl --kubeconfig m1/leme-data/kubeconfig "$@"; }
# make_application NAMESPACE: sets `token` to that of a service account that may use its keys.
make_application() {
  local m
  administer create namespace "$1"
  administer -n "$1" create serviceaccount application
  administer -n "$1" create rolebinding application --clusterrole leme:keys --serviceaccount "$1:application"
  token=$(administer -n "$1" create token application --duration 2h)
  for m in 1 2 3; do
    await curl -fs -o /dev/null --cacert ca.crt -H "Authorization: Bearer $token" "https://10.9.0.$m:6443/kv/$1/"
  done
}
