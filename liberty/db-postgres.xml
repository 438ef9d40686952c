<?xml version="1.0" encoding="UTF-8"?>
<server>
  <variable name="justonce.db.host" defaultValue="127.0.0.1"/>
  <variable name="justonce.db.port" defaultValue="5432"/>
  <variable name="justonce.db.name" defaultValue="justonce"/>
  <variable name="justonce.db.user" defaultValue="justonce"/>
  <variable name="justonce.db.pool.size" defaultValue="48"/>
  <variable name="justonce.db.ssl-mode" defaultValue="prefer"/>
  <variable name="justonce.db.ssl-root-cert" defaultValue="${user.home}/.postgresql/root.crt"/>
  <variable name="justonce.db.lock.timeout" defaultValue="5s"/>
  <variable name="justonce.db.socket.seconds" defaultValue="20"/>
  <variable name="justonce.db.abandon.timeout" defaultValue="60s"/>

  <!-- liberty:run builds no jar of the socket factory, and names the folder of its classes -->
  <variable name="driver.classes" defaultValue="${server.config.dir}/lib/jdbc"/>

  <!-- the driver, with or without a version in its name, and the socket factory: a star stands for one character at least -->
  <library id="postgresql">
    <fileset dir="${server.config.dir}/lib/jdbc" includes="postgres*.jar"/>
    <folder dir="${driver.classes}"/>
  </library>

  <!-- not XA: PostgreSQL runs with its defaults, and nothing is in doubt after a crash -->
  <dataSource id="justonce" jndiName="jdbc/justonce" type="javax.sql.ConnectionPoolDataSource"
              isolationLevel="TRANSACTION_READ_COMMITTED" statementCacheSize="60">
    <jdbcDriver libraryRef="postgresql" javax.sql.ConnectionPoolDataSource="org.postgresql.ds.PGConnectionPoolDataSource"/>
    <!-- Only the primary, since any other server may have stale data. The socket factory gives up a host that drops packets or is frozen after
         connectTimeout, which leaves time for the next host. It is then left alone for hostRecheckSeconds.
         The detail of an error would bring the values of rows, bodies among them, into the log -->
    <properties serverName="${justonce.db.host}" portNumber="${justonce.db.port}" databaseName="${justonce.db.name}"
                user="${justonce.db.user}" password="${justonce.db.password}" applicationName="justonce" targetServerType="primary"
                sslMode="${justonce.db.ssl-mode}" sslRootCert="${justonce.db.ssl-root-cert}"
                socketFactory="org.justonce.driver.HostTimeoutSocketFactory" connectTimeout="2"
                socketTimeout="${justonce.db.socket.seconds}" tcpKeepAlive="true" loginTimeout="10" hostRecheckSeconds="60" logServerErrorDetail="false"/>
    <!-- set by each session, since a pooler takes no options of a login. PostgreSQL reads durations of this server as intervals, and a number
         without a unit as milliseconds -->
    <onConnect>SELECT set_config(name, CASE WHEN value ~ '[A-Za-z]' THEN (extract(epoch FROM value::interval) * 1000)::bigint::text ELSE value END, false)
      FROM (VALUES ('lock_timeout', '${justonce.db.lock.timeout}'),
                   ('idle_in_transaction_session_timeout', '${justonce.db.abandon.timeout}'),
                   ('tcp_keepalives_idle', '20'), ('tcp_keepalives_interval', '10'), ('tcp_keepalives_count', '3')) AS setting (name, value)</onConnect>
    <onConnect>SET timezone = 'UTC'</onConnect>
    <!-- a confirmed commit is on disk, also on a synchronous standby, whatever the server, database or role says now or later -->
    <onConnect>SELECT set_config('synchronous_commit', CASE current_setting('synchronous_commit') WHEN 'remote_apply' THEN 'remote_apply' ELSE 'on' END, false)</onConnect>
    <!-- a primary that was replaced while it hung calls itself primary until it is demoted, but its standbys have left it -->
    <onConnect>DO $do$ BEGIN
      IF current_setting('synchronous_standby_names', true) != '' AND NOT EXISTS (SELECT FROM pg_stat_replication) THEN
        RAISE SQLSTATE '08J01' USING MESSAGE = 'The database waits for a synchronous standby, and none is connected';
      END IF; END $do$</onConnect>
    <!-- a session may stay read-only when the database no longer is, or lead to a server that is no longer the primary -->
    <identifyException sqlState="25006" as="StaleConnection"/>
    <connectionManager maxPoolSize="${justonce.db.pool.size}" minPoolSize="2" connectionTimeout="2s"/>
  </dataSource>
</server>
