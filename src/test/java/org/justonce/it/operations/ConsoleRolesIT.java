package org.justonce.it.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.TestBed;
import org.justonce.security.Roles;

/** Tests that each admin UI page and form is open only to its roles in {@link RoleTable}. */
@Tag("landing")
class ConsoleRolesIT {
  private static final Path WEBAPP_FOLDER = Path.of("src/server/webapp");
  private static final Pattern INCLUDE = Pattern.compile("include src=\"/([^\"]+)\"");
  private static final Pattern FORM =
      Pattern.compile(
          "(?s)(?:j:action form|h:form id)=\"(\\w+)\".*?<p:commandButton id=\"([^\"]+)\"");

  @ParameterizedTest
  @ValueSource(strings = {Roles.VIEWER, Roles.SUPPORT, Roles.FINANCE})
  void aRoleMayUseExactlyThePagesAndFormsInTheTable(String role, TestBed bed) throws IOException {
    String apiKey = UUID.randomUUID().toString();
    ApiKeys.add(bed.onPostgres().rows(), apiKey, "acme", role);
    ConsolePages console = ConsolePages.of(bed.onPostgres(), apiKey);
    for (String page : pages()) {
      boolean mayOpen = RoleTable.allowedRoles(page).contains(role);
      assertThat(console.open(page).status()).as(page).isEqualTo(mayOpen ? 200 : 403);
      for (MatchResult form :
          FORM.matcher(sourceWithIncludes("admin/" + page)).results().toList()) {
        // the request names no record, so even a permitted form changes nothing
        Answer response =
            mayOpen
                ? console.submit(
                    page, form.group(1), form.group(2).replaceAll("#\\{\\w+}", "0"), Map.of())
                : console.sending(page, form.group(1), null, Map.of()).send();
        String operation = page + " " + form.group(1);
        assertThat(response.status())
            .as(operation)
            .isEqualTo(RoleTable.allowedRoles(operation).contains(role) ? 200 : 403);
      }
    }
  }

  private static List<String> pages() throws IOException {
    try (Stream<Path> files = Files.list(WEBAPP_FOLDER.resolve("admin"))) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> !name.equals("login.xhtml"))
          .toList();
    }
  }

  private static String sourceWithIncludes(String file) throws IOException {
    StringBuilder text = new StringBuilder(Files.readString(WEBAPP_FOLDER.resolve(file)));
    for (MatchResult included : INCLUDE.matcher(text.toString()).results().toList()) {
      text.append(sourceWithIncludes(included.group(1)));
    }
    return text.toString();
  }
}
