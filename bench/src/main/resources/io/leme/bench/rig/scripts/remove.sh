#!/bin/sh
# Waits until its input closes, as it does when the rig is killed. Then removes what the kernel does
# not remove with the machines: their cgroups, and this directory.
set -u
rig=${0%/*} tries=600
trap '' HUP INT TERM
cat >/dev/null
while read -r _ cgroup; do
  # A cgroup is busy until its last process has ended.
  while [ -d "$cgroup" ] && ! find "$cgroup" -depth -type d -delete 2>/dev/null; do
    tries=$((tries - 1))
    [ $tries -gt 0 ] || { echo "cannot remove $cgroup" >&2; break; }
    sleep 0.1
  done
done <"$rig/cgroups"
rm -rf "$rig"
