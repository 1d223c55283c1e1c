#!/usr/bin/env bash
# three-nodes.sh ROOT: the root file system of the image plays three containers with certificates, as the user that the image names. A
# leader is killed, and nothing is lost. It wants mounts, network and processes of its own:
# unshare --mount --net --pid --fork --kill-child.
set -euo pipefail
root=$1
mount -t proc none "$root/proc"
mount --rbind /dev "$root/dev"
ip link set lo up

exec chroot --userspec=10001:10001 "$root" env -i PATH=/usr/local/bin:/usr/bin:/bin JAVA_HOME=/opt/java LANG=C.UTF-8 \
  FTQ_DATA=/var/lib/ftqueue FTQ_NODE_OPTS='-Xmx256m -XX:+UseSerialGC' bash -e -c '
  cd /etc/ftqueue/certs
  cat >cluster.yaml <<END
cluster: image
nodes:
  - {id: n1, raft: 7101, binary: 7201, http: 7301}
  - {id: n2, raft: 7102, binary: 7202, http: 7302}
  - {id: n3, raft: 7103, binary: 7203, http: 7303}
tls: {certificate: certs}
END
  ftq -e "cert init --config cluster.yaml; cert node --config cluster.yaml; cert client ann"
  export FTQ_CERTIFICATE=certs/ann.pem FTQ_CONNECT=127.0.0.1:7201,127.0.0.1:7202,127.0.0.1:7203
  for i in 1 2 3; do
    ftq node start --config cluster.yaml --id n$i --bootstrap &
    pids[i]=$!
  done
  for i in 1 2 3; do
    until ftq-ready 730$i; do kill -0 ${pids[i]}; done
  done
  /usr/bin/tini -s -- ftq queue create jobs
  ftq queue push jobs hello world
  leader=$(ftq cluster members | sed -n "s/^n\([0-9]\).*leader.*/\1/p")
  kill -KILL ${pids[leader]}
  ftq queue pop jobs --count 2
  unset "pids[leader]"
  kill ${pids[@]}
  for pid in ${pids[@]}; do wait $pid; done
  echo ended in order
  ls /opt/ftqueue/licences.txt /opt/java/legal/java.base/LICENSE /usr/share/doc/openssl/copyright
'
