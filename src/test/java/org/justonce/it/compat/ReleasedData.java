package org.justonce.it.compat;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonValue;
import jakarta.json.JsonWriter;
import jakarta.json.JsonWriterFactory;
import jakarta.json.stream.JsonGenerator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.justonce.fixture.Folders;
import org.justonce.fixture.JdbcRows;
import org.justonce.fixture.Rows;
import org.justonce.fixture.UncheckedIo;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerFolder;
import org.justonce.it.rig.ServerSetup;

/**
 * A snapshot of a stopped server of an earlier release, written by {@link ReleasedDataWriter}. It
 * consists of the database, the embedded broker's folder and {@code memory.json}, which records the
 * ids and responses that clients received.
 *
 * @param snapshotFolder the folder in which the snapshot is checked in
 * @param folder the data folder of the server under test
 * @param database the database of the server under test
 */
record ReleasedData(Path snapshotFolder, Path folder, StoredDatabase database) {

  /** The optional field of {@code memory.json} with the server settings that the snapshot needs. */
  static final String SETTINGS_FIELD = "settings";

  static final String TIME_ZONE_SETTING = "justonce.time-zone";

  /** Matches the timestamps to shift. It excludes the year 9999, which stands for "never". */
  static final Pattern INSTANT = Pattern.compile("2\\d{3}-\\d\\d-\\d\\dT[0-9:.]+Z");

  private static final Path RELEASES = Path.of("src/test/resources/released");
  private static final String STOPPED_AT = "stoppedAt";

  /** Returns the snapshot with embedded Derby and broker of a release, such as "schema-15". */
  static ReleasedData onDerby(String release) {
    Path folder = createDataFolder(release, "derby");
    return new ReleasedData(
        RELEASES.resolve(release).resolve("derby"),
        folder,
        new StoredDerby(folder.resolve("derby")));
  }

  /** Returns the snapshot of a server with PostgreSQL and an embedded broker. */
  static ReleasedData onPostgres(String release, PostgresDatabase database) {
    return new ReleasedData(
        RELEASES.resolve(release).resolve("postgres"),
        createDataFolder(release, database.name()),
        new StoredPostgres(database));
  }

  private static Path createDataFolder(String release, String kind) {
    Path folder = ServerFolder.ofTests().resolve("data-of-" + release + "-" + kind);
    Folders.delete(folder);
    return UncheckedIo.get(() -> Files.createDirectories(folder));
  }

  /** Returns the setup of a server that uses this database and data folder. */
  ServerSetup serverSetup(String name, Path war) {
    return database.serverSetup(name, war).with("justonce.data.dir", folder.toString());
  }

  /** Adds the settings, which may be null, to a server setup. */
  static ServerSetup withSettings(JsonObject settings, ServerSetup server) {
    ServerSetup changed = server;
    for (String name : settings == null ? Set.<String>of() : settings.keySet()) {
      changed = changed.with(name, settings.getString(name));
    }
    return changed;
  }

  private Path recordedValuesFile() {
    return snapshotFolder.resolve("memory.json");
  }

  private PackedFolder packedBroker() {
    return new PackedFolder(snapshotFolder.resolve("broker.zip"));
  }

  private Path brokerFolder() {
    return folder.resolve("broker");
  }

  /** Saves the snapshot. The server must have stopped. */
  void save(JsonObject recordedValues) {
    try {
      Files.createDirectories(snapshotFolder);
      database.save(snapshotFolder);
      packedBroker().pack(brokerFolder());
      JsonWriterFactory pretty =
          Json.createWriterFactory(Map.of(JsonGenerator.PRETTY_PRINTING, true));
      try (JsonWriter writer = pretty.createWriter(Files.newBufferedWriter(recordedValuesFile()))) {
        writer.write(
            Json.createObjectBuilder(recordedValues)
                .add(STOPPED_AT, Instant.now().toString())
                .build());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Reads {@code memory.json}. */
  JsonObject recordedValues() {
    try (JsonReader reader = Json.createReader(Files.newBufferedReader(recordedValuesFile()))) {
      return reader.readObject();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Restores the snapshot as if the release had stopped just now: shifts all timestamps in the
   * database by the snapshot's age, moves the journal's days along, then applies {@code change}.
   *
   * @return the amount by which the timestamps were shifted
   */
  Duration restore(Consumer<Rows> change) {
    database.load(snapshotFolder);
    packedBroker().unpack(brokerFolder());
    Instant stoppedAt = Instant.parse(recordedValues().getString(STOPPED_AT));
    Duration age = Duration.ofSeconds(stoppedAt.until(Instant.now(), ChronoUnit.SECONDS));
    long days = calendarDaysOf(age);
    database.withDataSource(
        dataSource -> {
          shiftDatabaseTimes(dataSource, age, days);
          change.accept(new JdbcRows(dataSource));
        });
    return age;
  }

  /** Returns how many days have begun in the business time zone since the release stopped. */
  long calendarDaysOf(Duration age) {
    JsonObject recorded = recordedValues();
    JsonObject settings =
        recorded.getOrDefault(SETTINGS_FIELD, JsonValue.EMPTY_JSON_OBJECT).asJsonObject();
    ZoneId zone = ZoneId.of(settings.getString(TIME_ZONE_SETTING, "UTC"));
    Instant stoppedAt = Instant.parse(recorded.getString(STOPPED_AT));
    return ChronoUnit.DAYS.between(
        LocalDate.ofInstant(stoppedAt, zone), LocalDate.ofInstant(stoppedAt.plus(age), zone));
  }

  /** Shifts every timestamp in the text. */
  static String shiftTimes(String text, Duration offset) {
    return INSTANT
        .matcher(text)
        .replaceAll(time -> Instant.parse(time.group()).plus(offset).toString());
  }

  /** Returns the updates that shift the capture deadlines in the orders' JSON column. */
  private static List<String> captureDeadlineUpdates(Rows rows, Duration offset) {
    return rows
        .run("SELECT authorization_json FROM customer_order WHERE authorization_json IS NOT NULL")
        .stream()
        .map(
            authorization ->
                "UPDATE customer_order SET authorization_json = '%s' WHERE authorization_json = '%s'"
                    .formatted(shiftTimes(authorization, offset), authorization))
        .toList();
  }

  /** Returns one update for each day, sorted so that no day moves onto one that is still there. */
  private static List<String> bookingDayUpdates(Rows rows, String table, long days) {
    Comparator<LocalDate> order = days > 0 ? Comparator.reverseOrder() : Comparator.naturalOrder();
    return rows
        .run("SELECT DISTINCT booking_day FROM " + table + " WHERE booking_day IS NOT NULL")
        .stream()
        .map(LocalDate::parse)
        .sorted(order)
        .map(
            day ->
                "UPDATE %s SET booking_day = '%s' WHERE booking_day = '%s'"
                    .formatted(table, day.plusDays(days), day))
        .toList();
  }

  private static void shiftDatabaseTimes(DataSource dataSource, Duration offset, long days) {
    Rows rows = new JdbcRows(dataSource);
    for (String change : timestampUpdates(dataSource, offset, days)) {
      rows.run(change);
    }
  }

  private static List<String> timestampUpdates(DataSource dataSource, Duration offset, long days) {
    try (Connection connection = dataSource.getConnection();
        ResultSet columns =
            connection.getMetaData().getColumns(null, connection.getSchema(), "%", "%")) {
      List<String> changes = new ArrayList<>();
      while (columns.next()) {
        if (columns.getInt("DATA_TYPE") == Types.TIMESTAMP) {
          changes.add(
              "UPDATE \"%1$s\" SET \"%2$s\" = {fn TIMESTAMPADD(SQL_TSI_SECOND, %3$d, \"%2$s\")} WHERE \"%2$s\" < {ts '9000-01-01 00:00:00'}"
                  .formatted(
                      columns.getString("TABLE_NAME"),
                      columns.getString("COLUMN_NAME"),
                      offset.toSeconds()));
        } else if (columns.getString("COLUMN_NAME").equalsIgnoreCase("authorization_json")) {
          changes.addAll(captureDeadlineUpdates(new JdbcRows(dataSource), offset));
        } else if (columns.getString("COLUMN_NAME").equalsIgnoreCase("booking_day")) {
          changes.addAll(
              bookingDayUpdates(new JdbcRows(dataSource), columns.getString("TABLE_NAME"), days));
        }
      }
      return changes;
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }
}
