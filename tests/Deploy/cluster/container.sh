#!/usr/bin/env bash
# Becomes a container in new mount, PID and UTS namespaces: a read-only root with nothing but the given mounts.
#   container.sh ROOT HOSTNAME first|child [SOURCE TARGET ro|rw]... -- COMMAND...
# With "child", the command is not process 1, as in a pod that shares its process namespace.
set -euo pipefail
root=$1 place=$3
echo "$2" >/proc/sys/kernel/hostname
shift 3
mount -t tmpfs -o mode=755 root "$root"
mkdir -p "$root"/{proc,sys,dev/shm}
mount -t proc proc "$root/proc"
mount -t sysfs -o ro sys "$root/sys"
while [ "$1" != -- ]; do
  if [ -d "$1" ]; then
    mkdir -p "$root$2"
  elif [ ! -e "$root$2" ]; then
    install -D /dev/null "$root$2"
  fi
  mount --bind -o "$3" "$1" "$root$2"
  shift 3
done
shift
mount -o remount,ro "$root"
[ "$place" = child ] || exec "$@"
"$@" &
wait $!
