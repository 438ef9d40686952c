package org.justonce.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.justonce.application.schema.SchemaMigration;
import org.justonce.broker.EmbeddedBroker;
import org.justonce.platform.PeriodicWork;
import org.justonce.security.Roles;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

class WebDescriptorTest {

  private final XmlFile web = XmlFile.read("src/main/webapp/WEB-INF/web.xml");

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

  @Test
  void noFilterGetsAPathThatCanBeReadInTwoWays() {
    Element mapping = web.elements("filter-mapping").get(0);
    assertThat(texts(mapping, "filter-name")).containsExactly("path");
    assertThat(texts(mapping, "url-pattern")).containsExactly("/*");
  }

  @Test
  void nothingIsDoneForCallersOfTheApiThatNobodyKnows() {
    Element mapping = web.elements("filter-mapping").get(1);
    assertThat(texts(mapping, "filter-name")).containsExactly("login");
    assertThat(texts(mapping, "url-pattern")).containsExactly("/api/*");
  }

  @Test
  void noFilterGetsAFormBeforeTheOneThatKeepsIt() {
    Element mapping = web.elements("filter-mapping").get(2);
    assertThat(texts(mapping, "filter-name")).containsExactly("form");
    assertThat(texts(mapping, "url-pattern")).containsExactly("/api/*");
    assertThat(web.elements("absolute-ordering")).isEmpty();
  }

  /** An annotated filter comes behind those of the descriptor. */
  @Test
  void theContextIsThereForWhateverTheOthersLogAndForErrorPages() {
    Element mapping = web.elements("filter-mapping").get(3);
    assertThat(texts(mapping, "filter-name")).containsExactly("context");
    assertThat(texts(mapping, "url-pattern")).containsExactly("/*");
    assertThat(texts(mapping, "dispatcher")).containsExactly("REQUEST", "ERROR");
  }

  @Test
  void noFilterIsLedByAHostThatIsNone() {
    Element mapping = web.elements("filter-mapping").get(4);
    assertThat(texts(mapping, "filter-name")).containsExactly("host");
    assertThat(texts(mapping, "url-pattern")).containsExactly("/*");
  }

  @Test
  void noFilterReadsABodyWhoseLengthIsInDoubt() {
    Element mapping = web.elements("filter-mapping").get(5);
    assertThat(texts(mapping, "filter-name")).containsExactly("length");
    assertThat(texts(mapping, "url-pattern")).containsExactly("/*");
  }

  /**
   * A migration must not meet the locks of work that the application does by itself, and that work
   * must not meet a broker that has ended.
   */
  @Test
  void periodicWorkBeginsAfterTheSchemaAndTheEmbeddedBroker() {
    XmlFile beans = XmlFile.read("src/main/webapp/WEB-INF/ejb-jar.xml");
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
    XmlFile persistence = XmlFile.read("src/main/resources/META-INF/persistence.xml");
    assertThat(persistence.texts("shared-cache-mode")).containsExactly("NONE");
    assertThat(persistence.elements("persistence-unit"))
        .singleElement()
        .satisfies(unit -> assertThat(unit.getAttribute("transaction-type")).isEqualTo("JTA"));
    assertThat(persistence.elements("property"))
        .filteredOn(property -> property.getAttribute("name").contains("schema-generation"))
        .extracting(property -> property.getAttribute("value"))
        .containsOnly("none");
  }

  private static List<String> texts(Element parent, String tag) {
    NodeList found = parent.getElementsByTagName(tag);
    return IntStream.range(0, found.getLength())
        .mapToObj(i -> found.item(i).getTextContent().strip())
        .toList();
  }
}
