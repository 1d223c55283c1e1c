#!/usr/bin/env bash
# new-root.sh DIRECTORY: makes a Debian 12 there, for new-machines.sh. It wants mmdebstrap, and the network, from which it gets all that the
# machines install later, too.
set -euo pipefail
root=$1

mmdebstrap --quiet --variant=minbase --include=dbus,openssh-server,sudo,systemd-sysv --skip=cleanup/apt \
  --customize-hook='chroot "$1" apt-get install -qq --yes --install-recommends --download-only default-jre-headless prometheus' bookworm "$root"

ssh-keygen -q -t ed25519 -N '' -f "$root/root/.ssh/id_ed25519"
cp "$root/root/.ssh/id_ed25519.pub" "$root/root/.ssh/authorized_keys"
printf 'StrictHostKeyChecking no\nLogLevel ERROR\n' >"$root/etc/ssh/ssh_config.d/test.conf"
echo 'APT::Get::Assume-Yes "true";' >"$root/etc/apt/apt.conf.d/99-test"
echo '127.0.0.1 localhost' >"$root/etc/hosts"
hosts=(a.example b.example 'c.example d.example')
for n in 1 2 3; do
  echo "192.168.1.1$n n$n ${hosts[n - 1]}" >>"$root/etc/hosts"
  printf "[Match]\nHost=n$n\nName=host0\n[Network]\nAddress=192.168.1.1$n/24\n" >"$root/etc/systemd/network/10-n$n.network"
done
chroot "$root" systemctl --quiet enable systemd-networkd
