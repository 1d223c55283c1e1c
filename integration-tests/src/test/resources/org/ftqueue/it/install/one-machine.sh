# Lets the manual's commands for three machines run on this one, without root. $ROOT stands for /, and $UNITS has the shipped units.
set -euo pipefail

ssh() {
  shift
  # A pipe, as ssh gives it.
  cat | (eval "$*")
}

sudo() {
  eval "$*"
}

setting() {
  sed -n "s/^$1=//p" "$UNITS/$unit" | sed "s:/etc/:$ROOT&:g; s/%i/$node/g; s:%S:$ROOT/var/lib:g; s:/usr/local/ftqueue/bin/::"
}

# Becomes the service, with the variables of its unit in place of the operator's.
service() {
  unset FTQ_CONNECT FTQ_CERTIFICATE
  mkdir -p "$ROOT/var/lib/$(setting StateDirectory)"
  file=$(setting EnvironmentFile)
  set -a +u
  eval "$(setting Environment)"
  . "${file#-}"
  eval "exec $(setting ExecStart)"
}

systemctl() {
  local name=${*: -1}
  local node=${name#*@} unit=${name/@*/@}.service
  case "$1 $name" in
    'start ftq@'* | 'enable ftq@'*)
      service >>"$ROOT/$node.log" 2>&1 </dev/null &
      echo $! >"$ROOT/$node.pid"
      ;;
    'stop ftq@'*) test ! -e "$ROOT/$node.pid" ;; # the test has killed it
    *.timer) grep -q ^OnCalendar= "$UNITS/$name" && test -e "$UNITS/${name%.timer}.service" ;;
    'start '*) (service) ;;
    *) return 1 ;;
  esac
}
