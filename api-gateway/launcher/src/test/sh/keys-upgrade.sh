#!/usr/bin/env bash
# Upgrades three machines in turn, while clients write and watch keys, renew leases and compete for a lock.
# All of these have to survive, and the quotas have to be exact afterwards. Needs root, ip, curl, jq and kubectl.
# Usage: keys-upgrade.sh LEME EARLIER-LEME
# shellcheck source=api-gateway/launcher/src/test/sh/machines.sh
. "$(dirname "$0")/machines.sh"
export LEME_JAVA_OPTS=${LEME_JAVA_OPTS:--Dleme.gateway.warmUp=false -XX:TieredStopAtLevel=1}
ip addr add 10.9.0.9/24 dev hub
declare -A tokens
loads=()

# call MACHINE METHOD /COLLECTION/NAMESPACE... [ARGUMENT...]
call() {
  local namespace=${3#/*/}
  curl -sSN -m 20 --cacert ca.crt -H "Authorization: Bearer ${tokens[${namespace%%[/?]*}]}" -X "$2" "https://10.9.0.$1:6443$3" "${@:4}"
}
must() { call "$@" --fail-with-body; }
code() { call "$@" -o /dev/null -w '%{http_code}' 2>>load.log || true; }
answers() { [[ $(code "${@:2}") == "$1" ]]; } # CODE MACHINE METHOD PATH [ARGUMENT...]
grant() { must 1 POST "/leases/$1?ttl=$2" | jq -r .lease; }
items() { must "$1" GET "/kv/$2/?prefix=${3:-}" | jq -cS '.items[]'; } # MACHINE NAMESPACE [PREFIX]

# The load. Each of these steps is repeated with the next machine and the next number.

repeat() {
  local i
  for ((i = 1; i < 50000; i++)); do
    [[ ! -e stop ]] || return 0
    "$1" $((i % 3 + 1)) "$i" 2>>load.log || true
    sleep "$2"
  done
}
write() { ! answers 200 "$1" PUT "/kv/shop/w$2" -d "value $2" || echo "w$2" >>acknowledged; }
# Changes the numbers of keys, bytes and leases in both directions.
churn() {
  code "$1" PUT "/kv/shop/churn/$((RANDOM % 10))" -d "$(printf "%$((RANDOM % 500))s" .)" >/dev/null
  code "$1" DELETE "/kv/shop/churn/$((RANDOM % 10))" >/dev/null
  code "$1" PUT "/kv/shop/brief/$2?ttl=3s" -d . >/dev/null
}
renew() { for lease in "$kept" "$holder" "$waiter"; do code "$1" PUT "/leases/shop/$lease" >/dev/null; done; }
compete() { code "$1" POST "/locks/shop/report?lease=$waiter&wait=1s" >>competitor && echo >>competitor; }
# Resumes after the last whole event.
watch() {
  local last
  last=$(jq -Rr 'fromjson? | .revision // empty' events | tail -1)
  call "$1" GET "/kv/shop/?prefix=w&watch=1&from=$((${last:-$first} + 1))" -m 5 >>events || true
  echo >>events
}
has_written() { (($(wc -l <acknowledged) >= $1)); }
await_writes() { await has_written $(($(wc -l <acknowledged) + 15)); }

# The quotas

limit() { # NAMESPACE KEYS BYTES LEASES
  administer -n "$1" patch quota keys --type merge \
    -p "{\"spec\":{\"hard\":{\"count/keys.kv.leme.io\":\"$2\",\"kv.leme.io/bytes\":\"$3\",\"count/leases.kv.leme.io\":\"$4\"}}}" >/dev/null
}
# Each of these fills the room that a limit leaves, expects the next request to be refused, and undoes its writes.
has_room_for_one_key() {
  local found
  found=$(code "$1" PUT "/kv/$2/q1" -d .)$(code "$1" PUT "/kv/$2/q2" -d .)
  must "$1" DELETE "/kv/$2/?prefix=q" >/dev/null && [[ $found == 200403 ]]
}
has_room_for_100_bytes() {
  local found
  found=$(code "$1" PUT "/kv/$2/q" -d "$(printf %100s .)")$(code "$1" PUT "/kv/$2/q" -d "$(printf %99s .)")
  must "$1" DELETE "/kv/$2/q" >/dev/null && [[ $found == 403200 ]]
}
has_room_for_one_lease() {
  local found=() lease
  mapfile -t found < <(for _ in 1 2; do call "$1" POST "/leases/$2?ttl=1h" | jq -r '.lease // .code'; done)
  for lease in "${found[@]}"; do code "$1" DELETE "/leases/$2/$lease" >/dev/null; done
  ((${#found[0]} > 3)) && [[ ${found[1]} == 403 ]]
}
check_quotas() { # NAMESPACE
  local keys bytes leases m
  keys=$(items 1 "$1" | wc -l)
  bytes=$(items 1 "$1" | jq -s 'map((.key | length) + (.value // "" | length)) | add')
  leases=$(must 1 GET "/leases/$1" | jq '.items | length')
  limit "$1" $((keys + 1)) 1Gi 1000
  for m in 1 2 3; do await has_room_for_one_key "$m" "$1"; done
  limit "$1" 100000 $((bytes + 100)) 1000
  for m in 1 2 3; do await has_room_for_100_bytes "$m" "$1"; done
  limit "$1" 100000 1Gi $((leases + 1))
  for m in 1 2 3; do await has_room_for_one_lease "$m" "$1"; done
  echo "the quotas of $1 count its $keys keys, $bytes bytes and $leases leases"
}

# Before. Nobody uses the namespace `idle` during the upgrade.
form_cluster "$earlier"
for namespace in shop idle; do
  make_application "$namespace"
  tokens[$namespace]=$token
  administer -n "$namespace" create quota keys --hard count/keys.kv.leme.io=100000
  for i in {1..20}; do must 1 PUT "/kv/$namespace/old/$((i % 15))" -d "value $i" >/dev/null; done
  must 1 PUT "/kv/$namespace/old/leased?lease=$(grant "$namespace" 2h)" -d value >/dev/null
  items 1 "$namespace" old/ >"$namespace.before"
done
kept=$(grant shop 2m) holder=$(grant shop 2m) waiter=$(grant shop 2m)
first=$(must 1 PUT "/kv/shop/kept?lease=$kept" -d value | jq .revision)
must 1 POST "/locks/shop/report?lease=$holder" | jq -c '{key, token, lease}' >lock.before
touch acknowledged events competitor
for step in write:0.05 churn:0.1 renew:2 compete:0.1; do
  repeat "${step%:*}" "${step#*:}" &
  loads+=($!)
done
repeat watch 0.2 &
await_writes

for m in 1 2 3; do
  # The last machine of the earlier release grants a lease that nobody renews.
  ((m < 3)) || must 3 PUT '/kv/shop/expiring?ttl=30s' -d value >/dev/null
  restart_machine "$m" "$leme"
  await_writes
done
await answers 404 1 GET /kv/shop/expiring
await_writes

# After.
cp acknowledged watched
await has_all watched events
touch stop && wait "${loads[@]}"
! grep -q '"code":410' events || fail 'a watch could not resume'
twice=$(jq -Rr 'fromjson? | .key // empty' events | sort | uniq -d)
[[ -z $twice ]] || fail "these events came twice: $twice"
! grep -q 200 competitor || fail 'the lock was held twice'
grep -q 409 competitor || fail 'nobody has competed for the lock'
for m in 1 2 3; do
  items "$m" shop w >list
  has_all acknowledged list || fail "machine $m lacks acknowledged keys"
  for namespace in shop idle; do items "$m" "$namespace" old/ | diff "$namespace.before" -; done
  must "$m" GET /locks/shop/report | jq -c '{key, token, lease}' | diff lock.before -
  [[ $(must "$m" GET "/leases/shop/$kept" | jq -c '[.ttl, .items[].key]') == '[120,"kept"]' ]] || fail 'the lease has changed'
done
# A waiter whose machine has stopped may still have its place, which was behind the holder too.
must 2 DELETE "/locks/shop/report?lease=$holder" >/dev/null
next=$(must 3 POST "/locks/shop/report?lease=$waiter&wait=15s" | jq .token)
((next > $(jq .token lock.before))) || fail "the next holder has the token $next"
for lease in "$kept" "$holder" "$waiter"; do must 2 DELETE "/leases/shop/$lease" >/dev/null; done
answers 404 3 GET /kv/shop/kept || fail 'a key has outlived its lease'

# Only the lease of old/leased is left when the brief ones have expired.
has_one_lease() { [[ $(must 1 GET /leases/shop | jq '.items | length') == 1 ]]; }
await has_one_lease
check_quotas shop
check_quotas idle
echo "$(wc -l <acknowledged) acknowledged writes, the leases and the lock have survived the upgrade"
