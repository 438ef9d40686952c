#!/bin/sh
# Gives a WildFly the configuration justonce.xml, and the two modules that it needs. Starts no server.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
home=${1:-}
[ -f "$home/jboss-modules.jar" ] || { echo "Name the folder of WildFly: sh setup.sh /opt/wildfly" >&2; exit 64; }
[ -f "$here/../postgresql.jar" ] || { echo "Run the copy in target/servers: ./mvnw package -Pserver -DskipTests makes it" >&2; exit 66; }
configuration=$home/standalone/configuration
[ ! -e "$configuration/justonce.xml" ] || { echo "$configuration/justonce.xml exists: move it away first" >&2; exit 73; }

driver=$home/modules/org/justonce/postgresql/main
mkdir -p "$driver"
cp "$here/../postgresql.jar" "$here/../postgresql-sockets.jar" "$driver"
cp "$here/postgresql-module.xml" "$driver/module.xml"

# WildFly's own module has the adapter for EclipseLink, but not EclipseLink
shipped=$home/modules/system/layers/base/org/eclipse/persistence/main
provider=$home/modules/org/eclipse/persistence/main
mkdir -p "$provider"
cp "$shipped"/jipijapa-*.jar "$here/../eclipselink.jar" "$provider"
sed -e 's|</resources>|<resource-root path="eclipselink.jar"/>&|' \
  -e 's|</dependencies>|<module name="java.se"/>&|' "$shipped/module.xml" >"$provider/module.xml"

cp "$configuration/standalone.xml" "$configuration/justonce.xml"
unset JBOSS_HOME
if ! said=$(JAVA_OPTS=-XX:TieredStopAtLevel=1 sh "$home/bin/jboss-cli.sh" --echo-command --file="$here/justonce.cli" 2>&1); then
  rm "$configuration/justonce.xml"
  echo "$said" >&2
  exit 1
fi
grep -q broker_connector "$home/bin/standalone.conf" || cat "$here/broker-pair.conf" >>"$home/bin/standalone.conf"
echo "WildFly is set up. Start it with bin/standalone.sh -c justonce.xml"
