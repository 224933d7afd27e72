#!/usr/bin/env bash
# Patroni keeps its state in three machines of `leme up`. Its primary outlasts a restart of each machine,
# and its replica takes over from a dead primary while the followers restart again.
# Needs root, ip, curl, kubectl, Patroni and Debian's PostgreSQL.
# Usage: patroni.sh LEME
postgres=$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -1)
for program in patroni "$postgres/postgres"; do
  command -v "$program" >/dev/null || { echo "Skipped: patroni.sh needs ${program##*/}" && exit; }
done
# shellcheck source=api-gateway/launcher/src/test/sh/machines.sh
. "$(dirname "$0")/machines.sh"
export LEME_JAVA_OPTS=${LEME_JAVA_OPTS:--Dleme.gateway.warmUp=false -XX:TieredStopAtLevel=1}
ip addr add 10.9.0.9/24 dev hub
patronis=()

start_patroni() { # NODE
  cat >"pg$1.yaml" <<END
scope: orders
name: pg$1
restapi: {listen: "127.0.0.1:800$1", connect_address: "127.0.0.1:800$1"}
etcd3:
  hosts: [10.9.0.1:6443, 10.9.0.2:6443, 10.9.0.3:6443]
  protocol: https
  cacert: $work/ca.crt
  username: shop
  password: $token
bootstrap:
  dcs: {ttl: 40, loop_wait: 2, retry_timeout: 18}
postgresql:
  listen: 127.0.0.1:543$1
  connect_address: 127.0.0.1:543$1
  bin_dir: $postgres
  data_dir: $work/pg$1
  pgpass: $work/pg$1.pass
  parameters: {unix_socket_directories: $work}
  pg_hba: [local all all trust, host all all 127.0.0.1/32 trust, host replication all 127.0.0.1/32 trust]
  authentication: {superuser: {username: postgres}, replication: {username: replicator}}
END
  # PostgreSQL refuses to run as root. Unlike another user, this one can read root's files.
  unshare --map-user nobody --map-group nogroup patroni "pg$1.yaml" >>"pg$1.log" 2>&1 &
  patronis[$1]=$!
}
has_role() { curl -fs -m 5 -o /dev/null "http://127.0.0.1:800$1/$2"; } # NODE ROLE
sql() { "$postgres/psql" -h 127.0.0.1 -p "543$1" -U postgres -qAt -c "$2"; }
has_orders() { [[ $(sql "$1" 'select count(*) from orders' 2>/dev/null) == "$2" ]]; } # NODE COUNT
leader_key() { curl -fs -m 30 --cacert ca.crt -H "Authorization: Bearer $token" "https://10.9.0.1:6443/kv/shop/?prefix=/service/orders/leader"; }
# The revision that created the key of the leader, and its value.
tenure() { leader_key | grep -oE '"(createRevision|value)":[^,]*' | sort | xargs; }

form_cluster "$leme"
make_application shop
start_patroni 1
await has_role 1 primary
start_patroni 2
sql 1 'create table orders (id int); insert into orders values (1)'
await has_orders 2 1

before=$(tenure)
[[ $before == *pg1* ]] || fail "the leader's key has $before"
for m in 1 2 3; do restart_machine "$m" "$leme"; done
[[ $(tenure) == "$before" ]] || fail "a restart of the machines has changed the leader from $before to $(tenure)"
has_role 1 primary || fail 'the primary has stepped down'

# It releases nothing, so its lease has to expire.
{ kill -9 "${patronis[1]}" && wait "${patronis[1]}"; } 2>/dev/null || true
kill -QUIT "$(head -1 pg1/postmaster.pid)"
restarts=0
# Only followers restart, because a new leader of the store renews all leases, as in etcd.
is_promoted_during_restart() {
  local followers
  mapfile -t followers < <(awk '$2 == "follower" {print substr($1, 2)}' status.txt)
  restart_machine "${followers[restarts++ % ${#followers[@]}]}" "$leme"
  has_role 2 primary
}
within 300 is_promoted_during_restart
[[ $(tenure) == *pg2* ]] || fail "the leader's key has $(tenure)"
await sql 2 'insert into orders values (2)'
has_orders 2 2 || fail 'the new primary has lost a row'

start_patroni 1
await has_role 1 replica
await has_orders 1 2
echo "Patroni has failed over during $restarts restarts of a machine, and the old primary follows the new one"
