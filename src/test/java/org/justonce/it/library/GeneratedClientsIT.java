package org.justonce.it.library;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.annotation.Nonnull;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.compat.Promises;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.BuildOutput;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/**
 * Runs the manual's Java and TypeScript examples with clients made by openapi-generator, from the
 * document of this build and from that of the last release.
 */
@Tag("proof")
@Tag("not-per-server")
class GeneratedClientsIT {

  private static final Path EXAMPLES = Path.of("src/docs/examples").toAbsolutePath();

  private static final String THIS_BUILD = "this build";
  private static final String LAST_RELEASE = "the last release";

  private static final String PUT_AND_READ =
      """
      import org.openapitools.client.ApiClient;
      import org.openapitools.client.api.ProductsApi;
      import org.openapitools.client.model.PutProduct;

      public class PutAndRead {
        public static void main(String[] args) throws Exception {
          ApiClient client = new ApiClient();
          client.updateBaseUri(args[0]);
          client.setRequestInterceptor(request -> request.header("Authorization", "Bearer " + args[1]));
          ProductsApi products = new ProductsApi(client);
          products.putProduct(args[2], new PutProduct().name("Tea").currency("EUR").priceMinor(1L), null, null);
          System.out.println(products.readProduct(args[2]).getSku());
        }
      }
      """;

  private final Site app;

  @TempDir private Path folder;

  GeneratedClientsIT(TestBed bed) {
    this.app = bed.onPostgres();
  }

  @ParameterizedTest
  @ValueSource(strings = {THIS_BUILD, LAST_RELEASE})
  void aClientInJavaPlacesAnOrderOnceAndHandlesSpecialCharactersInASku(String release)
      throws Exception {
    generateClient(
        release,
        "java",
        "--library",
        "native",
        "--additional-properties=openApiNullable=false,useJakartaEe=true");
    String libraries =
        BuildOutput.openApiGenerator()
            + File.pathSeparator
            + Path.of(Nonnull.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    compile(libraries);
    String classPath = folder.resolve("classes") + File.pathSeparator + libraries;
    assertPlacesAnOrderOnce(
        java(), "-cp", classPath, EXAMPLES.resolve("PlaceAnOrder.java").toString());

    String sku = UUID.randomUUID() + "/../a\\b %2F;+#?";
    Path program = Files.writeString(folder.resolve("PutAndRead.java"), PUT_AND_READ);
    String url = app.server().uri("").toString();
    assertThat(run(java(), "-cp", classPath, program.toString(), url, Api.OPERATOR, sku))
        .isEqualTo(sku);
  }

  @ParameterizedTest
  @ValueSource(strings = {THIS_BUILD, LAST_RELEASE})
  @EnabledIf("hasNode")
  void aClientInTypeScriptPlacesAnOrderOnce(String release) throws Exception {
    generateClient(release, "typescript-fetch");
    Path example = Files.copy(EXAMPLES.resolve("place-an-order.ts"), folder.resolve("example.ts"));
    run(
        "node",
        BuildOutput.typeScript().resolve("bin/tsc").toString(),
        "--strict",
        "--target",
        "es2022",
        "--module",
        "commonjs",
        example.toString());
    assertPlacesAnOrderOnce("node", folder.resolve("example.js").toString());
  }

  static boolean hasNode() {
    return Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
        .anyMatch(directory -> Files.isExecutable(Path.of(directory, "node")));
  }

  private void generateClient(String release, String language, String... options) throws Exception {
    Path document = folder.resolve("openapi.json");
    if (release.equals(THIS_BUILD)) {
      Files.write(document, app.as(null).get("/openapi?format=JSON").send().body());
    } else {
      Files.copy(Promises.releasedFile("openapi.json"), document);
    }
    List<String> command =
        new ArrayList<>(
            List.of(
                java(),
                "-XX:TieredStopAtLevel=1",
                "-jar",
                BuildOutput.openApiGenerator().toString(),
                "generate",
                "--input-spec",
                document.toString(),
                "--output",
                folder.resolve("client").toString(),
                "--global-property=apis,models,supportingFiles,apiDocs=false,modelDocs=false,"
                    + "apiTests=false,modelTests=false",
                "--generator-name",
                language));
    command.addAll(List.of(options));
    run(command.toArray(String[]::new));
  }

  private static String java() {
    return Path.of(System.getProperty("java.home"), "bin", "java").toString();
  }

  private void compile(String libraries) throws IOException {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "-proc:none", "-d", folder.resolve("classes").toString(), "-classpath", libraries));
    try (Stream<Path> files = Files.walk(folder.resolve("client/src/main/java"))) {
      files.map(Path::toString).filter(file -> file.endsWith(".java")).forEach(arguments::add);
    }
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, arguments.toArray(String[]::new)))
        .as("javac's exit status for the generated client")
        .isZero();
  }

  private void assertPlacesAnOrderOnce(String... program) throws Exception {
    List<String> command = new ArrayList<>(List.of(program));
    command.addAll(List.of(app.server().uri("").toString(), Api.ACME, TestArchive.sku(0)));
    String[] ids = run(command.toArray(String[]::new)).split(" ");
    assertThat(ids).hasSize(2);
    assertThat(ids[1]).isEqualTo(ids[0]);
    assertThat(app.acme().get(Api.ORDERS + "/" + ids[0]).send().status()).isEqualTo(200);
  }

  /** Runs a command that must succeed, and returns its output. */
  private String run(String... command) throws Exception {
    Process process =
        new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output.strip();
  }
}
