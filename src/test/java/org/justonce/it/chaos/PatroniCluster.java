package org.justonce.it.chaos;

import static org.awaitility.Awaitility.await;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.IOException;
import java.net.URI;
import java.net.URLConnection;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.justonce.fixture.Ports;
import org.justonce.fixture.ProcessEnd;
import org.justonce.it.rig.Manual;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.TestBed;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * Three PostgreSQL servers under Patroni with src/docs/examples/patroni.yml, and one etcd.
 *
 * <p>It uses the Patroni on the {@code PATH}, without a watchdog. In CI that is 3.0.2, with etcd's
 * API v2 and PostgreSQL 15. The tests of failovers and restarts also pass on Patroni 4.0.7 with
 * etcd 3.5.16 and PostgreSQL 17. Etcd 3.6 is untested.
 */
final class PatroniCluster implements AutoCloseable {

  /** The superuser's password in the example configuration. */
  static final String PASSWORD = "POSTGRES_PASSWORD";

  static final Duration CLUSTER_TIMEOUT = Duration.ofMinutes(5);

  private static final Duration POLL = Duration.ofMillis(500);
  private static final int TIMEOUT_MS = 5000;

  private final PatroniAccount account;
  private final List<PatroniMember> members;
  private final Process etcd;

  private PatroniCluster(PatroniAccount account) {
    this.account = account;
    int port = Ports.free();
    String clientUrl = "http://127.0.0.1:" + port;
    String peerUrl = "http://127.0.0.1:" + Ports.free();
    // Debian 12's Patroni loses commits with the example's etcd3, so it gets etcd's API v2.
    boolean needsApiV2 = account.succeeds("patroni --version | grep -qx 'patroni 3.0.2'");
    String etcdSection =
        (needsApiV2 ? "etcd3: null\netcd" : "etcd3") + ": {hosts: '127.0.0.1:" + port + "'}";
    members =
        Stream.of("db1", "db2", "db3")
            .map(name -> new PatroniMember(account, name, etcdSection))
            .toList();
    etcd =
        account.start(
            "etcd",
            needsApiV2 ? Map.of("ETCD_ENABLE_V2", "true") : Map.of(),
            "etcd",
            "--name=etcd",
            "--data-dir=etcd",
            "--listen-client-urls=" + clientUrl,
            "--advertise-client-urls=" + clientUrl,
            "--listen-peer-urls=" + peerUrl,
            "--initial-advertise-peer-urls=" + peerUrl,
            "--initial-cluster=etcd=" + peerUrl);
  }

  /** Starts an empty cluster whose first member is the primary. */
  static PatroniCluster start(TestBed bed, String name) throws IOException {
    PatroniCluster cluster = bed.keep(new PatroniCluster(new PatroniAccount(name)));
    cluster.startMembers();
    PostgresDatabase.createUser(superuser(cluster.ports(), "postgres", "primary"));
    return cluster;
  }

  /** Starts the first member, and the others once it is the primary. */
  void startMembers() {
    startMembers(members.get(0));
  }

  /** Starts this member, and the others once it is the primary. */
  void startMembers(PatroniMember first) {
    first.start();
    await("the first primary").atMost(CLUSTER_TIMEOUT).pollInterval(POLL).until(first::isPrimary);
    allBut(first).forEach(PatroniMember::start);
    awaitHealthy();
  }

  List<PatroniMember> members() {
    return members;
  }

  List<Integer> ports() {
    return members.stream().map(PatroniMember::port).toList();
  }

  /** Creates a database, which tests find on whichever member is the primary. */
  PostgresDatabase createDatabase(String name) {
    return PostgresDatabase.create(
        database -> superuser(ports(), database, "primary"), ports().get(0), name);
  }

  static DataSource superuser(List<Integer> ports, String database, String serverType) {
    PGSimpleDataSource source = new PGSimpleDataSource();
    source.setServerNames(ports.stream().map(port -> "127.0.0.1").toArray(String[]::new));
    source.setPortNumbers(ports.stream().mapToInt(Integer::intValue).toArray());
    source.setDatabaseName(database);
    source.setUser("postgres");
    source.setPassword(PASSWORD);
    source.setTargetServerType(serverType);
    source.setHostRecheckSeconds(0);
    return source;
  }

  /** Waits for a primary with two standbys that can take over, and returns it. */
  PatroniMember awaitHealthy() {
    return await("a primary with two standbys")
        .atMost(CLUSTER_TIMEOUT)
        .pollInterval(POLL.multipliedBy(4))
        .ignoreExceptions()
        .until(this::primaryIfHealthy, Optional::isPresent)
        .orElseThrow();
  }

  private Optional<PatroniMember> primaryIfHealthy() throws IOException {
    String syncCountSql = "SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'sync'";
    return synchronousStandbysInEtcd() == 2
        ? members.stream()
            .filter(member -> member.isPrimary() && member.rows().count(syncCountSql) == 2)
            .findAny()
        : Optional.empty();
  }

  private long synchronousStandbysInEtcd() throws IOException {
    URLConnection api =
        URI.create("http://127.0.0.1:" + members.get(0).apiPort() + "/cluster")
            .toURL()
            .openConnection();
    api.setReadTimeout(TIMEOUT_MS);
    try (JsonReader json = Json.createReader(api.getInputStream())) {
      return json.readObject().getJsonArray("members").getValuesAs(JsonObject.class).stream()
          .filter(member -> member.getString("role").equals("sync_standby"))
          .count();
    }
  }

  List<PatroniMember> allBut(PatroniMember member) {
    return members.stream().filter(other -> !other.equals(member)).toList();
  }

  /** Waits until another member takes writes, and returns it. */
  PatroniMember awaitTakeover(PatroniMember oldPrimary) {
    return await("a takeover from " + oldPrimary.name())
        .atMost(CLUSTER_TIMEOUT)
        .pollInterval(POLL)
        .until(
            () -> allBut(oldPrimary).stream().filter(PatroniMember::isPrimary).findAny(),
            Optional::isPresent)
        .orElseThrow();
  }

  /** Makes another member the primary, with the command from the manual. */
  void switchOver() {
    runDocumented("run/availability.md", "patronictl switchover", Map.of(), "");
  }

  /** Runs shell commands in the cluster's folder, with its superuser's password. */
  void run(String commands) {
    account.run(commands, Map.of("PGPASSWORD", PASSWORD), "");
  }

  /** Runs the first shell block of the documentation page that contains the command. */
  void runDocumented(String page, String command, Map<String, String> variables, String stdin) {
    Map<String, String> environment = new HashMap<>(variables);
    environment.put("PATRONICTL_CONFIG_FILE", members.get(0).configuration().toString());
    account.run(Manual.block(page, command), environment, stdin);
  }

  @Override
  public void close() {
    members.forEach(PatroniMember::kill);
    ProcessEnd.kill(etcd);
    account.close();
  }
}
