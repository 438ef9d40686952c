package org.justonce.it.rig;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.fixture.Folders;
import org.postgresql.Driver;
import org.slf4j.LoggerFactory;
import org.slf4j.jul.JULServiceProvider;

/**
 * The folders and start command of a Payara Micro for a host of the library. After starting, it
 * runs the application's {@code commands.asadmin}, in which {@code %name%} stands for a setting,
 * {@code %servers%} for the resource adapter's folder, and {@code %war%} for the application.
 */
public final class PayaraMicroHome implements ServerHome {

  private final Path root;
  private final List<String> command = new ArrayList<>();

  public PayaraMicroHome(ServerSetup setup) throws IOException {
    root = ServerFolder.ofTests().resolve(setup.name());
    Folders.delete(root);
    Files.createDirectories(root);
    String commands =
        Files.readString(
                setup.application().configuration().stream()
                    .filter(file -> file.endsWith("commands.asadmin"))
                    .findFirst()
                    .orElseThrow())
            .replace("%servers%", BuildOutput.serverSetupFolder().toString())
            .replace("%war%", setup.application().war().toString());
    for (Map.Entry<String, String> setting : setup.settings().entrySet()) {
      commands = commands.replace("%" + setting.getKey() + "%", setting.getValue());
    }
    String onLoopback =
        "set configs.config.server-config.network-config.network-listeners.network-listener.http-listener.address=127.0.0.1";
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(setup.jvmOptions());
    command.addAll(
        List.of(
            "-Duser.timezone=UTC",
            "-jar",
            BuildOutput.payaraMicroJar().toString(),
            "--nohazelcast",
            "--disablephonehome",
            "--port",
            String.valueOf(setup.httpPort()),
            "--rootdir",
            root.resolve("domain").toString(),
            "--addlibs",
            libraries(),
            "--prebootcommandfile",
            Files.writeString(root.resolve("before.asadmin"), onLoopback).toString(),
            "--postbootcommandfile",
            Files.writeString(root.resolve("after.asadmin"), commands).toString()));
  }

  /** Includes SLF4J, because Payara clears its fields if only the JMS adapter loads it. */
  private static String libraries() {
    return Stream.of(Driver.class, LoggerFactory.class, JULServiceProvider.class)
        .map(type -> TicketsArchive.jarOf(type).toString())
        .collect(Collectors.joining(File.pathSeparator));
  }

  @Override
  public List<String> command() {
    return command;
  }

  @Override
  public Map<String, String> environment() {
    return Map.of();
  }

  @Override
  public Path consoleLog() {
    return root.resolve("console.log");
  }

  @Override
  public Path serverLog() {
    return consoleLog();
  }

  @Override
  public String startFailureText() {
    return "Exception while loading the app";
  }

  @Override
  public List<String> warningsAndErrors() throws IOException {
    return Files.readString(serverLog())
        .lines()
        .filter(line -> line.contains("WARNING") || line.contains("SEVERE"))
        .toList();
  }
}
