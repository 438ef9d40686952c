package org.justonce.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.justonce.background.PeriodicWork;
import org.justonce.broker.EmbeddedBroker;
import org.justonce.node.schema.SchemaMigration;
import org.justonce.security.Roles;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

class WebDescriptorTest {

  private final XmlFile web = XmlFile.read("src/server/webapp/WEB-INF/web.xml");

  @Test
  void onlyOperatorsHaveTheirApiAndTheConsole() {
    Map<String, List<String>> rolesByPattern = new TreeMap<>();
    for (Element constraint : web.elements("security-constraint")) {
      for (String pattern : texts(constraint, "url-pattern")) {
        rolesByPattern.put(pattern, texts(constraint, "role-name"));
      }
    }
    assertThat(rolesByPattern)
        .isEqualTo(
            Map.of(
                "/api/v1/admin/*",
                Roles.OF_OPERATORS,
                "/admin/*",
                Roles.OF_OPERATORS,
                "/admin/login.xhtml",
                List.of()));
  }

  @Test
  void noMethodEscapesTheConstraint() {
    assertThat(web.elements("http-method")).isEmpty();
    assertThat(web.elements("http-method-omission")).isEmpty();
  }

  /**
   * A login configuration would answer in the application's place, and so would an error page of
   * the server; one for 401 would be appended to the answer of the authentication.
   */
  @Test
  void theApplicationAnswersForItself() {
    assertThat(web.elements("login-config")).isEmpty();
    assertThat(web.texts("error-code")).contains("400", "404", "500").doesNotContain("401");
    assertThat(web.elements("error-page"))
        .allSatisfy(
            page ->
                assertThat(page.getElementsByTagName("location").item(0).getTextContent())
                    .isEqualTo("/error"));
  }

  /**
   * All reads and writes are timed, nothing is done for unknown callers, no filter gets a form
   * before the one that keeps it, and error pages have a log context. An annotated filter comes
   * behind those of the descriptor.
   */
  @Test
  void theFiltersHaveTheirOrder() {
    assertThat(web.elements("filter-mapping"))
        .extracting(mapping -> mapping.getTextContent().strip().replaceAll("\\s+", " "))
        .containsExactly(
            "transfer /*",
            "entry /*",
            "form /api/* /admin/* /jakarta.faces.resource/*",
            "context /* REQUEST ERROR",
            "flood /api/*");
    assertThat(web.elements("absolute-ordering")).isEmpty();
  }

  /**
   * A migration must not meet the locks of work that the application does by itself, and that work
   * must not meet a broker that has ended.
   */
  @Test
  void periodicWorkBeginsAfterTheSchemaAndTheEmbeddedBroker() {
    XmlFile beans = XmlFile.read("src/server/webapp/WEB-INF/ejb-jar.xml");
    assertThat(beans.elements("session"))
        .singleElement()
        .satisfies(
            bean -> {
              assertThat(texts(bean, "ejb-name"))
                  .containsExactly(
                      PeriodicWork.class.getSimpleName(),
                      SchemaMigration.class.getSimpleName(),
                      EmbeddedBroker.class.getSimpleName());
              assertThat(bean.getElementsByTagName("depends-on").getLength()).isEqualTo(1);
            });
  }

  @Test
  void thePersistenceUnitCreatesNothingAndSharesNoCache() {
    XmlFile persistence = XmlFile.read("src/server/resources/META-INF/persistence.xml");
    assertThat(persistence.texts("shared-cache-mode")).containsExactly("NONE");
    assertThat(persistence.elements("persistence-unit"))
        .singleElement()
        .satisfies(unit -> assertThat(unit.getAttribute("transaction-type")).isEqualTo("JTA"));
    assertThat(persistence.elements("property"))
        .filteredOn(property -> property.getAttribute("name").contains("schema-generation"))
        .extracting(property -> property.getAttribute("value"))
        .containsOnly("none");
  }

  @Test
  void thePersistenceUnitListsEachPersistentClass() {
    assertThat(XmlFile.read("src/server/resources/META-INF/persistence.xml").texts("class"))
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(Annotated.persistentClasses());
  }

  private static List<String> texts(Element parent, String tag) {
    NodeList found = parent.getElementsByTagName(tag);
    return IntStream.range(0, found.getLength())
        .mapToObj(i -> found.item(i).getTextContent().strip())
        .toList();
  }
}
