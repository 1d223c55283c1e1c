# Part of 'fixtures'. Stores the features of level 9 beside those of level 8 in the cluster 'serials', under names that begin with $1, and
# prints questions about them. No answer may depend on the date on which it is asked.
# shellcheck shell=bash disable=SC2154

# A dead letter that holds its group, and blocks its batch.
fillHold() {
  local p=$1 lease
  inSerials -f - >/dev/null <<END
queue create $p.ordered
queue create $p.reports
batch open $p.month --then $p.reports follow-up --within 366d
queue push $p.ordered opened closed --group 'Ömer 🎈' --batch $p.month
batch close $p.month
END
  lease=$(inSerials queue take "$p.ordered" --lease 1h -o plain | cut -f 1)
  inSerials queue reject "$p.ordered" "$lease" >/dev/null
  cat <<END
queue pop $p.ordered
batch show $p.month
queue retry $p.ordered --all
queue pop $p.ordered
queue pop $p.ordered
queue pop $p.reports
END
}

# A job that has failed, and remembers a call.
fillRememberedCall() {
  local p=$1
  inSerials -e "queue create $p.caller; queue create $p.called; queue push $p.caller job" >/dev/null
  FTQ_CONNECT=$(address serials binary) PYTHONPATH=$(echo "$home"/python/*.whl) python3 -B - "$p" <<'END'
import sys
import ftqueue

with ftqueue.connect() as client:
    (job,) = client.take(f"{sys.argv[1]}.caller", name="worker")
    client.push_remembered(job, b"call", ftqueue.commands.push(f"{sys.argv[1]}.called", "once", ids=True))
    client.release(job, reason="failed on purpose")
END
  printf '%s\n' "queue pop $p.caller" "queue pop $p.called --count 10"
}

fillLevel9() {
  fillLevel8 "$1"
  fillHold "$1"
  fillRememberedCall "$1"
}
