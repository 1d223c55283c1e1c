#!/bin/sh
# Runs a program with the Python and Java clients of the ftq that has started it. Your own application brings its dependencies itself.
for wheel in "$FTQ_HOME"/python/ftqueue-*.whl; do
  PYTHONPATH=$wheel
done
CLASSPATH=.
for jar in "$FTQ_HOME"/lib/ftqueue-client-*.jar "$FTQ_HOME"/lib/netty-*.jar; do
  CLASSPATH=$CLASSPATH:$jar
done
export PYTHONPATH CLASSPATH
exec "$@"
