# Read by the scripts beside it: 'home' is the distribution that was built last, 'classes' those of the tests. Several versions may
# have been built here; a file beside each tells when.
# shellcheck shell=bash disable=SC2034,SC2154
built=$(find "$here"/../shell/target -maxdepth 1 -name 'ftqueue-*.built' -printf '%T@ %p\n' 2>/dev/null | sort -n | tail -n 1) || true
home="${built#* }"
home="${home%.built}"
classes=$here/target/classes
if [ -z "$built" ] || [ ! -d "$home/lib" ] || [ ! -d "$classes" ]; then
  echo "nothing is built; run: mvn -q -DskipTests -DskipITs package" >&2
  exit 7
fi
# Java 17 does not know the last option; newer ones warn without the last two.
java=("${JAVA_HOME:+$JAVA_HOME/bin/}java" -XX:+IgnoreUnrecognizedVMOptions --enable-native-access=ALL-UNNAMED
  --sun-misc-unsafe-memory-access=allow)
