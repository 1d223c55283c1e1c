# Part of 'fixtures'. Each function stores one feature of level 5 in the cluster 'tenants', under names that begin with $1, and prints
# questions about it. No answer may depend on the date on which it is asked.
# shellcheck shell=bash disable=SC2154

inTenants() { ftq --dir tenants "$@"; }

# Limits, overrides, a used-up rate, turns in progress, a retry, and a fair dead-letter queue.
fillTurns() {
  local p=$1 leases
  inTenants -f - >/dev/null <<END
queue create $p.fair
queue set $p.fair --fair on --group-max-leased 2 --group-rate 1000/s --group-max-items 5
group set $p.fair 'Ömer 🎈' --max-leased 3
group set $p.fair slow --rate 1/24h
group set $p.fair urgent --priority 1
group set $p.fair removed --priority 5
group unset $p.fair removed
queue push $p.fair a1 a2 a3 a4 a5 --group acme
queue push $p.fair o1 o2 o3 o4 o5 --group 'Ömer 🎈'
queue push $p.fair s1 s2 --group slow
queue push $p.fair n1 n2
END
  mapfile -t leases < <(inTenants queue take "$p.fair" --count 4 --lease 168h --name worker -o plain | cut -f 1)
  inTenants -f - >/dev/null <<END
queue reject $p.fair ${leases[1]} --reason 'no report'
queue release $p.fair ${leases[3]} --delay 168h --reason 'server is down'
queue push $p.fair u1 --group urgent
END
  cat <<END
queue show $p.fair
queue show $p.fair.dead
group list $p.fair
group list $p.fair.dead
queue push $p.fair a6 --group acme
queue ack $p.fair ${leases[0]}
queue take $p.fair --count 20 --lease 168h
group list $p.fair
END
}

# Tenants on disk: one in a long run, and two that alternate.
fillTenantsOnDisk() {
  local p=$1 i
  {
    echo "queue create $p.backlog; queue set $p.backlog --fair on"
    printf '%01000d\n' {1..600} >"$work/items"
    echo "queue push $p.backlog --file $work/items --group run"
    for i in {1..8}; do
      printf '%0100000d\n' "$i" >"$work/item-$i"
      echo "queue push $p.backlog --file $work/item-$i --group tenant-$((i % 2))"
    done
  } | inTenants -f - >/dev/null
  printf '%s\n' "group list $p.backlog" "queue items $p.backlog --count 1000 -o plain"
  askLarge "$p.backlog" 12
}

fillLevel5() {
  fillTurns "$1"
  fillTenantsOnDisk "$1"
}
