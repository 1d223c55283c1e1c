# Part of 'fixtures': halt.txt and issued.txt, which releases store from 0.8.0 on, at any level.
# shellcheck shell=bash disable=SC2154

# Leaves the cluster 'halted'. Its node has confirmed the items 'first' and 'second', and has halted at the push of 'unconfirmed'.
leaveHalted() {
  local port
  FTQ_NODE_OPTS=-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:0 ftq local start --nodes 1 --dir halted >/dev/null
  ftq --dir halted -e 'queue create jobs; queue push jobs first second' >/dev/null
  port=$(sed -n 's/^Listening for transport dt_socket at address: //p' halted/n1/node.log)
  "${JAVA_HOME:+$JAVA_HOME/bin/}java" "$here/src/main/java/org/ftqueue/it/upgrade/FailNextCommand.java" "$port" | {
    read -r
    ftq --dir halted queue push jobs unconfirmed --deadline 10s >/dev/null 2>&1 || true
  }
  if ! grep -q '^ordered by this node: yes' halted/data/n1/halt.txt; then
    echo "the node has not halted at the push; adapt FailNextCommand to this release" >&2
    exit 1
  fi
  ftq local stop --dir halted >/dev/null
}

# Prints the commands of an operator who follows halt.txt. Without the debugger the entry applies, so a recovery needs --allow-lost-requests.
questionsAboutHalt() {
  local before recover='recover {files}/halted/data/n1'
  before=$(grep -o -e '--before .*' halted/data/n1/halt.txt)
  printf '%s\n' "$recover" "$recover --apply --yes" "$recover $before" "$recover $before --apply --yes --allow-lost-requests"
}

# Renews two certificates in secured/certs. issued.txt lists the first one of the client 'listed'. It lacks that of the client 'found',
# which a copy of the CA has issued.
renewCertificates() {
  cp -R secured/certs "$work/copy-of-ca"
  certIn2020 client listed --cluster local --dir secured/certs
  certIn2020 client found --cluster local --dir "$work/copy-of-ca"
  cp "$work/copy-of-ca/found.pem" secured/certs
  certIn2020 renew secured/certs/{listed,found}.pem --dir secured/certs
}

# Revokes both renewed certificates. Prints a line for each: the client, and the serial number that the release names as still valid.
askForEarlierCertificates() {
  local name serial
  for name in listed found; do
    serial=$(secured access revoke-certificate "secured/certs/$name.pem" 2>&1 | grep -oE '[0-9a-f]{16,}$' | tail -n 1)
    echo "$name $serial"
  done
}
