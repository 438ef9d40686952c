package org.justonce.library;

import java.util.List;
import java.util.Optional;

/**
 * What an application lacks.
 *
 * @param missingEntities class names
 * @param usersOfMessages classes and settings for which it needs the message layer
 */
record StartReport(
    List<TableCheck.Gap> gaps, List<String> missingEntities, List<String> usersOfMessages) {

  private static final String MAPPING =
      "<mapping-file>META-INF/justonce/messages.xml</mapping-file>";

  /** For the developer; empty when nothing is missing. The SQL stands last, ready to be copied. */
  Optional<String> text() {
    if (gaps.isEmpty() && missingEntities.isEmpty()) {
      return Optional.empty();
    }
    StringBuilder text = new StringBuilder("Justonce cannot start.\n");
    gaps.forEach(gap -> text.append("- ").append(gap.what()).append('\n'));
    if (!missingEntities.isEmpty()) {
      text.append("- The persistence unit lacks the entities ")
          .append(String.join(", ", missingEntities))
          .append(". Add this line to it, after the data source: " + MAPPING + "\n");
    }
    if (!usersOfMessages.isEmpty()) {
      text.append("The message layer is used by ")
          .append(String.join(", ", usersOfMessages))
          .append(".\n");
    }
    if (!gaps.isEmpty()) {
      text.append(
          "If your application creates its tables while it starts, let the bean PeriodicWork"
              + " depend on your bean in ejb-jar.xml, or set justonce.db.start.check=false.\n"
              + "Otherwise run this in the database of the persistence unit:\n");
      gaps.forEach(gap -> gap.remedy().forEach(sql -> text.append(sql).append(";\n")));
    }
    return Optional.of(text.toString());
  }
}
