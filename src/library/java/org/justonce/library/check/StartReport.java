package org.justonce.library.check;

import java.util.List;
import org.justonce.container.SetupException;
import org.justonce.library.LibraryFeature;

/**
 * The result of the start check: everything that the application lacks to use the library.
 *
 * @param missingEntities the class names of the JPA entities that the persistence unit lacks
 * @param usersOfMessages the classes and settings that require the inbox and outbox tables
 * @param applicationsWithoutProviders the class names of the Jakarta REST applications that do not
 *     register the library's providers
 */
record StartReport(
    List<TableCheck.Defect> defects,
    List<String> missingEntities,
    List<String> usersOfMessages,
    List<String> applicationsWithoutProviders) {

  /** The message for a missing persistence unit, without which nothing else can be checked. */
  static final String NO_UNIT =
      "Justonce cannot start. It has no persistence unit. Add META-INF/persistence.xml with one"
          + " JTA unit, and check that the server has its data source. If you have several units,"
          + " name one in web.xml by the persistence-context-ref justonce/EntityManager, or in an"
          + " EAR by the setting justonce.db.unit.";

  private static final String MAPPING_FILE_XML =
      "<mapping-file>META-INF/justonce/messages.xml</mapping-file>";

  /** Throws a {@link SetupException} that lists anything missing, followed by the SQL to add it. */
  void requireNothingMissing() {
    if (!defects.isEmpty()
        || !missingEntities.isEmpty()
        || !applicationsWithoutProviders.isEmpty()) {
      throw new SetupException(text());
    }
  }

  private String text() {
    StringBuilder text = new StringBuilder("Justonce cannot start.\n");
    defects.forEach(defect -> text.append("- ").append(defect.description()).append('\n'));
    for (String application : applicationsWithoutProviders) {
      text.append(
          "- %s loads no services (%s). Add %s to its getClasses().\n"
              .formatted(application, ListedClasses.LOAD_SERVICES, LibraryFeature.class.getName()));
    }
    if (!missingEntities.isEmpty()) {
      text.append("- The persistence unit lacks the entities ")
          .append(String.join(", ", missingEntities))
          .append(". Add this line to it, after the data source: " + MAPPING_FILE_XML + "\n");
    }
    if (!usersOfMessages.isEmpty()) {
      text.append("The message layer is used by ")
          .append(String.join(", ", usersOfMessages))
          .append(".\n");
    }
    // The check depends on PeriodicWork, whose name hosts may use, so it then runs after that bean
    // too.
    if (defects.stream()
        .flatMap(defect -> defect.remedy().stream())
        .anyMatch(sql -> sql.startsWith("CREATE TABLE"))) {
      text.append(
          "If a bean of yours creates these tables at the start, let the bean PeriodicWork depend on it in ejb-jar.xml.\n");
    }
    if (defects.stream().anyMatch(defect -> !defect.remedy().isEmpty())) {
      text.append("Run this in the database of the persistence unit:\n");
      defects.forEach(defect -> defect.remedy().forEach(sql -> text.append(sql).append(";\n")));
    }
    return text.toString();
  }
}
