# Part of 'fixtures': the home directory of a user, as releases store it from 0.10.0 on. RecordedHome opens it.
# shellcheck shell=bash disable=SC2154

# Makes home.zip. It has the state directory with a local cluster, the directory of 'ftq init', an installed node, an invitation, and
# dumps of the outboxes that the invited worker has relayed. Each cluster has one job in the queue 'shop.mail'.
leaveHome() (
  mkdir "$work/home"
  cd "$work/home"
  export XDG_STATE_HOME=$PWD/state
  pwd >home.txt
  certIn2020 init --cluster prod --dir prod/certs
  DONT_FAKE_MONOTONIC=1 faketime 2020-01-01 "$home/bin/ftq" init prod --hosts 127.0.0.1:23101 &>/dev/null
  ftq node install prod/n1.bundle --dir node &>/dev/null
  "$home/bin/ftq" node start --config node/cluster.yaml --id n1 &>"$work/node.log" &
  trap 'kill $!; ftq local stop --dir state/ftqueue/local &>/dev/null' EXIT
  ftq queue list --context prod --deadline 1m >/dev/null
  ftq invite shop --role worker --queues 'shop.*' --out shop.context --context prod &>/dev/null
  ftq invite archive --role backup --out archive.context --context prod &>/dev/null
  ftq invite prometheus --role monitor --out prometheus.context --context prod &>/dev/null
  ftq use shop.context >/dev/null
  ftq --context shop.context -e 'queue create shop.mail; queue push shop.mail installed' >/dev/null
  "${JAVA_HOME:+$JAVA_HOME/bin/}java" -Dftq.repository="$here/.." -Dlogback.configurationFile="$home/conf/logback.xml" \
    -cp "$home/lib/*:$here/target/classes:$here/target/lib/*:$(printf '%s:' ~/.m2/repository/org/xerial/sqlite-jdbc/*/*.jar)" \
    "$here/src/main/java/org/ftqueue/it/upgrade/StoredOutboxes.java" shop.context >/dev/null
  ftq backup create installed.ftqb --context archive.context >/dev/null

  ftq local start --nodes 1 >/dev/null
  ftq -e 'queue create shop.mail; queue push shop.mail local' >/dev/null
  # 'local stop' would leave no current cluster.
  ftq local kill n1 >/dev/null
  trap - EXIT
  kill $!
  wait
  rm -f state/ftqueue/local/n1/{pid,node.log}
  jar --create --no-manifest --file "$work/answers/home.zip" .
)
