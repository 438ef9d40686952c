package org.justonce.it.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.Maven;
import org.justonce.it.rig.OwnServers;

/** Runs {@code ./mvnw liberty:dev} in a clean copy of the sources, and adds a class. */
@OwnServers
@Tag("proof")
@Tag("not-per-server")
class DevModeIT {

  private static final String NEW_SERVLET =
      """
      package org.justonce.node;

      @jakarta.servlet.annotation.WebServlet("/changed")
      public class ChangeServlet extends jakarta.servlet.http.HttpServlet {
        @Override
        protected void doGet(
            jakarta.servlet.http.HttpServletRequest request,
            jakarta.servlet.http.HttpServletResponse response)
            throws java.io.IOException {
          response.getWriter().print("changed");
        }
      }
      """;

  @TempDir private Path projectCopy;

  @Test
  void devModeStartsWithoutErrorsAndServesAChange() throws IOException {
    Maven.copyProject(projectCopy, "LICENSE", "liberty", "sql", "src");
    try (DevelopmentRun run = new DevelopmentRun(projectCopy, "liberty:dev")) {
      assertThat(run.awaitOutput("Recompile skipped for justonce since"))
          .contains(DevelopmentRun.READY)
          .doesNotContain("ERROR", "WARNING");
      assertThat(
              projectCopy.resolve("target/liberty/wlp/usr/servers/justonce/apps/justonce.war.xml"))
          .content()
          .as("a change to the library must reload too")
          .contains("target/modules/justonce-layers/classes");

      Files.writeString(
          projectCopy.resolve("src/server/java/org/justonce/node/ChangeServlet.java"), NEW_SERVLET);

      run.awaitOutput("The application justonce updated");
      Call call =
          new Call(
              HttpClient.newHttpClient(),
              run.uri("/changed"),
              "GET",
              HttpRequest.BodyPublishers.noBody());
      assertThat(call.send().text()).isEqualTo("changed");
    }
  }
}
