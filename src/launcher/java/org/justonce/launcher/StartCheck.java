package org.justonce.launcher;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.UnrecoverableKeyException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.justonce.setting.Rule;

/** Finds all that would keep the server from starting and can be known without it. */
final class StartCheck {

  private final Settings settings;
  private final List<String> faults;

  /** What may pass without a change of the settings. */
  private final List<String> obstacles = new ArrayList<>();

  private StartCheck(Settings settings) {
    this.settings = settings;
    this.faults = new ArrayList<>(SettingRules.faults(settings));
  }

  /**
   * Checks the settings, the files that they name, the data folder, and the ports.
   *
   * @throws StartFailure with all that is wrong
   */
  static void require(Settings settings) throws StartFailure {
    StartCheck check = new StartCheck(settings);
    check.logins();
    check.webhookSecrets();
    check.keystore();
    check.databaseCertificates();
    check.dataFolder();
    check.ports();
    if (!check.faults.isEmpty()) {
      check.faults.addAll(check.obstacles);
      throw StartFailure.ofSettings(check.faults);
    }
    if (!check.obstacles.isEmpty()) {
      throw new StartFailure(String.join("; ", check.obstacles));
    }
  }

  private void logins() {
    if (settings.databaseKind().equals("postgres")) {
      needed("db.password", "the password for PostgreSQL");
    }
    if (settings.brokerKind().equals("remote") || settings.get("broker.acceptor").isPresent()) {
      needed("broker.user", "the user at the broker");
      needed("broker.password", "the password at the broker");
    } else if (settings.get("broker.kind").isEmpty()
        && settings.get("broker.password").isPresent()) {
      // events would go to an embedded broker, which no subscriber can reach
      needed(
          "broker.host",
          "the broker that JUSTONCE_BROKER_PASSWORD is for (or set JUSTONCE_BROKER_KIND=embedded)");
    }
  }

  private Optional<String> needed(String name, String what) {
    Optional<String> value = settings.get(name);
    if (value.isEmpty()) {
      faults.add(Settings.variable(name) + " is not set, but must be " + what);
    }
    return value;
  }

  /** Of the providers that surely speak our own protocol; another has secrets of its own form. */
  private void webhookSecrets() {
    String one = " *whsec_[A-Za-z0-9+/]{32,86}={0,2} *";
    Rule rule =
        Rule.matching(one + "(," + one + ")*", "whsec_ and 24 to 64 bytes in base64").secret();
    Pattern ofProvider = Pattern.compile("JUSTONCE_(PAYMENT_PROVIDERS_\\w+)_WEBHOOK_SECRETS");
    settings
        .given()
        .forEach(
            (variable, value) -> {
              Matcher provider = ofProvider.matcher(variable);
              if (provider.matches() && isGeneric(provider.group(1))) {
                rule.fault(variable, value).ifPresent(faults::add);
              }
            });
  }

  private boolean isGeneric(String provider) {
    boolean hasOnlyAKey =
        settings.get(provider + ".url").isEmpty()
            && settings.get(provider + ".api-key").isPresent();
    return settings.get(provider + ".type").map("generic"::equals).orElse(!hasOnlyAKey);
  }

  private void keystore() {
    if (!settings.hasTls()) {
      return;
    }
    String what = "a readable PKCS 12 file with the server's certificate and key";
    Optional<String> file = needed("http.keystore", what);
    Optional<String> password = needed("http.keystore.password", "the password of the keystore");
    if (file.isEmpty() || password.isEmpty()) {
      return;
    }
    String wrongFile = "JUSTONCE_HTTP_KEYSTORE is '" + file.get() + "', but must be " + what;
    try {
      if (!hasKey(Path.of(file.get()), password.get())) {
        faults.add(wrongFile);
      }
    } catch (IOException | GeneralSecurityException e) {
      faults.add(
          e.getCause() instanceof UnrecoverableKeyException
              ? "JUSTONCE_HTTP_KEYSTORE_PASSWORD does not open '" + file.get() + "'"
              : wrongFile);
    }
  }

  private static boolean hasKey(Path file, String password)
      throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(file)) {
      store.load(in, password.toCharArray());
    }
    for (String alias : Collections.list(store.aliases())) {
      if (store.isKeyEntry(alias)) {
        return true;
      }
    }
    return false;
  }

  private void databaseCertificates() {
    if (settings.databaseKind().equals("postgres")
        && settings.get("db.ssl-mode").orElse("").startsWith("verify-")) {
      Rule readable =
          new Rule(
              "a readable file with the certificates to trust",
              file -> Files.isRegularFile(Path.of(file)) && Files.isReadable(Path.of(file)),
              false);
      settings
          .get("db.ssl-root-cert")
          .flatMap(file -> readable.fault("JUSTONCE_DB_SSL_ROOT_CERT", file))
          .ifPresent(faults::add);
    }
  }

  /** A folder that cannot be written may be a volume that is not mounted yet. */
  private void dataFolder() {
    Optional<String> obstacle = DataFolderCheck.obstacle(settings);
    try {
      faults.addAll(DataFolderCheck.faults(settings));
    } catch (IOException e) {
      obstacle = obstacle.or(() -> Optional.of(DataFolderCheck.unusable(settings, e.toString())));
    }
    obstacle.ifPresent(obstacles::add);
  }

  private void ports() {
    listen("JUSTONCE_HTTP_HOST and JUSTONCE_HTTP_PORT say", settings.host(), settings.port());
    settings
        .get("http.management.port")
        .ifPresent(port -> listen("JUSTONCE_HTTP_MANAGEMENT_PORT says", settings.host(), port));
    Matcher acceptor =
        Pattern.compile("tcp://([^?]+):([0-9]+).*")
            .matcher(settings.get("broker.acceptor").orElse(""));
    if (settings.brokerKind().equals("embedded") && acceptor.matches()) {
      listen("JUSTONCE_BROKER_ACCEPTOR says", acceptor.group(1), acceptor.group(2));
    }
  }

  private void listen(String who, String host, String port) {
    if (Rule.number(1, 65535).fault(who, port).isPresent()) {
      return;
    }
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(
          new InetSocketAddress(
              host.equals("*") ? null : InetAddress.getByName(host), Integer.parseInt(port)));
    } catch (IOException e) {
      obstacles.add(
          "%s %s:%s, which must be a free port of this machine (%s)"
              .formatted(who, host, port, e.getMessage()));
    }
  }
}
