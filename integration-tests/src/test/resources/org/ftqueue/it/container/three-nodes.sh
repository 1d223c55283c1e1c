#!/usr/bin/env bash
# three-nodes.sh ROOT CONF: the root file system of the image plays three containers with certificates, as the user that the image names. A
# leader is killed, and nothing is lost. It wants mounts, network and processes of its own:
# unshare --mount --net --pid --fork --kill-child. Then the sidecar of the examples in CONF posts a job to their application.
set -euo pipefail
root=$1
mount -t proc none "$root/proc"
mount --rbind /dev "$root/dev"
ip link set lo up
sidecar=$(sed -n "s/.*command: \[tini, --, bash, -c, '\(.*\)']/\1/p" "$2/kubernetes/sidecar.yaml")
FTQ_URL_SECRET=of-the-image PORT=3000 node "$2/http/app.mjs" &

exec chroot --userspec=10001:10001 "$root" env -i PATH=/usr/local/bin:/usr/bin:/bin JAVA_HOME=/opt/java LANG=C.UTF-8 \
  SIDECAR="$sidecar" FTQ_URL_SECRET=of-the-image \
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
  ftq -e "cert init --config cluster.yaml; cert node --config cluster.yaml; cert client admin; cert client worker"
  export FTQ_CERTIFICATE=certs/admin.pem FTQ_CONNECT=127.0.0.1:7201,127.0.0.1:7202,127.0.0.1:7203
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
  ftq -e "queue create pages; queue set pages --keep-done 1h; queue push pages one; access grant worker take pages"
  FTQ_CERTIFICATE=certs/worker.pem tini -s -- bash -c "$SIDECAR" &
  worker=$!
  ftq queue status pages "$(ftq queue id pages)-0" --wait 60s -o json | grep -o "1 words"
  kill $worker
  wait $worker
  unset "pids[leader]"
  kill ${pids[@]}
  for pid in ${pids[@]}; do wait $pid; done
  echo ended in order
  ls /opt/ftqueue/licences.txt /opt/java/legal/java.base/LICENSE /usr/share/doc/openssl/copyright
'
