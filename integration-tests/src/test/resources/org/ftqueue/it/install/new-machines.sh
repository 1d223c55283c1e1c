#!/usr/bin/env bash
# new-machines.sh DIRECTORY PACKAGE COMMANDS: runs the commands on n1, one of three machines that were just put up, each with its own
# systemd, and with ssh to the others. Their root is DIRECTORY/root, from new-root.sh; the package is in the home directories.
# It wants systemd-container, and a network and processes of its own: unshare --net --pid --fork --kill-child --mount-proc.
set -euo pipefail
directory=$1 package=$2 commands=$3
command -v systemd-nspawn >/dev/null || { echo "there is no systemd-nspawn; install systemd-container" >&2; exit 7; }

ip link add machines type bridge
ip addr add 192.168.1.1/24 dev machines
ip link set machines up
cp "$package" "$directory/root/root"
for node in n1 n2 n3; do
  cp -a "$directory/root" "$directory/$node"
  echo "$node" >"$directory/$node/etc/hostname"
  # As on Debian, a machine's own names resolve to loopback.
  sed -i "s/^[0-9.]* $node /127.0.1.1 $node /" "$directory/$node/etc/hosts"
  systemd-nspawn --quiet --directory="$directory/$node" --machine="$node" --boot --network-bridge=machines --register=no --keep-unit \
    </dev/null >"$directory/$node.txt" 2>&1 &
done

on_first() {
  ssh -q -i "$directory/root/root/.ssh/id_ed25519" -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null root@192.168.1.11 "$@"
}
until on_first ssh n2 true '&&' ssh n3 true; do
  sleep 0.1
done 2>/dev/null
on_first 'cat >commands; DEBIAN_FRONTEND=noninteractive bash -e commands' <<<"$commands" 2>&1

# Each machine shuts down in order at SIGTERM. Through ssh, its network can end first, and ssh would then wait for ever.
kill $(jobs -p)
wait
rm -rf "$directory"/{root,n1,n2,n3}
