# Reads .ci/suites. The scripts beside it source this file, in the root of the checkout.
all_suites=(cluster queues shell workers databases labs packages source)

refuse() {
  echo "$1" >&2
  exit 2
}

# Prints the files of the checkout, also those that are not committed yet.
files() {
  comm -23 <(git ls-files --cached --others --exclude-standard | sort -u) <(git ls-files --deleted | sort -u)
}

# Reads paths, and prints each after the suites that it concerns: 'labs,shell,source PATH'.
claims() {
  awk -v all="${all_suites[*]}" '
    function of(path, i) {
      for (i = 1; i <= rules; i++) if (path ~ pattern[i]) return suites[i]
      return all
    }
    BEGIN { gsub(/ /, ",", all) }
    part == "table" && /^[a-z]/ { for (i = 2; i <= NF; i++) { suites[++rules] = $1; pattern[rules] = $i } }
    part == "pages" { split($0, named, ":"); readers[named[2]] = readers[named[2]] "," of(named[1]) }
    part == "paths" { name = $0; sub(/.*\//, "", name); print of($0) readers[name] ",source", $0 }
  ' part=table .ci/suites \
    part=pages <(git grep --untracked -oE '[A-Za-z0-9-]+\.md' -- '*Test.java' '*IT.java' '*/tests/*.py' | sort -u) part=paths -
}

# Prints the paths that have changed since the commit $1, committed or not.
changes-since() {
  git diff --name-only --no-renames "$1" --
  git ls-files --others --exclude-standard
}

# Reads paths, and prints the suites that they concern.
suites-of() {
  claims | cut -d ' ' -f 1 | tr , '\n' | sort -u
}

# Prints the claims of all files. That takes seconds, so a caller can keep them in $claimed.
all-claims() {
  if [ -n "${claimed-}" ]; then echo "$claimed"; else files | claims; fi
}

# Prints the files that concern the suite $1.
inputs() {
  all-claims | sed -n "s/^\([a-z,]*,\)\?$1\(,[a-z,]*\)\? //p"
}

# Prints the files of the test classes in the suites $@.
tests-of() {
  local IFS='|'
  all-claims | grep -v ' conf/' | grep -E '/src/test/java/.*(Test|IT)\.java$' | sed -nE "s/^($*),[a-z,]* //p"
}

# Reads files of test classes, and lists them in the directory $1. Prints the options with which Maven runs only these.
only-these() {
  # Maven takes an empty list for all tests.
  { sed 's|.*/src/test/java/||' && echo NoTest.java && echo NoIT.java; } >"$1/chosen"
  grep 'Test\.java$' "$1/chosen" >"$1/unit-tests"
  grep 'IT\.java$' "$1/chosen" >"$1/integration-tests"
  printf '%s\n' "-Dsurefire.includesFile=$1/unit-tests" "-Dfailsafe.includesFile=$1/integration-tests"
}
