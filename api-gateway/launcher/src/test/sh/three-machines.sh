#!/usr/bin/env bash
# Forms a cluster of three network namespaces, and destroys and replaces each machine under writes and
# a watch. Needs root, ip, curl and kubectl.
# Usage: three-machines.sh LEME [EARLIER-LEME], where the second one makes the first data directory.
set -euo pipefail
[[ -n ${OWN_NETWORK:-} ]] || OWN_NETWORK=1 exec unshare --net --mount --pid --fork --kill-child --mount-proc bash "$0" "$@"
leme=$(realpath "$1") earlier=$(realpath "${2:-$1}") work=$(mktemp -d) pids=()
export no_proxy='*' NO_PROXY='*' HOME=$work
unset KUBECONFIG
cd "$work"
echo "logs are in $work"
mkdir -p /run/netns && mount -t tmpfs tmpfs /run/netns
ip link set lo up && ip link add hub type bridge && ip addr add 10.9.0.9/24 dev hub && ip link set hub up

await() {
  local end=$((SECONDS + 180))
  until "$@"; do
    ((SECONDS < end)) || { echo "timed out: $*" && exit 1; }
    sleep 0.5
  done
}
on() { (cd "m$1" && ip netns exec "m$1" "$leme" "${@:2}"); }
k() { kubectl --kubeconfig old.kubeconfig --server "https://10.9.0.$1:6443" "${@:2}"; }
api() { curl -fsN --cacert ca.crt -H "Authorization: Bearer $token" "https://10.9.0.$1:6443/api/v1/namespaces/default/configmaps$2" "${@:3}"; }
has_three_voters() { on "$1" status >status.txt && (($(grep -cE '^\S+ +(leader|follower)' status.txt) == 3)); }

start() { # MACHINE COMMAND...
  mkdir -p "m$1"
  (cd "m$1" && exec ip netns exec "m$1" "${@:2}") >"m$1/log" 2>&1 &
  pids[$1]=$!
  await grep -qs 'Leme is ready' "m$1/log"
}
join() { # MACHINE INVITER
  local line
  read -ra line < <(on "$2" member invite)
  start "$1" "$leme" "${line[@]:1}"
}
write() {
  local i
  for ((i = 0; i < 20000; i++)); do
    [[ ! -e stop ]] || return 0
    ! api $((i % 3 + 1)) '' -m 2 -o /dev/null -H 'Content-Type: application/json' -d "{\"metadata\":{\"name\":\"w$i\"}}" || echo "w$i"
    sleep 0.1
  done
}
# Resumes at the next machine, as a client behind a load balancer does.
watch() {
  local i version
  for ((i = 0; i < 2000; i++)); do
    version=$(sed -n 's/.*"resourceVersion":"\([0-9]*\)".*/\1/p' events | sort -n | tail -1)
    api $((i % 3 + 1)) "?watch=1&resourceVersion=$version" --connect-timeout 1 -m 10 >>events || sleep 0.2
  done
}
has_all() { [[ -z $(comm -23 <(sort acknowledged) <(grep -oE '"w[0-9]+"' "$1" | tr -d '"' | sort)) ]]; }

for m in 1 2 3; do
  ip netns add "m$m" && ip link add "v$m" type veth peer name eth0 netns "m$m" && ip link set "v$m" master hub up
  ip -n "m$m" addr add "10.9.0.$m/24" dev eth0 && ip -n "m$m" link set eth0 up && ip -n "m$m" link set lo up
done
if (($# > 1)); then
  start 1 "$earlier" up --encrypt-secrets
  kill "${pids[1]}" && wait "${pids[1]}" && rm m1/log
fi
start 1 "$leme" up --bind-address 0.0.0.0 --encrypt-secrets
cp m1/leme-data/kubeconfig old.kubeconfig && cp m1/leme-data/pki/ca.crt .
k 1 create secret generic old --from-literal word=kept
k 1 create serviceaccount writer && k 1 create rolebinding writer --clusterrole edit --serviceaccount default:writer
token=$(k 1 create token writer)
touch events
watch &
write >acknowledged &
writer=$!
join 2 1
on 2 status || true
join 3 1
await has_three_voters 3

for m in 1 2 3; do
  other=$((m % 3 + 1)) name=$(sed -n "s/^This is member '\([^']*\)'.*/\1/p" "m$m/log")
  # The link goes first, so that nobody is told of the end.
  ip link set "v$m" down && kill -9 "${pids[m]}" && { wait "${pids[m]}" 2>/dev/null || true; }
  mv "m$m/log" "destroyed-$m.log" && rm -r "m$m"
  on "$other" status && echo 'the loss goes unreported' && exit 1
  on "$other" member remove "$name"
  ip link set "v$m" up
  join "$m" "$other"
  await has_three_voters "$m"
done

touch stop && wait "$writer"
cat status.txt
for m in 1 2 3; do
  [[ $(k "$m" get secret old -o 'jsonpath={.data.word}' | base64 -d) == kept ]]
  api "$m" '' >list
  has_all list
done
await has_all events
[[ -s acknowledged ]]
echo "all $(wc -l <acknowledged) acknowledged writes are on each machine, and were watched"
