# Part of 'fixtures'. Each fill function stores one feature of level 6 in the cluster 'checkpoints', under names that begin with $1, and
# prints questions about it. No answer may depend on the date on which it is asked.
# shellcheck shell=bash disable=SC2154

inCheckpoints() { ftq --dir checkpoints "$@"; }
checkpointsLease() { inCheckpoints queue take "$@" --lease 168h --name worker -o plain | cut -f 1; }

# Jobs with checkpoints in each state, progress, and cancelled jobs.
fillCheckpoints() {
  local p=$1 leases lease
  inCheckpoints -e "queue create $p.long; queue create $p.pages; queue set $p.long --keep-done 168h" \
    -e "queue push $p.long running released retrying dead cancelled" >/dev/null
  mapfile -t leases < <(checkpointsLease "$p.long" --count 5)
  {
    for lease in "${leases[@]}"; do
      echo "queue checkpoint $p.long $lease row 1000"
    done
    cat <<END
queue checkpoint $p.long ${leases[1]} source '{"name":"Grüße 🎈"}' --push $p.pages first
queue progress $p.long ${leases[0]} 1000 3000 --text rows
queue release $p.long ${leases[1]}
queue release $p.long ${leases[2]} --delay 168h --reason 'server is down'
queue reject $p.long ${leases[3]} --reason 'no report'
queue cancel $p.long ${leases[4]%-*}
END
  } | inCheckpoints -f - >/dev/null
  printf "queue status $p.long %s\n" "${leases[@]%-*}"
  cat <<END
queue show $p.long
queue checkpoint $p.long ${leases[0]} row 2000
queue checkpoint $p.long ${leases[4]} row 2000
queue take $p.long --count 10 --lease 168h
queue pop $p.pages --count 10
END
}

# Checkpoints in chunks; every second one is short enough for a question. Not for the log: unused chunks would cause a snapshot.
fillCheckpointsOnDisk() {
  local p=$1 i leases
  inCheckpoints -e "queue create $p.large; queue push $p.large $(echo {0..47})" >/dev/null
  mapfile -t leases < <(checkpointsLease "$p.large" --count 48)
  for i in {0..47}; do
    printf "queue checkpoint $p.large ${leases[i]} page '\"%0*d\"'\n" $((i % 2 * 50000)) "$i"
    echo "queue release $p.large ${leases[i]} --delay 168h"
  done | inCheckpoints -f - >/dev/null
  printf "queue status $p.large %s\n" "${leases[10]%-*}" "${leases[30]%-*}"
}

# A paused group, and a batch whose follow-up has a group.
fillOneGroup() {
  local p=$1
  inCheckpoints -f - >/dev/null <<END
queue create $p.paused
queue set $p.paused --fair on
queue push $p.paused o1 o2 --group 'Ömer 🎈'
queue push $p.paused a1 --group acme
group pause $p.paused 'Ömer 🎈'
batch open $p.report --then $p.paused follow-up --group 'Ömer 🎈'
END
  cat <<END
batch close $p.report -o plain
group list $p.paused
queue pop $p.paused --count 10
group resume $p.paused 'Ömer 🎈'
queue pop $p.paused --count 10
END
}

# An export file, and the keys of its import in several steps.
fillImport() {
  local p=$1 file=checkpoints/$1.jsonl
  seq 1500 | awk 'BEGIN {print "order,tenant"} {print $1 ",t" $1 % 3}' >"$work/orders.csv"
  inCheckpoints -f - >/dev/null <<END
queue create $p.exported
queue create $p.imported
queue push $p.exported 'Grüße 🎈' --attr kind=report --group acme
queue push $p.exported --file $work/bytes --raw
queue import $p.exported $work/orders.csv --rows --group-from tenant
END
  inCheckpoints queue export "$p.exported" >"$file"
  inCheckpoints queue import "$p.imported" "$file" --key 'move 🎈' >/dev/null
  cat <<END
queue import $p.imported {files}/$file --key 'move 🎈'
queue size $p.imported
queue create $p.again
queue import $p.again {files}/$file
queue size $p.again
queue pop $p.again
queue pop $p.again
END
}

# A job that has used 'once' in two runs: its rows in SQLite, and the reserved checkpoints of its worker.
fillOnce() {
  local p=$1
  inCheckpoints -e "queue create $p.once; queue create $p.once.booked; queue push $p.once order" >/dev/null
  book checkpoints "$p.once" stop >/dev/null
  book checkpoints "$p.once" fail >/dev/null
  printf '%s\n' "queue retry $p.once --all" "book.py $p.once finish" "queue pop $p.once.booked --count 10" "queue size $p.once"
}

# Runs a worker of the release on the cluster in the directory $1.
book() {
  FTQ_CONNECT=$(address "$1" binary) PYTHONPATH=$(echo "$home"/python/*.whl) \
    python3 -B "$here/src/test/release/book.py" checkpoints/once.sqlite "${@:2}"
}

fillLevel6() {
  fillCheckpoints "$1"
  fillOneGroup "$1"
  fillImport "$1"
  fillOnce "$1"
  if [ "$1" = snapshot ]; then
    fillCheckpointsOnDisk "$1"
  fi
}

# Makes a backup while a queue is becoming fair, and restores it as the cluster 'converting', whose log then has the rest of the conversion.
leaveConverting() {
  local items=100000 itemsPerEntry=512 i began copied
  ftq local start --nodes 1 --dir "$work/ordered" >/dev/null
  seq $((items / 20)) | sed 's/.*/x/' >"$work/items"
  {
    # The first backup loads the classes, so that the second is quick.
    echo 'queue create backlog; backup create converting.ftqb'
    for i in {1..20}; do
      echo "queue push backlog first-$i --group tenant-$((i % 4)); queue push backlog --file $work/items --group tenant-$((i % 4))"
    done
    echo 'queue push backlog last --group last; queue set backlog --fair on; backup create converting.ftqb --force'
  } | ftq --dir "$work/ordered" -o json -f - | tail -n 2 >"$work/said"
  ftq local stop --dir "$work/ordered" >/dev/null
  began=$(grep -oE '"position":"[0-9]+' "$work/said" | cut -d '"' -f 4)
  copied=$(figure index <"$work/said")
  if [ $((copied - began + 1)) -ge $((items / itemsPerEntry)) ]; then
    echo "the conversion may have ended before the backup; give leaveConverting more items" >&2
    exit 1
  fi
  ftq local start --nodes 1 --from converting.ftqb $(hasLevel9 && echo --no-paused) --dir converting >/dev/null
  ftq --dir converting cluster verify -o json >"$work/digests-converting"
  ftq local stop --dir converting >/dev/null
  # The purge of a group ends only when all items have joined the turns.
  printf '%s\n' 'queue purge backlog --group last --yes' 'group list backlog' 'queue pop backlog --count 8' >"$work/questions-converting"
}
