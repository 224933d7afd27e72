#!/usr/bin/env bash
# A year of three machines behind HAProxy, with the commands of docs/production.md, under writes and
# watches of objects and keys. Needs root, ip, curl, jq, openssl, haproxy, etcdctl and libfaketime.
# Usage: [NETWORK=ipv4|ipv6|names] [STEPS='STEP...'] year.sh LEME EARLIER-LEME
# Each function step_NAME is a step. Over IPv6 and with host names, the default is the first three.
here=$(dirname "$(realpath "$0")")
# shellcheck source=api-gateway/launcher/src/test/sh/machines.sh
. "$here/machines.sh"
export LEME_JAVA_OPTS=${LEME_JAVA_OPTS:--Dleme.gateway.warmUp=false -XX:TieredStopAtLevel=1}
network=${NETWORK:-ipv4} steps='upgrade sign_in revoke'
[[ $network != ipv4 ]] || steps+=' rotate power_cut full_disk move restore'
steps=${STEPS:-$steps}
machines=(1 2 3) subnet=9 flags=() loads=()
balancer=https://api.example.com:6443 issuer=https://issuer.example.com:8443
secrets=/api/v1/namespaces/default/secrets years=$((3 * 365 * 86400))

# The network

address() { if [[ $network == ipv6 ]]; then echo "fd00:$subnet::$1"; else echo "10.$subnet.0.$1"; fi; }
with_bits() { if [[ $network == ipv6 ]]; then echo "$(address "$1")/64"; else echo "$(address "$1")/24"; fi; }
host() { if [[ $network == names ]]; then echo "m$1.example.com"; else address "$1"; fi; }
bracketed() { if [[ $1 == *:* ]]; then echo "[$1]"; else echo "$1"; fi; }
gateway() { echo "https://$(bracketed "$(host "$1")"):6443"; }

# The load balancer and the issuer are at 100. Clients use 100 to 105, to be sent to different machines.
open_subnet() {
  local n
  for n in {100..105}; do ip addr add "$(with_bits "$n")" dev hub nodad 2>/dev/null; done
  {
    echo "127.0.0.1 localhost $(hostname)"
    echo "$(address 100) api.example.com issuer.example.com"
    for n in {1..6}; do echo "$(address "$n") m$n.example.com"; done
  } >hosts
  echo "$subnet" >subnet
}
client_address() { subnet=$(<subnet) address $((100 + RANDOM % 6)); }

add_machine() {
  plug_in "$1" "$(with_bits "$1")"
  mkdir "m$1/leme-data"
  mount -t tmpfs -o size=900m,mode=700 tmpfs "m$1/leme-data"
}

balance() {
  local n edits=(-e "s/bind :6443/bind $(bracketed "$(address 100)"):6443/")
  for n in 1 2 3; do edits+=(-e "s/10.0.0.$n:/$(bracketed "$(host "${machines[n - 1]}")"):/"); done
  sed -n '/^listen leme$/,/^```$/p' "$here/../../../../../docs/production.md" | sed -e '$d' "${edits[@]}" >haproxy.cfg
  [[ -z ${pids[0]:-} ]] || stop 0 || true
  haproxy -db -f haproxy.cfg >>haproxy.log 2>&1 &
  pids[0]=$!
}

# The machines

# up PROGRAM MACHINE [FLAG...]: starts it as its service would, and does not wait.
up() {
  local own
  read -ra own <<<"${flags[$2]}"
  launch "$2" "$1" up "${own[@]}" "${@:3}"
}
restart() {
  stop "$1"
  up "$leme" "$1"
  await is_ready "$1"
}
await_all() { for m in "${machines[@]}"; do await is_ready "$m"; done; }

# grow PROGRAM: the other machines join the first.
grow() {
  local m first=${machines[0]}
  for m in "${machines[@]:1}"; do
    inside "$first" "$1" member invite --token-file "$work/m$m/token" >/dev/null
    flags[m]="--join $(gateway "$first") --token-file $work/m$m/token --name m$m"
    [[ $network != names ]] || flags[m]+=" --bind-address $(host "$m")"
    up "$1" "$m"
  done
  await_all
}

# The clients

# The file `clock` brings a change of the date to the loops that run already.
request() { BASH_ENV=clock bash -c 'exec curl "$@"' curl -sSN --cacert ca.crt --connect-timeout 2 -H 'Content-Type: application/json' "$@"; }
as_writer() { request -f -H "Authorization: Bearer $token" "$@"; }
# as_admin PATH [ARGUMENT...]
as_admin() {
  local pki=m${machines[0]}/leme-data/pki
  request --fail-with-body -m 30 --cert "$pki/admin.crt" --key "$pki/admin.key" "$(gateway "${machines[0]}")$1" "${@:2}"
}
# answers CODE URL ARGUMENT...
answers() { [[ $(request -m 5 -o /dev/null -w '%{http_code}' "${@:2}" 2>/dev/null) == "$1" ]]; }
all_answer() { # CODE ARGUMENT...
  local m
  for m in "${machines[@]}"; do answers "$1" "$(gateway "$m")$secrets?limit=1" "${@:2}" || return 1; done
}

make_user() { # PROGRAM NAME
  inside 1 "$1" kubeconfig "$2" --group developers --ttl "${years}s" --server "$balancer" >"$2.kubeconfig"
  sed -n 's/.*client-\(certificate\|key\)-data: *//p' "$2.kubeconfig" | tr -d '"' | while read -r part; do base64 -d <<<"$part"; done >"$2.pem"
}

put_objects() { as_writer "${@:2}" "$balancer$secrets" -d "{\"metadata\":{\"name\":\"$1\"},\"stringData\":{\"a\":\"b\"}}"; }
put_keys() { as_writer "${@:2}" "$balancer/kv/default/$1" -X PUT -d value; }
list_objects() { as_writer -m 30 "$1$secrets"; }
list_keys() { as_writer -m 30 "$1/kv/default/?prefix=w"; }

write() { # KIND FIRST
  local i
  for ((i = $2; i < $2 + 20000; i++)); do
    ! "put_$1" "w$i" --interface "$(client_address)" -m 3 -o /dev/null || echo "w$i" >>"$1.acknowledged"
    sleep 0.5
  done
}

# watch KIND REVISION: resumes after the last whole event. Objects are listed again after 410, which a
# gateway answers for revisions from before its start. Keys never are.
watch() {
  local i last path
  for ((i = 0; i < 5000; i++)); do
    last=$(jq -Rr 'fromjson? | select(.type != "ERROR") | .revision // .object.metadata.resourceVersion' "$1.events" | tail -1)
    last=${last:-$2}
    if [[ $1 == keys ]]; then path="/kv/default/?prefix=w&watch=1&from=$((last + 1))"; else path="$secrets?watch=1&resourceVersion=$last"; fi
    as_writer --interface "$(client_address)" -m 15 "$balancer$path" >>"$1.events" || sleep 1
    echo >>"$1.events"
    if [[ $1 == objects && $(tail -2 objects.events) == *'"code":410'* ]]; then
      list_objects "$balancer" | jq -c '{object: .}' >>objects.events || true
    fi
  done
}

start_load() { # FIRST-NUMBER
  local kind revision
  revision=$(as_admin "$secrets" | jq -r .metadata.resourceVersion)
  for kind in objects keys; do
    : >"$kind.events"
    : >"$kind.acknowledged"
    write "$kind" "$1" 2>>load.log &
    loads+=($!)
    watch "$kind" "$revision" 2>>load.log &
    loads+=($!)
  done
}

# The checks

# reports MACHINE CODE PATTERN...: whether leme status has this exit code and all patterns.
reports() {
  local code=0 pattern
  on "$1" status >status.txt 2>&1 || code=$?
  ((code == $2)) || return 1
  for pattern in "${@:3}"; do grep -qE -- "$pattern" status.txt || return 1; done
}
is_well() { reports "$1" 0 'survives the loss of 1 member$' 'all members reach each other' "${@:2}"; }
has_grown() { (($(wc -l <"$1") > $2)); }
takes_writes() { for kind; do await has_grown "$kind.acknowledged" $(($(wc -l <"$kind.acknowledged") + 3)); done; }

is_everywhere() { # KIND NAMES
  local m
  for m in "${machines[@]}"; do
    "list_$1" "$(gateway "$m")" >list.json
    has_all "$2" list.json || fail "machine $m lacks acknowledged $1"
  done
}

check() {
  local kind
  await is_well "${machines[RANDOM % 3]}"
  takes_writes objects keys
  for kind in objects keys; do
    cp "$kind.acknowledged" so-far
    is_everywhere "$kind" so-far
    await has_all so-far "$kind.events"
  done
}

# The steps

form() { # PROGRAM
  local m
  for m in "${machines[@]}"; do add_machine "$m"; done
  flags[1]="--bind-address $(host 1) --name m1 --tls-san api.example.com --encrypt-secrets --console=false"
  up "$1" 1
  await is_ready 1
  grow "$1"
  balance
  cp m1/leme-data/pki/ca.crt .
  as_admin /api/v1/namespaces/default/serviceaccounts -d '{"metadata":{"name":"writer"}}' >/dev/null
  as_admin /apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings -d '{"metadata":{"name":"editors"},
    "roleRef":{"kind":"ClusterRole","name":"edit"},
    "subjects":[{"kind":"ServiceAccount","name":"writer"},{"kind":"Group","name":"developers"},
      {"kind":"User","name":"'"$issuer"'#carol"}]}' >/dev/null
  token=$(as_admin /api/v1/namespaces/default/serviceaccounts/writer/token -d "{\"spec\":{\"expirationSeconds\":$years}}" | jq -r .status.token)
  make_user "$1" alice
  make_user "$1" bob
  start_load 0
  await reports 1 0 'survives the loss of 1 member'
  takes_writes objects
}

step_upgrade() {
  restart 1
  await is_well 1 'Release: .* on m1$' 'Release: .* on m2, m3$'
  restart 2
  await is_well 3 'Release: .* on m1, m2$' 'Release: .* on m3$'
  restart 3
  await is_well 3 '^Release: +\S+$' '^Backup: +none'
}

base64url() { basenc --base64url -w0 | tr -d =; }
id_token() {
  local signed
  signed=$(printf '{"alg":"RS256"}' | base64url).$(printf '{"iss":"%s","aud":"leme","sub":"carol","exp":%d}' "$issuer" $(($(date +%s) + 3600)) | base64url)
  echo "$signed.$(printf %s "$signed" | openssl dgst -sha256 -sign issuer/key | base64url)"
}
serve_issuer() {
  local head='HTTP/1.0 200 OK\r\nContent-Type: application/json\r\n\r\n' modulus
  mkdir -p issuer/.well-known
  openssl req -x509 -newkey rsa:2048 -nodes -days 1000 -subj /CN=issuer -addext subjectAltName=DNS:issuer.example.com \
    -keyout issuer/key -out issuer/crt 2>/dev/null
  modulus=$(openssl rsa -in issuer/key -noout -modulus | cut -d= -f2 | basenc --base16 -d | base64url)
  printf '%b{"issuer":"%s","jwks_uri":"%s/keys"}' "$head" "$issuer" "$issuer" >issuer/.well-known/openid-configuration
  printf '%b{"keys":[{"kty":"RSA","alg":"RS256","use":"sig","e":"AQAB","n":"%s"}]}' "$head" "$modulus" >issuer/keys
  (cd issuer && exec openssl s_server -quiet -HTTP -accept 8443 -cert crt -key key) >issuer.log 2>&1 &
}
signs_in() { all_answer 200 -H "Authorization: Bearer $(id_token)"; }

step_sign_in() {
  local m
  serve_issuer
  all_answer 401 -H "Authorization: Bearer $(id_token)"
  cp issuer/crt issuer-ca.crt
  on 1 settings set "--oidc-issuer-url=$issuer" --oidc-client-id=leme "--oidc-ca-file=$work/issuer-ca.crt"
  # The other machines would not have this file.
  rm issuer-ca.crt
  for m in "${machines[@]}"; do
    await reports 1 1 "Problem: m$m has not loaded .*--oidc-issuer-url"
    restart "$m"
  done
  await signs_in
}

is_locked_out() { all_answer 401 --cert alice.pem; }
has_ended() { ! kill -0 "$1" 2>/dev/null; }

step_revoke() {
  local open
  await all_answer 200 --cert alice.pem
  request --cert alice.pem "$(gateway 3)$secrets?watch=1" >alice.events 2>&1 &
  open=$!
  await grep -qs ADDED alice.events
  on 2 kubeconfig --revoke alice
  within 10 is_locked_out
  within 10 has_ended "$open"
  all_answer 200 --cert bob.pem
}

# The names of the keys with which the Secrets are stored, or `plain`.
stored_keys() {
  local pki=m1/leme-data/pki
  etcdctl --endpoints "https://$(bracketed "$(host 1)"):2379" --cacert $pki/ca.crt --cert $pki/operator.crt --key $pki/operator.key \
    get --prefix /registry/secrets/ -w json | jq -r '.kvs[].value | @base64d | (capture("^k8s:enc:[^:]+:v1:(?<name>[^:]+):").name // "plain")' | sort -u
}

step_rotate() {
  local old new
  old=$(stored_keys)
  cut_power 3
  await reports 1 1 'm3 is unreachable' 'survives no further loss'
  on 1 encryption rotate
  takes_writes objects keys
  ip link set v3 up
  up "$leme" 3
  await is_ready 3
  as_writer -o /dev/null "$(gateway 3)$secrets" -d '{"metadata":{"name":"of-the-returned"}}'
  new=$(stored_keys)
  [[ $new != "$old" && $new != plain && $new != *$'\n'* ]] || fail "Secrets had the key $old, and now have: $new"
}

back_up() {
  on "$1" backup "$work/year.backup" --key-file "$work/backup.key" --create-key
  await is_well 1 '^Backup: +[0-9] min ago'
}

step_power_cut() {
  local m
  back_up 1
  cut_power "${machines[@]}"
  reports 1 1 'store is unreachable'
  # From here on, all new processes live 400 days later. Go's would not, so none is used.
  LD_PRELOAD=$(echo /usr/lib/*/faketime/libfaketime.so.1)
  export LD_PRELOAD FAKETIME=+400d FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0 NO_FAKE_STAT=1
  declare -px LD_PRELOAD FAKETIME{,_DONT_FAKE_MONOTONIC,_FORCE_MONOTONIC_FIX} NO_FAKE_STAT | sed 's/declare -x/export/' >clock
  (($(date +%s) > EPOCHSECONDS + 399 * 86400)) || fail 'libfaketime has no effect'
  for m in "${machines[@]}"; do
    ip link set "v$m" up
    up "$leme" "$m"
  done
  await_all
  await reports 2 1 '^Backup: +400 days ago' 'Problem: The last backup' 'survives the loss of 1 member$'
  back_up 3
}

step_full_disk() {
  local filler=m2/leme-data/filler
  cat /dev/zero >"$filler" 2>/dev/null || true
  await reports 1 1 'Problem: Member m2 is (sick|unreachable|nearly out of space)'
  takes_writes objects keys
  rm "$filler"
  # The service restarts a member that has used up its reserve.
  runs 2 || up "$leme" 2
  await is_ready 2
}

step_move() {
  local m other peers
  for m in "${machines[@]}"; do
    stop "$m"
    ip -n "m$m" addr del "$(with_bits "$m")" dev eth0
  done
  subnet=10
  open_subnet
  for m in "${machines[@]}"; do
    ip -n "m$m" addr add "$(with_bits "$m")" dev eth0
    peers=
    for other in "${machines[@]}"; do ((other == m)) || peers+=${peers:+,}m$other=$(host "$other"); done
    flags[m]="$(sed -E 's/--bind-address \S+//' <<<"${flags[m]}") --bind-address $(host "$m")"
    up "$leme" "$m" --moved --moved-peers "$peers"
  done
  balance
  await_all
  await is_well 1 "^m3 .*$(host 3)"
  restart 2
}

step_restore() {
  local kind m
  for kind in objects keys; do cp "$kind.acknowledged" "$kind.saved"; done
  back_up 2
  await put_objects after-the-backup -m 5 -o /dev/null
  kill "${loads[@]}"
  cut_power "${machines[@]}"
  for m in "${machines[@]}"; do umount --lazy "m$m/leme-data"; done

  machines=(4 5 6) loads=()
  for m in "${machines[@]}"; do add_machine "$m"; done
  on 4 restore "$work/year.backup" --key-file "$work/backup.key" --data-dir leme-data
  flags[4]="--bind-address $(host 4) --name m4"
  up "$leme" 4
  await is_ready 4
  grow "$leme"
  balance
  for kind in objects keys; do is_everywhere "$kind" "$kind.saved"; done
  answers 404 "$(gateway 5)$secrets/after-the-backup" --cert bob.pem
  start_load 20000
}

trap '(($? == 0)) || cat status.txt' EXIT
trap 'echo "failed in line $LINENO: $BASH_COMMAND" >&2' ERR
set -E
touch status.txt clock
open_subnet
mount --bind hosts /etc/hosts
if [[ $steps == *upgrade* ]]; then form "$earlier"; else form "$leme"; fi
done_steps=
for step in $steps; do
  echo "== $step, after $SECONDS s"
  "step_$step"
  check
  done_steps+=" $step"
  [[ $done_steps != *sign_in* ]] || await signs_in
  [[ $done_steps != *revoke* ]] || { is_locked_out && all_answer 200 --cert bob.pem; } || fail 'the revocation is not in force'
done
cat status.txt
echo "the year has passed in $SECONDS s, and no acknowledged write was lost or went unwatched"
