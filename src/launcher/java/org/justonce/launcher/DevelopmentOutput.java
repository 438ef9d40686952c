package org.justonce.launcher;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Shortens Maven's output while it builds and starts the development server. Warnings and errors
 * pass, and the addresses are printed once the server listens and the application has started.
 */
final class DevelopmentOutput {

  private static final String INFO = "[INFO] ";

  /**
   * The plugin's warning that it takes the execution which the pom intends for it; its own
   * messages, which quote the server's; and the list of URLs that the server removes when it stops.
   */
  private static final Pattern NOISE =
      Pattern.compile("default to \"development-server\"|CWWKM[0-9]{4}I: |CWWKT0017I: ");

  /** Open Liberty logs this only when its port is open. */
  private static final Pattern LISTENING =
      Pattern.compile("CWWKT0016I: .*(https?:[^ \"]+?)\\\\?/openapi\\\\?/ui");

  /** Open Liberty or the broker could not open a port. Both would go on without it. */
  private static final Pattern PORT_FAILURE = Pattern.compile("(?:CWWKO0221E|AMQ224104): ([^\"]*)");

  private static final String READY =
      """

      Justonce is ready. Ctrl-C stops it.
        Console        %1$s/admin/
        API reference  %1$s/openapi/ui/
      %2$s
      Next, start the example shop in a second terminal: %3$s./mvnw -q -Pshop
      """;

  private final Path logFile;
  private final Settings settings;
  private final PrintStream out;
  private final StartLog startLog = new StartLog();
  private boolean hasDownloaded;
  private boolean isLaunched;
  private boolean isReady;
  private boolean isStopping;
  private String address;
  private String portFailure;

  DevelopmentOutput(Path project, Settings settings, PrintStream out) {
    this.logFile = project.resolve(DevelopmentCheck.SERVER_FOLDER).resolve("logs/messages.log");
    this.settings = settings;
    this.out = out;
  }

  /** Takes the next line of Maven's output, and prints what the user needs of it. */
  void accept(String mavenLine) {
    // The plugin colours the server's warnings even in batch mode.
    String line = mavenLine.replaceAll("\u001b\\[[0-9;]*m", "");
    if (hasFailed() || NOISE.matcher(line).find()) {
      return;
    }
    if (!line.startsWith(INFO.strip())) {
      if (!line.isBlank()) {
        out.println(line);
      }
      return;
    }
    String text = line.substring(Math.min(INFO.length(), line.length()));
    if (isStopping) {
      return;
    }
    if (text.contains("CWWKE0085I")) {
      // The server has got a signal. Whatever that interrupts is no failure of its start.
      isStopping = true;
      out.println("Stopping the server.");
    } else if (isReady) {
      out.println(text);
    } else if (isLaunched) {
      acceptFromServer(text);
    } else if (text.contains("Launching justonce ")) {
      isLaunched = true;
      out.println("Starting the server. Its log is " + logFile);
    } else if (text.startsWith("Downloading from ") && !hasDownloaded) {
      hasDownloaded = true;
      out.println("Downloading what is missing: about 400 MB for a first start.");
    }
  }

  private void acceptFromServer(String line) {
    Matcher port = PORT_FAILURE.matcher(line);
    if (port.find()) {
      portFailure = port.group(1).strip() + ". Free that port, or choose another";
      return;
    }
    if (startLog.parseLine(line)) {
      out.println(line);
    }
    Matcher listening = LISTENING.matcher(line);
    if (listening.find()) {
      address = listening.group(1).replace("\\/", "/").replace("//localhost:", "//127.0.0.1:");
    }
    if (startLog.hasStarted() && !startLog.hasFailed() && address != null) {
      isReady = true;
      printAddresses();
    }
  }

  private void printAddresses() {
    boolean hasLogin = settings.get("dev-data").filter(Boolean::parseBoolean).isPresent();
    String port = address.substring(address.lastIndexOf(':') + 1);
    out.print(
        READY.formatted(
            address,
            hasLogin ? "  Log in with    the API key demo-key-ops\n" : "",
            DevelopmentCheck.portVariable(port)));
  }

  boolean hasFailed() {
    return portFailure != null || startLog.hasFailed();
  }

  /** A wrong setting explains a failed application better than the server's exception does. */
  String failureReason() {
    List<String> wrongSettings = SettingRules.errors(settings);
    String reason =
        wrongSettings.isEmpty() ? startLog.failureReason() : String.join("; ", wrongSettings);
    return (portFailure != null ? portFailure : reason) + " (more in " + logFile + ")";
  }
}
