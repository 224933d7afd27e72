#!/usr/bin/env bash
# Forms a cluster of three network namespaces, and destroys and replaces each machine under writes and
# a watch. Needs root, ip, curl and kubectl.
# Usage: three-machines.sh LEME [EARLIER-LEME], where the second one makes the first data directory.
# shellcheck source=api-gateway/launcher/src/test/sh/machines.sh
. "$(dirname "$0")/machines.sh"
ip addr add 10.9.0.9/24 dev hub

k() { kubectl --kubeconfig old.kubeconfig --server "https://10.9.0.$1:6443" "${@:2}"; }
api() { curl -fsN --cacert ca.crt -H "Authorization: Bearer $token" "https://10.9.0.$1:6443/api/v1/namespaces/default/configmaps$2" "${@:3}"; }

join() { # MACHINE INVITER
  local line
  read -ra line < <(on "$2" member invite --token-file "$PWD/token-$1-$SECONDS")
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

for m in 1 2 3; do plug_in "$m" "10.9.0.$m/24"; done
if (($# > 1)); then
  start 1 "$earlier" up --encrypt-secrets
  stop 1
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
  cut_power "$m"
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
  has_all acknowledged list
done
await has_all acknowledged events
[[ -s acknowledged ]]
echo "all $(wc -l <acknowledged) acknowledged writes are on each machine, and were watched"
