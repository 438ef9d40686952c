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
import org.justonce.setting.CheckReport;
import org.justonce.setting.Rule;

/** Checks the preconditions of a start before the server is launched. */
final class StartCheck {

  /** Captures the host and the port of the embedded broker's acceptor. */
  static final Pattern ACCEPTOR = Pattern.compile("tcp://([^?]+):([0-9]+).*");

  private final Settings settings;
  private final List<String> errors;

  /** Errors that may go away without a change of the settings, such as a port in use. */
  private final List<String> temporaryErrors = new ArrayList<>();

  /** Whether a node that runs in the data folder explains a port in use. */
  private final boolean allowsRunningNode;

  private StartCheck(Settings settings, boolean allowsRunningNode) {
    this.settings = settings;
    this.allowsRunningNode = allowsRunningNode;
    this.errors = new ArrayList<>(SettingRules.errors(settings));
  }

  /** Checks settings, their files, the data folder and ports, and throws all errors at once. */
  static void verify(Settings settings) throws StartFailure {
    StartCheck check = new StartCheck(settings, false);
    check.checkSettings();
    check.checkDataFolder();
    check.checkPorts();
    if (!check.errors.isEmpty()) {
      check.errors.addAll(check.temporaryErrors);
      throw StartFailure.ofSettings(check.errors);
    }
    if (!check.temporaryErrors.isEmpty()) {
      throw new StartFailure(String.join("; ", check.temporaryErrors));
    }
  }

  /** As {@link #verify}, but reports each error. Returns whether a start would exit with 78. */
  static boolean report(Settings settings, CheckReport report) {
    StartCheck check = new StartCheck(settings, true);
    check.checkSettings();
    boolean hasWrongSettings = check.flush(report, "settings", "their values and files are valid");
    check.checkDataFolder();
    hasWrongSettings |= check.flush(report, "data folder", settings.dataFolder() + " can be used");
    if (report.requireValid("ports", "HTTP_(MANAGEMENT_)?PORT|BROKER_ACCEPTOR")) {
      check.checkPorts();
      check.flush(report, "ports", "free, unless a node runs in the data folder");
    }
    return hasWrongSettings;
  }

  /** Moves the errors into the report, and returns whether one of them is not temporary. */
  private boolean flush(CheckReport report, String subject, String success) {
    boolean hasWrongSettings = !errors.isEmpty();
    errors.addAll(temporaryErrors);
    if (errors.isEmpty()) {
      report.ok(subject, success);
    }
    errors.forEach(error -> report.fail(subject, error));
    errors.clear();
    temporaryErrors.clear();
    return hasWrongSettings;
  }

  private void checkSettings() {
    checkCredentials();
    checkWebhookSecrets();
    checkKeystore();
    checkDatabaseCertificates();
  }

  private void checkCredentials() {
    if (settings.databaseKind().equals("postgres")) {
      requireSetting("db.password", "the password for PostgreSQL");
    }
    if (settings.brokerKind().equals("remote") || settings.get("broker.acceptor").isPresent()) {
      requireSetting("broker.user", "the user at the broker");
      requireSetting("broker.password", "the password at the broker");
    } else if (settings.get("broker.kind").isEmpty()
        && settings.get("broker.password").isPresent()) {
      // Without a host, events would go to an embedded broker that no subscriber can reach.
      requireSetting(
          "broker.host",
          "the broker that JUSTONCE_BROKER_PASSWORD is for (or set JUSTONCE_BROKER_KIND=embedded)");
    }
  }

  private Optional<String> requireSetting(String name, String requirement) {
    Optional<String> value = settings.get(name);
    if (value.isEmpty()) {
      errors.add(Settings.variable(name) + " is not set, but must be " + requirement);
    }
    return value;
  }

  /** Checks payment providers that use Justonce's own ("generic") protocol, unlike Stripe. */
  private void checkWebhookSecrets() {
    String secretRegex = " *whsec_[A-Za-z0-9+/]{32,86}={0,2} *";
    Rule rule =
        Rule.matching(
                secretRegex + "(," + secretRegex + ")*", "whsec_ and 24 to 64 bytes in base64")
            .secret();
    Pattern secretsVariable = Pattern.compile("JUSTONCE_(PAYMENT_PROVIDERS_\\w+)_WEBHOOK_SECRETS");
    settings
        .variables()
        .forEach(
            (variable, value) -> {
              Matcher provider = secretsVariable.matcher(variable);
              if (provider.matches() && usesGenericProtocol(provider.group(1))) {
                rule.validate(variable, value).ifPresent(errors::add);
              }
            });
  }

  private boolean usesGenericProtocol(String provider) {
    boolean hasApiKeyButNoUrl =
        settings.get(provider + ".url").isEmpty()
            && settings.get(provider + ".api-key").isPresent();
    return settings.get(provider + ".type").map("generic"::equals).orElse(!hasApiKeyButNoUrl);
  }

  private void checkKeystore() {
    if (!settings.hasTls()) {
      return;
    }
    String requirement = "a readable PKCS 12 file with the server's certificate and key";
    Optional<String> file = requireSetting("http.keystore", requirement);
    Optional<String> password =
        requireSetting("http.keystore.password", "the password of the keystore");
    if (file.isEmpty() || password.isEmpty()) {
      return;
    }
    String wrongFileError =
        "JUSTONCE_HTTP_KEYSTORE is '" + file.get() + "', but must be " + requirement;
    try {
      if (!hasKey(Path.of(file.get()), password.get())) {
        errors.add(wrongFileError);
      }
    } catch (IOException | GeneralSecurityException e) {
      errors.add(
          e.getCause() instanceof UnrecoverableKeyException
              ? "JUSTONCE_HTTP_KEYSTORE_PASSWORD does not open '" + file.get() + "'"
              : wrongFileError);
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

  private void checkDatabaseCertificates() {
    if (settings.databaseKind().equals("postgres")
        && settings.get("db.ssl-mode").orElse("").startsWith("verify-")) {
      Rule readable =
          new Rule(
              "a readable file with the certificates to trust",
              file -> Files.isRegularFile(Path.of(file)) && Files.isReadable(Path.of(file)),
              false);
      settings
          .get("db.ssl-root-cert")
          .flatMap(file -> readable.validate("JUSTONCE_DB_SSL_ROOT_CERT", file))
          .ifPresent(errors::add);
    }
  }

  /** An unwritable folder is a temporary error, since its volume may not be mounted yet. */
  private void checkDataFolder() {
    Optional<String> accessError = DataFolderCheck.accessError(settings);
    try {
      errors.addAll(DataFolderCheck.errors(settings));
    } catch (IOException e) {
      accessError =
          accessError.or(
              () -> Optional.of(DataFolderCheck.notWritableMessage(settings, e.toString())));
    }
    accessError.ifPresent(temporaryErrors::add);
  }

  private void checkPorts() {
    checkPortIsFree(
        "JUSTONCE_HTTP_HOST and JUSTONCE_HTTP_PORT say", settings.host(), settings.port());
    settings
        .get("http.management.port")
        .ifPresent(
            port -> checkPortIsFree("JUSTONCE_HTTP_MANAGEMENT_PORT says", settings.host(), port));
    Matcher acceptor = ACCEPTOR.matcher(settings.get("broker.acceptor").orElse(""));
    if (settings.brokerKind().equals("embedded") && acceptor.matches()) {
      checkPortIsFree("JUSTONCE_BROKER_ACCEPTOR says", acceptor.group(1), acceptor.group(2));
    }
  }

  private void checkPortIsFree(String messagePrefix, String host, String port) {
    if (Rule.number(1, 65535).validate(messagePrefix, port).isPresent()) {
      return;
    }
    Optional<String> error = bindError(host, Integer.parseInt(port));
    if (error.isPresent() && allowsRunningNode && DataFolder.isLocked(settings.dataFolder())) {
      error = bindError(host, 0); // The host must still be an address of this machine.
    }
    error.ifPresent(
        reason ->
            temporaryErrors.add(
                "%s %s:%s, which must be a free port of this machine (%s)"
                    .formatted(messagePrefix, host, port, reason)));
  }

  static Optional<String> bindError(String host, int port) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(
          new InetSocketAddress(host.equals("*") ? null : InetAddress.getByName(host), port));
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }
}
