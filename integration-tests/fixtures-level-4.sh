# Part of 'fixtures'. Each function stores one feature of level 4 in the cluster 'jobs', under names that begin with $1, and prints
# questions about it. No answer may depend on the date on which it is asked.
# shellcheck shell=bash disable=SC2154

inJobs() { ftq --dir jobs "$@"; }
jobsLease() { inJobs queue take "$@" --lease 168h --name worker -o plain | cut -f 1; }

# Done items, results, and each counter of outcomes.
fillResults() {
  local p=$1 leases
  inJobs -f - >/dev/null <<END
queue create $p.results
queue set $p.results --keep-done 168h
queue push $p.results result plain retried dead --attr kind=report
END
  mapfile -t leases < <(jobsLease "$p.results" --count 4)
  inJobs -f - >/dev/null <<END
queue ack $p.results ${leases[0]} --result '17 Seiten 🎈'
queue ack $p.results ${leases[1]}
queue release $p.results ${leases[2]} --delay 168h --reason 'server is down'
queue reject $p.results ${leases[3]} --reason 'no report'
queue create $p.dropped
queue set $p.dropped --drop-expired
queue push $p.dropped stale --ttl 1s
END
  until [ "$(inJobs queue size "$p.dropped")" = 0 ]; do :; done
  cat <<END
queue show $p.results
queue show $p.dropped
queue status $p.results ${leases[0]%-*}
queue items $p.results --state done
queue items $p.results --state retrying
queue items $p.results --state dead
END
}

fillUnique() {
  local p=$1
  inJobs -f - >/dev/null <<END
queue create $p.unique
queue push $p.unique kept --unique 'user 🎈'
queue push $p.unique old --unique replaced
queue push $p.unique new --unique replaced --replace --attr version=2
schedule add $p.sync --cron '0 9 29 FEB *' $p.unique leap --unique --ttl 1h --group ann --attr tenant=acme
END
  cat <<END
queue push $p.unique duplicate --unique 'user 🎈'
queue items $p.unique
queue pop $p.unique --count 10
queue push $p.unique again --unique 'user 🎈'
schedule list
END
}

# A batch in each state. The closed one has a done, a failed and a leased member, and an open child.
fillBatches() {
  local p=$1 leases
  inJobs -f - >/dev/null <<END
queue create $p.members
queue create $p.then
queue create $p.gone
batch open $p.finished --then $p.then finished
batch close $p.finished
batch open $p.blocked --then $p.gone blocked --within 366d
queue destroy $p.gone --force
batch close $p.blocked
batch open $p.parent --then $p.then 'parent 🎈' --within 366d
queue push $p.members done failed leased --batch $p.parent
batch open $p.child --then $p.members child --batch $p.parent --within 366d
batch close $p.parent
END
  mapfile -t leases < <(jobsLease "$p.members" --count 3)
  inJobs -e "queue ack $p.members ${leases[0]}; queue reject $p.members ${leases[1]}" >/dev/null
  cat <<END
batch show $p.finished
batch show $p.blocked
batch show $p.parent
batch show $p.child
queue ack $p.members ${leases[2]}
batch close $p.child
queue pop $p.members
batch show $p.parent
queue pop $p.then --count 10
END
}

# Pushes more than the item memory to the queue $1, with further options.
pushLargeJobs() {
  printf '%0100000d\n' {1..8} >"$work/items"
  inJobs queue push "$@" --file "$work/items" >/dev/null
}

# Index entries of items that wait: delayed and expiring ones.
fillIndex() {
  local p=$1
  inJobs -e "queue create $p.delayed; queue create $p.expiring" >/dev/null
  pushLargeJobs "$p.delayed" --delay 168h --attr kind=late
  pushLargeJobs "$p.expiring" --ttl 8000h
  echo "queue items $p.delayed -o plain"
  askLarge "$p.expiring" 8
}

# Retries with their failures, and done items with their results, in chunks. Not for the log: takes leave unused chunks.
fillChunksOfJobs() {
  local p=$1 lease
  inJobs -e "queue create $p.retries; queue create $p.done; queue set $p.done --keep-done 168h" >/dev/null
  pushLargeJobs "$p.retries"
  inJobs -e "queue release $p.retries $(jobsLease "$p.retries" --count 8 | xargs) --delay 168h --reason 'timed out 🎈'" >/dev/null
  pushLargeJobs "$p.done"
  for lease in $(jobsLease "$p.done" --count 8); do echo "queue ack $p.done $lease --result 'of $lease'"; done | inJobs -f - >/dev/null
  printf '%s\n' "queue items $p.retries -o plain" "queue items $p.done --state done -o plain"
}

fillLevel4() {
  fillResults "$1"
  fillUnique "$1"
  fillBatches "$1"
  [ "$1" = log ] || fillChunksOfJobs "$1"
  fillIndex "$1"
}
