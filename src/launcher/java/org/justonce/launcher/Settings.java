package org.justonce.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.justonce.setting.CheckSettings;
import org.justonce.setting.NearMisses;

/**
 * The operator's settings, and the values derived from them. Methods take a setting's name without
 * {@code justonce.}. An empty value counts as not set.
 */
final class Settings {

  static final String PREFIX = "JUSTONCE_";
  static final String DATA_DIR = "data.dir";

  /** The only setting for which an empty value differs from the default. */
  private static final String MAY_BE_EMPTY = variable("outbox.transacted-factory");

  private final Map<String, String> byVariable = new TreeMap<>();

  /** All other variables and properties, in which the prefix itself may be misspelt. */
  private final Map<String, String> withoutPrefix = new TreeMap<>();

  private final List<String> errors = new ArrayList<>();

  private Settings() {}

  /** System properties such as {@code -Djustonce.http.port=} win over the environment. */
  static Settings of(Map<String, String> environment, Properties systemProperties) {
    Settings settings = new Settings();
    environment.forEach(settings::put);
    systemProperties
        .stringPropertyNames()
        .forEach(name -> settings.put(name, systemProperties.getProperty(name)));
    List.copyOf(settings.byVariable.keySet()).forEach(settings::readIfFile);
    settings.findNearMisses();
    return settings;
  }

  private void findNearMisses() {
    CheckSettings all = new CheckSettings(new TreeMap<>(withoutPrefix));
    all.variables().putAll(byVariable);
    errors.addAll(NearMisses.among(all.variables().keySet(), all::find));
  }

  /** Resolves a variable such as {@code JUSTONCE_DB_PASSWORD_FILE} to the content of its file. */
  private void readIfFile(String variable) {
    String baseVariable = variable.replaceFirst("_FILE$", "");
    if (baseVariable.equals(variable) || !SettingRules.isKnown(baseVariable)) {
      return;
    }
    String file = byVariable.remove(variable);
    try {
      String value = Files.readString(Path.of(file)).replaceFirst("[\\r\\n]+\\z", "");
      if (value.isBlank() || value.contains("\0")) {
        errors.add(variable + " is '" + file + "', but that file has no text");
      } else if (byVariable.put(baseVariable, value) != null) {
        errors.add(baseVariable + " and " + variable + " are both set, but only one may be");
      }
    } catch (IOException | InvalidPathException e) {
      errors.add(variable + " is '" + file + "', but must be a readable file in UTF-8");
    }
  }

  /** The errors in names, and from reading the files that {@code _FILE} variables name. */
  List<String> errors() {
    return errors;
  }

  /** How long a stopping node keeps serving. The default is 5 s, or 0 with single-node Derby. */
  Duration drainTime() {
    return Duration.parse(
        get("http.drain").orElse(databaseKind().equals("derby") ? "PT0S" : "PT5S"));
  }

  private void put(String name, String value) {
    String variable = toVariableName(name);
    if ((!value.isBlank() || MAY_BE_EMPTY.equals(variable))
        && !NearMisses.isOfKubernetes(variable, value)) {
      (isSetting(name) ? byVariable : withoutPrefix).put(variable, value);
    }
  }

  /** Whether an environment variable or system property has Justonce's prefix. */
  static boolean isSetting(String name) {
    return toVariableName(name).startsWith(PREFIX);
  }

  /** The environment variable of a setting. */
  static String variable(String name) {
    return PREFIX + toVariableName(name);
  }

  private static String toVariableName(String name) {
    return CheckSettings.variable(name);
  }

  Optional<String> get(String name) {
    return Optional.ofNullable(byVariable.get(variable(name)));
  }

  /** All values that are set, by the name of their environment variable. */
  Map<String, String> variables() {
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

  /** The server's base URL. */
  String address() {
    return "%s://%s:%s"
        .formatted(
            hasTls() ? "https" : "http",
            host().contains(":") ? "[" + host() + "]" : host(),
            port());
  }

  Path dataFolder() {
    return Path.of(get(DATA_DIR).orElse("justonce-data")).toAbsolutePath().normalize();
  }

  /**
   * The settings for the server process. Paths become absolute, because it has another working
   * directory. If no broker password is set, the embedded broker gets a random one.
   */
  Map<String, String> serverEnvironment() {
    Map<String, String> environment = new TreeMap<>(byVariable);
    environment.put(variable(DATA_DIR), dataFolder().toString());
    for (String file : List.of("http.keystore", "db.ssl-root-cert")) {
      environment.computeIfPresent(
          variable(file), (name, path) -> Path.of(path).toAbsolutePath().toString());
    }
    environment.putIfAbsent(variable("broker.user"), "justonce");
    environment.putIfAbsent(variable("broker.password"), UUID.randomUUID().toString());
    return environment;
  }

  /** The settings for the WAR's code when it runs without a server. */
  CheckSettings withoutServer() {
    Map<String, String> environment = serverEnvironment();
    environment.put(variable("db.kind"), databaseKind());
    environment.put(variable("broker.kind"), brokerKind());
    return new CheckSettings(environment);
  }
}
