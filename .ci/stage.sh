# Runs and times the stages of the scripts beside it. These source this file, and set $work to the directory for logs.
durations=

# Runs the function $1 with the arguments $2..., and keeps its output in a log. A test that was skipped proves nothing.
stage() {
  local name=$* begun=$SECONDS code
  local log=$work/${name// /-}.log
  echo "==== $name"
  set +e
  (set -e; "$@") 2>&1 | tee "$log"
  code=$?
  set -e
  if grep -aE 'Tests run: [0-9]+,.*Skipped: [1-9]' "$log"; then
    echo "some tests were skipped" >&2
    code=1
  fi
  [ $code = 0 ] || name+=' FAILED'
  durations+=$(printf '%3d min %02d s  %s' $(((SECONDS - begun) / 60)) $(((SECONDS - begun) % 60)) "$name")$'\n'
  return $code
}

print-durations() {
  printf '==== durations\n%s%3d min %02d s  in all\n' "$durations" $((SECONDS / 60)) $((SECONDS % 60))
  echo "==== CPU time (user, system) of this script, and of its programs"
  times
}
