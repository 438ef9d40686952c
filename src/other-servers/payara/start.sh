#!/bin/sh
# Runs Justonce on Payara Micro, in the foreground. JAVA_OPTS adds options of the JVM, or overrides those below.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
home=${1:-}
[ -f "$home/payara-micro.jar" ] && [ -f "$home/justonce.war" ] ||
  { echo "Name the folder with payara-micro.jar and justonce.war: sh start.sh /opt/payara" >&2; exit 64; }
[ -f "$here/../postgresql.jar" ] || { echo "Run the copy in target/servers: ./mvnw package -Pserver -DskipTests makes it" >&2; exit 66; }
home=$(cd "$home" && pwd)

# Payara unpacks itself here, and would start again with the configuration and the WAR of the last start
runtime=$home/justonce-runtime
! pgrep -f -- "--rootdir $runtime " >/dev/null 2>&1 || { echo "Justonce already runs in $home" >&2; exit 73; }
rm -rf "$runtime"
mkdir "$runtime"

# Payara's own trust store has authorities that Java distrusts
java=${JAVA_HOME:+$JAVA_HOME/bin/}java
cacerts=$("$java" -XshowSettings:properties -version 2>&1 | sed -n 's/^ *java.home = //p')/lib/security/cacerts

# before-boot.asadmin reads it, and must not get an empty one
export JUSTONCE_HTTP_HOST="${JUSTONCE_HTTP_HOST:-127.0.0.1}"

# a stop waits for --shutdowngrace milliseconds, or it would cut running requests
exec "$java" -Xmx1g -Duser.timezone=UTC -Djavax.net.ssl.trustStore="$cacerts" \
  --enable-native-access=ALL-UNNAMED -Dsun.misc.unsafe.memory.access=allow \
  -Dpayara.scripts="$here" -Dpayara.war="$home/justonce.war" ${JAVA_OPTS:-} \
  -jar "$home/payara-micro.jar" --rootdir "$runtime" --nohazelcast --disablephonehome --shutdowngrace 30000 \
  --port "${JUSTONCE_HTTP_PORT:-9080}" --addlibs "$here/../postgresql.jar:$here/../postgresql-sockets.jar" \
  --logproperties "$here/logging.properties" \
  --prebootcommandfile "$here/before-boot.asadmin" --postdeploycommandfile "$here/after-boot.asadmin"
