package org.justonce.broker;

import static org.justonce.text.SharedJson.JSON;

import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.justonce.messaging.jms.Destinations;

/**
 * Serves the AsyncAPI document as one file, with the schemas that it shares with the OpenAPI
 * document, and the destination names of this installation.
 */
@WebServlet("/asyncapi")
public class AsyncApiPage extends HttpServlet {
  private static final long serialVersionUID = 1L;
  private static final Pattern DESTINATION = Pattern.compile("\"\\$\\{([a-z-]+)}\"");
  private static final String SHARED_SCHEMAS = "    # Shared with asyncapi.yaml";

  @Override
  protected void doGet(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    String openApi = read("openapi.yaml");
    // Both files end with components.schemas, so the end of one continues the other.
    String bundle =
        read("asyncapi.yaml").replace("openapi.yaml#", "#")
            + openApi.substring(openApi.indexOf('\n', openApi.indexOf(SHARED_SCHEMAS)) + 1);
    String document =
        DESTINATION
            .matcher(bundle)
            .replaceAll(found -> Matcher.quoteReplacement(quotedName(found.group(1))));
    response.setContentType("text/plain;charset=UTF-8");
    response.getWriter().write(document);
  }

  private static String read(String name) throws IOException {
    try (InputStream file = AsyncApiPage.class.getResourceAsStream("/META-INF/" + name)) {
      return new String(file.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static String quotedName(String destination) {
    Destinations names = Destinations.configured();
    Optional<String> name =
        destination.equals("topic") ? names.topic() : Optional.of(names.queue(destination).queue());
    return name.map(text -> JSON.createValue(text).toString()).orElse("null");
  }
}
