package org.justonce.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * What the operator has set, and the parts that follow from it. Names are given without {@code
 * justonce.}; an empty value counts as none.
 */
final class Settings {

  static final String PREFIX = "JUSTONCE_";
  static final String DATA = "data.dir";

  /** The only ones whose empty value means something else than their default. */
  private static final Set<String> MAY_BE_EMPTY =
      Set.of(variable("outbox.async-factory"), variable("outbox.transacted-factory"));

  private final Map<String, String> byVariable = new TreeMap<>();

  private final List<String> faults = new ArrayList<>();

  private Settings() {}

  /** Options such as {@code -Djustonce.http.port=} win over the environment. */
  static Settings of(Map<String, String> environment, Properties options) {
    Settings settings = new Settings();
    environment.forEach(settings::take);
    options.stringPropertyNames().forEach(name -> settings.take(name, options.getProperty(name)));
    List.copyOf(settings.byVariable.keySet()).forEach(settings::readIfFile);
    return settings;
  }

  /** Any setting may stand in the file that its variable with {@code _FILE} names. */
  private void readIfFile(String variable) {
    String plain = variable.replaceFirst("_FILE$", "");
    if (plain.equals(variable) || !SettingRules.knows(plain)) {
      return;
    }
    String file = byVariable.remove(variable);
    try {
      String value = Files.readString(Path.of(file)).replaceFirst("[\\r\\n]+\\z", "");
      if (value.isBlank() || value.contains("\0")) {
        faults.add(variable + " is '" + file + "', but that file has no text");
      } else if (byVariable.put(plain, value) != null) {
        faults.add(plain + " and " + variable + " are both set, but only one may be");
      }
    } catch (IOException | InvalidPathException e) {
      faults.add(variable + " is '" + file + "', but must be a readable file in UTF-8");
    }
  }

  /** Of the files that were named. */
  List<String> faults() {
    return faults;
  }

  /**
   * How long a node serves on after it was told to stop. One on Derby has no other to hand over to.
   */
  Duration drain() {
    return Duration.parse(
        get("http.drain").orElse(databaseKind().equals("derby") ? "PT0S" : "PT5S"));
  }

  private void take(String name, String value) {
    if (isSetting(name) && (!value.isBlank() || MAY_BE_EMPTY.contains(inCapitals(name)))) {
      byVariable.put(inCapitals(name), value);
    }
  }

  /** Whether a variable or option is meant for this product. */
  static boolean isSetting(String name) {
    return inCapitals(name).startsWith(PREFIX);
  }

  /** The environment variable of a setting. */
  static String variable(String name) {
    return PREFIX + inCapitals(name);
  }

  private static String inCapitals(String name) {
    return name.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_");
  }

  Optional<String> get(String name) {
    return Optional.ofNullable(byVariable.get(variable(name)));
  }

  /** All that is set, by the names of the variables. */
  Map<String, String> given() {
    return Collections.unmodifiableMap(byVariable);
  }

  private boolean hasAny(String... names) {
    return Stream.of(names).anyMatch(name -> get(name).isPresent());
  }

  String httpKind() {
    return get("http.kind")
        .orElse(hasAny("http.keystore", "http.keystore.password") ? "tls" : "plain");
  }

  String databaseKind() {
    return get("db.kind")
        .orElse(
            hasAny("db.host", "db.port", "db.name", "db.user", "db.password")
                ? "postgres"
                : "derby");
  }

  String brokerKind() {
    return get("broker.kind").orElse(hasAny("broker.host", "broker.port") ? "remote" : "embedded");
  }

  boolean hasTls() {
    return httpKind().equals("tls");
  }

  String host() {
    return get("http.host").orElse("127.0.0.1");
  }

  String port() {
    return get("http.port").orElse(hasTls() ? "9443" : "9080");
  }

  /** Where a browser finds the server. */
  String address() {
    return "%s://%s:%s"
        .formatted(
            hasTls() ? "https" : "http",
            host().contains(":") ? "[" + host() + "]" : host(),
            port());
  }

  Path dataFolder() {
    return Path.of(get(DATA).orElse("justonce-data")).toAbsolutePath().normalize();
  }

  /**
   * The variables for the server, which works in another folder. A broker that nobody else can
   * reach gets a login that nobody else knows.
   */
  Map<String, String> forServer() {
    Map<String, String> all = new TreeMap<>(byVariable);
    all.put(variable(DATA), dataFolder().toString());
    for (String file : List.of("http.keystore", "db.ssl-root-cert")) {
      all.computeIfPresent(
          variable(file), (name, path) -> Path.of(path).toAbsolutePath().toString());
    }
    all.putIfAbsent(variable("broker.user"), "justonce");
    all.putIfAbsent(variable("broker.password"), UUID.randomUUID().toString());
    return all;
  }
}
