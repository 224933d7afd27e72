#!/bin/sh
# enter.sh MACHINE [COMMAND...]: runs a command, or a shell, on a machine of this rig.
set -eu
rig=$(dirname "$0") name=${1:?usage: enter.sh MACHINE [COMMAND...]}
shift
[ $# != 0 ] || set -- sh
[ -s "$rig/$name/pid" ] || { echo "the machine $name does not run" >&2; exit 1; }
read -r pid <"$rig/$name/pid"
read -r path <"$rig/path"
while read -r _ cgroup; do
  [ -d "$cgroup/$name/init" ] && leaf=$name/init || leaf=$name
  echo 0 >"$cgroup/$leaf/cgroup.procs"
done <"$rig/cgroups"
umask 022

# The host's variables may name proxies and sockets, which the machine can't reach.
# shellcheck disable=SC2016 # the inner shell expands these
exec nsenter --target "$pid" --mount --pid --net --uts --ipc --cgroup \
  env -i PATH="$path" HOME="${HOME:-/root}" TERM="${TERM:-dumb}" KUBECONFIG=/rig/kubeconfig \
  ${JAVA_HOME:+"JAVA_HOME=$JAVA_HOME"} sh -c 'cd "$0" 2>/dev/null; exec "$@"' "$PWD" "$@"
