package org.justonce.configuration;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** How the shipped files of each application server connect to PostgreSQL. */
enum ServerDatabase {
  LIBERTY,
  WILDFLY,
  PAYARA;

  private static final String WILDFLY_FILE = "src/other-servers/wildfly/justonce.cli";
  private static final String PAYARA_FILE = "src/other-servers/payara/pools.xml";

  /** The driver's parameters that no setting changes, as the query of a URL. */
  String parameters() throws IOException {
    return switch (this) {
      case LIBERTY ->
          XmlFile.ofServer("db-postgres.xml").attributes().stream()
              .filter(attribute -> attribute.element().getTagName().equals("properties"))
              .filter(attribute -> !attribute.value().contains("$"))
              .map(attribute -> attribute.name() + "=" + attribute.value())
              .collect(Collectors.joining("&"));
      case WILDFLY, PAYARA ->
          find("jdbc:postgresql:[^?]+\\?([^\"]+)")
              .replace("&amp;", "&")
              .replaceAll("&\\w+=\\$[^&]+", "");
    };
  }

  /** The SQL that each new connection runs, with five seconds for each timeout. */
  List<String> sessionSql() throws IOException {
    List<String> statements =
        this == LIBERTY
            ? XmlFile.ofServer("db-postgres.xml").texts("onConnect")
            : List.of(find("(?:new-connection|init)-sql=\"([^\"]+)"));
    return statements.stream().map(sql -> sql.replaceAll("\\$\\{[^}]+}", "5s")).toList();
  }

  private String find(String regex) throws IOException {
    String text = Files.readString(Path.of(this == WILDFLY ? WILDFLY_FILE : PAYARA_FILE));
    return Pattern.compile(regex).matcher(text).results().findFirst().orElseThrow().group(1);
  }
}
