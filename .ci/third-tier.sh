# What .ci/release and .ci/hunt share. They source this file in the root of the checkout, build there, and use that build again.
source .ci/suites.sh
work=$PWD/target/release
tools=${XDG_CACHE_HOME:-$HOME/.cache}/ftqueue/tools
version=$(sed -n 's|^  <version>\(.*\)</version>|\1|p' pom.xml)
options=()
source .ci/stage.sh
source .ci/install.sh

digest() {
  sha256sum | cut -c 1-12
}

# Reads paths, and prints a hash of their names and contents.
hash-of() {
  xargs -r -d '\n' sha256sum | digest
}

# Reads test classes, and prints those that match the expression $1, or name a test source that does.
using() {
  xargs -r grep -lwFf <(git grep --untracked -lE "$1" -- '*/src/test/java/*' | sed 's|.*/||; s|\.java$||') || true
}

# Records in .ci/passed that $1 has passed on the inputs with the hash $2.
remember() {
  { awk -v name="$1" '$1 != name' .ci/passed && echo "$1 $2"; } | LC_ALL=C sort -o .ci/passed
}

tools() {
  packages systemd-container openssh-client gcc libc6-dev node-express nginx php-fpm golang-go puma python3-yaml
  python-environments
}

# Changes with the sources, and with a build of other sources.
fingerprint() {
  { files | grep -v '^\.ci/' && find shell/target -path '*/ftqueue-*/lib/*.jar' 2>/dev/null | sort; } | hash-of || true
}

build() {
  if [ "$(cat "$work/built" 2>/dev/null)" != "$(fingerprint)" ]; then
    # Up to 'install', whose plugin ClientArtifactIT needs offline.
    mvn -B -ntp -q -DskipTests -Dmaven.install.skip "${options[@]}" install
    fingerprint >"$work/built"
  fi
}

prepare() {
  [ "$(id -u)" = 0 ] || refuse "this script installs packages, and the tests mount file systems; run it as root"
  umask 022
  mkdir -p "$work" "$tools"
  trap print-durations EXIT
  trap 'exit 130' INT TERM
  stage tools
  stage build
}

# Runs the test classes in the file $1 with the further options of Maven $2..., and prints its output also to $work/latest.log.
tests() {
  local only
  mapfile -t only < <(only-these "$work" <"$1")
  # Failsafe would count the failures of an earlier call.
  rm -f integration-tests/target/failsafe-reports/failsafe-summary.xml
  # A failed test must not keep those of later modules from running.
  mvn -B -ntp -Pfull,built -Dmaven.test.failure.ignore "${installed[@]}" "${only[@]}" "${@:2}" "${options[@]}" verify </dev/null |
    tee "$work/latest.log" && ! grep -a '^\[ERROR]' "$work/latest.log" >/dev/null
}

# Succeeds if the test class in the file $1 has ended in the last call of 'tests', without a failed or skipped test.
has-passed() {
  local name=${1#*/src/test/java/}
  name=${name%.java}
  grep -aq "Tests run: .* in ${name//\//.}\$" "$work/latest.log" && ! grep -aqE "^\[(ERROR|WARNING)].*\b${name##*/}\b" "$work/latest.log"
}

# One fault run with the options $@.
faults() {
  JDK_JAVA_OPTIONS=-Dftq.classes=true timeout --foreground --verbose 20m integration-tests/faults run --users 6 --brief "$@" \
    --out "$work/faults-$(date +%s)" </dev/null 2>&1 | tee "$work/latest.log" && ! grep -a '^left out' "$work/latest.log"
}
