#!/bin/sh
# Gives a Payara the domain "justonce". It runs meanwhile, with only its admin port open, on loopback.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
home=${1:-}
port=${2:-4848}
[ -d "$home/glassfish/domains" ] || { echo "Name the folder of Payara, and an admin port if not 4848: sh setup.sh /opt/payara6" >&2; exit 64; }
[ -f "$here/../postgresql.jar" ] || { echo "Run the copy in target/servers: ./mvnw package -Pserver -DskipTests makes it" >&2; exit 66; }
home=$(cd "$home" && pwd)
domain=$home/glassfish/domains/justonce
[ ! -e "$domain" ] || { echo "$domain exists: move it away first" >&2; exit 73; }

# quiet unless it fails
asadmin() {
  said=$(bash "$home/bin/asadmin" --host 127.0.0.1 --port "$port" "$@" 2>&1) || { echo "$said" >&2; return 1; }
}

# edit SCRIPT...: of sed, while the domain does not run
edit() {
  sed "$@" "$domain/config/domain.xml" >"$domain/config/edited.xml"
  mv "$domain/config/edited.xml" "$domain/config/domain.xml"
}

# half a domain may still be open to all
running=no
trap '[ $running = no ] || asadmin stop-domain justonce || true; rm -rf "$domain"; echo "Payara is not set up; nothing of the domain is left. If port $port is taken, name another after the folder" >&2' EXIT
trap 'exit 130' INT TERM

asadmin create-domain --nopassword --checkports=false --adminport "$port" justonce
cp "$here/../postgresql.jar" "$domain/lib"
# no report to Payara's makers and no broker of its own: no command can say this before the first start
edit -e 's|<config name="server-config"[^>]*>|&<phone-home-runtime-configuration enabled="false"/>|' \
  -e 's|<config name="server-config"[^>]*>|&<jms-service type="DISABLED" default-jms-host="none"><jms-host name="none" host="127.0.0.1" lazy-init="false"/></jms-service>|'

asadmin start-domain --prebootcommandfile "$here/closed.asadmin" justonce
running=yes
cd "$here/.."
asadmin multimode --file "$here/justonce.asadmin"
asadmin stop-domain justonce
running=no

# asadmin would have stored the values of now in place of the variables
edit -e 's/@{\([A-Z_]*\)|/${ENV=\1:/g' -e 's/@{/${ENV=/g' \
  -e 's/<network-listener [^>]*name="http-listener-1"[^>/]*/<network-listener name="http-listener-1" protocol="http-listener-1" transport="tcp" thread-pool="http-thread-pool" address="${ENV=JUSTONCE_HTTP_HOST:127.0.0.1}" port="${ENV=JUSTONCE_HTTP_PORT:9080}"/'
trap - EXIT
echo "Payara is set up. Start it with bin/asadmin start-domain justonce"
