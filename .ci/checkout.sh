# What .ci/release and .ci/hunt share. They source this file in the root of the checkout, and build and test there.
work=$PWD/target/$(basename "$0")
tools=${XDG_CACHE_HOME:-$HOME/.cache}/ftqueue/tools
source .ci/stage.sh
source .ci/install.sh

refuse() {
  echo "$1" >&2
  exit 2
}

# Prints the files of all test classes.
test-classes() {
  find ratis-node shell integration-tests -name target -prune -o -regex '.*/src/test/java/.*\(Test\|IT\)\.java' -print
}

# Copies the checkout without its build into the new directory $1.
copy-to() {
  mkdir "$1" && tar -c --exclude=target --exclude=.git . | tar -x -C "$1"
}

prepare() {
  [ "$(id -u)" = 0 ] || refuse "this script installs packages, and the tests mount file systems; run it as root"
  umask 022
  rm -rf "$work"
  mkdir -p "$work" "$tools"
  trap print-durations EXIT
  trap 'exit 130' INT TERM
  stage all-tools
  stage build
}

# Up to 'install', whose plugin ClientArtifactIT needs offline.
build() {
  mvn -B -ntp -q -DskipTests -Dmaven.install.skip install
}

# Runs the tests that the options of Maven $@ select, also after one has failed.
tests() {
  # Failsafe would count the failures of an earlier call.
  rm -f integration-tests/target/failsafe-reports/failsafe-summary.xml
  mvn -B -ntp -Pci,built -Dmaven.test.failure.ignore "${installed[@]}" "$@" verify </dev/null | tee "$work/latest.log" &&
    grep -aq 'Tests run: [1-9]' "$work/latest.log" && ! grep -aq '^\[ERROR]' "$work/latest.log"
}

# Runs the test class $1 with the options of Maven $2...
class() {
  if [[ $1 = *IT ]]; then tests -Dtest=none -Dit.test="$1" "${@:2}"; else tests -Dtest="$1" -DskipITs "${@:2}"; fi
}

# Makes one fault run with the options $@.
fault-run() {
  JDK_JAVA_OPTIONS=-Dftq.classes=true timeout --foreground --verbose 60m integration-tests/faults run --users 6 --brief "$@" \
    --out "$work/faults-$SECONDS" </dev/null 2>&1 | tee "$work/latest.log" && ! grep -a '^left out' "$work/latest.log"
}
