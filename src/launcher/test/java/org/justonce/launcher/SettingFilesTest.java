package org.justonce.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests settings whose values are read from files, such as mounted secrets. */
class SettingFilesTest {

  @TempDir private Path folder;

  private String writeFile(String name, String content) throws IOException {
    return Files.writeString(folder.resolve(name), content).toString();
  }

  @Test
  void aSettingIsReadFromItsFileWithoutTheLineEnd() throws IOException {
    Settings settings =
        StartCheckTest.settings(
            "db.password.file",
            writeFile("db", " pä$s \r\n"),
            "payment.providers.stripe.api-key.file",
            writeFile("stripe", "sk_1"));

    assertThat(settings.variables())
        .isEqualTo(
            Map.of(
                "JUSTONCE_DB_PASSWORD",
                " pä$s ",
                "JUSTONCE_PAYMENT_PROVIDERS_STRIPE_API_KEY",
                "sk_1"));
    assertThat(settings.databaseKind()).isEqualTo("postgres");
  }

  @Test
  void aMissingFileAnEmptyFileAndASettingGivenTwiceAreErrors() throws IOException {
    Settings settings =
        StartCheckTest.settings(
            "db.password.file",
            folder.resolve("missing").toString(),
            "secrets.keys.file",
            writeFile("empty", "\n"),
            "broker.password",
            "hunter1",
            "broker.password.file",
            writeFile("broker", "hunter2"));

    assertThat(SettingRules.errors(settings))
        .hasSize(3)
        .allMatch(error -> error.contains("_FILE") && !error.contains("hunter"));
  }
}
