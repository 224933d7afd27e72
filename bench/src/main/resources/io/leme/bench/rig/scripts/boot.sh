#!/bin/sh
# boot.sh NAME: process 1 of a machine, in new namespaces. It exits when its input closes, and the
# kernel then removes the machine's processes, mounts and network.
set -eu
[ $$ = 1 ] || { echo "boot.sh must be the first process of new namespaces" >&2; exit 1; }
rig=${0%/*} name=$1
umask 022

# The root of a cgroup namespace is the cgroup of the process that creates it.
if [ $# = 1 ]; then
  while read -r _ cgroup; do
    for each in "$cgroup" "$cgroup/$name"; do
      mkdir -p "$each"
      if [ -e "$each/cpuset.effective_cpus" ]; then
        cat "$each/../cpuset.cpus" >"$each/cpuset.cpus"
        cat "$each/../cpuset.mems" >"$each/cpuset.mems"
      fi
    done
    echo 0 >"$cgroup/$name/cgroup.procs"
  done <"$rig/cgroups"
  exec unshare --cgroup sh "$0" "$name" unshared
fi

# This is still the host's /proc.
read -r pid _ </proc/self/stat

# The machine sees the host's files, and keeps its changes in memory.
memory=$rig/$name/memory root=$rig/$name/memory/root layer=0
mkdir "$memory"
mount -t tmpfs memory "$memory"
while read -r point; do
  layer=$((layer + 1))
  mkdir -p "$memory/$layer/upper" "$memory/$layer/work" "$root$point"
  mount -t overlay -o "lowerdir=$point,upperdir=$memory/$layer/upper,workdir=$memory/$layer/work" \
    overlay "$root$point"
done <"$rig/mounts"

cd "$root"
mkdir -p rig
mount --bind "$rig" rig
mount --rbind /dev dev
mount -t tmpfs shm dev/shm
mount -t proc proc proc
mount -t sysfs -o ro sysfs sys
mount -t tmpfs cgroups sys/fs/cgroup
while read -r point cgroup; do
  # With cgroup v2, a cgroup can pass its controllers on only while it has no processes.
  if [ -e "$cgroup/cgroup.controllers" ]; then
    mkdir "$cgroup/$name/init"
    echo 0 >"$cgroup/$name/init/cgroup.procs"
    for each in "$cgroup" "$cgroup/$name"; do
      sed 's/^/+/; s/ / +/g' "$each/cgroup.controllers" >"$each/cgroup.subtree_control"
    done
  fi
  mkdir -p ".$point"
  mount --bind "$cgroup/$name" ".$point"
done <"$rig/cgroups"
pivot_root . .
umount --lazy .
cd /

# These start empty, also if the host is a node itself. Layers of containers can't be on an overlay.
for directory in /run /etc/cni /etc/kubernetes /opt/cni /var/lib/cni /var/lib/containerd /var/lib/kubelet /var/log; do
  mkdir -p $directory
  mount -t tmpfs -o mode=755 "${directory##*/}" $directory
done

# Only the network's settings belong to the machine. A kubelet refuses to start unless it can set
# these others, or finds them set.
mount --bind /proc/sys /proc/sys
mount --bind /proc/sys/net /proc/sys/net
mount -o remount,bind,ro /proc/sys
for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
  kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
  echo "${setting#*=}" >"/run/${setting##*/}"
  mount --bind "/run/${setting##*/}" "/proc/sys/${setting%=*}"
done
mount --make-rshared /

busybox hostname "$name"
rm -f /etc/machine-id /var/lib/dbus/machine-id
tr -d - </proc/sys/kernel/random/uuid >/etc/machine-id
ip link set lo up
echo "$pid" >"/rig/$name/pid"

# While it waits, the shell also reaps orphans.
cat >/dev/null
