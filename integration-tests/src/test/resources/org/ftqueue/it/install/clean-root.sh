#!/usr/bin/env bash
# clean-root.sh DIRECTORY PACKAGE SYSTEMCTL COMMANDS: runs the commands on this machine as it would be after a fresh start, with the packages in
# the home directory. What they change is in memory, and gone with this process. It wants mounts, network and processes of its own:
# unshare --mount --net --pid --fork --kill-child.
set -euo pipefail
directory=$1 package=$2 systemctl=$3 commands=$4

mount -t tmpfs none "$directory"
mkdir "$directory"/{changes,work,root}
root=$directory/root
mount -t overlay -o "lowerdir=/,upperdir=$directory/changes,workdir=$directory/work" none "$root"
mount -t proc none "$root/proc"
mount --rbind /dev "$root/dev"
ip link set lo up

cp "$package" "${package%/*}"/ftqueue-*.tar.gz "$root/root"
install "$systemctl" "$root/usr/bin/systemctl"
mkdir -p "$root/run/systemd/system" # whose existence says that systemd runs
rm -f "$root/usr/sbin/policy-rc.d" # in images for containers, where it forbids to stop services
echo 'APT::Get::Assume-Yes "true";' >"$root/etc/apt/apt.conf.d/99-test"
# The package needs nothing that is not here, and apt would read all that there is. Nor is every manual page looked at anew.
rm -rf "$root"/var/lib/apt/lists "$root"/var/cache/apt/*.bin
sed -i '/ man-db/d' "$root/var/lib/dpkg/triggers/File"
# What makes starts quicker takes longer than it saves here, and has its own test.
echo 'path-exclude=/usr/share/ftqueue/lib/make-class-archive' >"$root/etc/dpkg/dpkg.cfg.d/test"

exec chroot "$root" env -i HOME=/root PATH=/usr/sbin:/usr/bin:/sbin:/bin DEBIAN_FRONTEND=noninteractive FTQ_CDS=off \
  FTQ_NODE_OPTS='-Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1' bash -e -c "cd; $commands"
