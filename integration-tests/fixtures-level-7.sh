# Part of 'fixtures'. Each fill function stores one feature of level 7 in the cluster 'serials', under names that begin with $1, and
# prints questions about it. No answer may depend on the date on which it is asked.
# shellcheck shell=bash disable=SC2154

inSerials() { ftq --dir serials "$@"; }

# A file of definitions as the release exports it, and schedules that only a file can prune.
fillDefinitions() {
  local p=$1 file=serials/$1.yaml pruned=serials/$1-pruned.yaml
  cat >"$pruned" <<END
scope: ["$p.shop.*"]
queues:
  $p.shop.mail: {maxDeliveries: 3, deadLetters: $p.shop.failed, dropExpired: true, maxItems: 1000, maxBytes: 10MiB, rate: 100/s,
    maxLeased: 20, keepDone: 1d, fair: true, groupMaxLeased: 2, groupRate: 1/10s, groupMaxItems: 50, visibilityTimeout: 45s}
grants:
  $p-billing: {"$p.shop.*": [read, push]}
END
  cat "$pruned" - >"$work/definitions.yaml" <<END
schedules:
  $p.nightly: {cron: "0 3 * * *", zone: Europe/Berlin, queue: $p.shop.mail, item: Grüße 🎈, unique: true, ttl: 1h, group: acme,
    attributes: {kind: digest}}
  $p.weekly: {every: 168h, queue: $p.shop.mail, itemBase64: /wA=, uniqueKey: weekly}
END
  inSerials definitions apply "$work/definitions.yaml" --yes >/dev/null
  inSerials definitions export "$p.shop.*" >"$file"
  cat <<END
definitions diff {files}/$file --exit-code
definitions apply {files}/$pruned --prune --yes
definitions apply {files}/$file --yes
END
}

# The idempotency key of a push through the JSON API.
fillIdempotencyKey() {
  local p=$1 push="POST /v1/queues/$1.posted/jobs order-17 "'[{"item":"first"},{"item":"second","group":"acme"}]'
  inSerials queue create "$p.posted" >/dev/null
  post serials "$push" >/dev/null
  printf '%s\n' "$push" "queue pop $p.posted --count 10"
}

# Settings and a limit that were changed alone, a repaired dead letter, and a file that repairs another.
fillRepair() {
  local p=$1 file=serials/$1-repair.jsonl
  inSerials -e "queue create $p.repaired; queue set $p.repaired --max-deliveries 2; queue set $p.repaired --dead-letters $p.broken" \
    -e "queue limits --max-queues 900${#p}; queue push $p.repaired wrong-1 wrong-2" >/dev/null
  inSerials queue take "$p.repaired" --count 2 --lease 1h -o plain | cut -f 1 | sed "s/^/queue reject $p.repaired /" | inSerials -f - >/dev/null
  inSerials queue export "$p.repaired" --state dead | sed 's/wrong-/right-/' >"$work/repair.jsonl"
  head -n 1 "$work/repair.jsonl" >"$work/first.jsonl"
  tail -n 1 "$work/repair.jsonl" >"$file"
  inSerials queue import "$p.repaired" --retry "$work/first.jsonl" >/dev/null
  printf '%s\n' 'queue limits' "queue import $p.repaired --retry {files}/$file" "queue pop $p.repaired --count 10"
}

fillLevel7() {
  fillDefinitions "$1"
  fillIdempotencyKey "$1"
  fillRepair "$1"
}
