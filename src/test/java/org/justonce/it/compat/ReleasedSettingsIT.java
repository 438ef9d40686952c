package org.justonce.it.compat;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.RecordedResults;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.StripeServer;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/**
 * Tests that the settings documented by each earlier release still have the same effects. One
 * server runs with the settings of all releases. To record the effects on a release's own build:
 *
 * <pre>
 * ./mvnw verify -Dit.test=ReleasedSettingsIT -Drelease=schema-55 -Drelease.build=ITS_TARGET_FOLDER
 * </pre>
 */
@Tag("landing")
@OwnServers
@ExtendWith(TestBedExtension.class)
@OnLibertyOnly("settings of the embedded broker")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReleasedSettingsIT {

  private final Map<String, StripeServer> stripeByRelease = new HashMap<>();
  private final Map<String, Set<String>> settingNamesByRelease = new HashMap<>();
  private final boolean isRecording = RecordedResults.releaseToRecord().isPresent();
  private final Site app;

  ReleasedSettingsIT(TestBed bed) throws IOException {
    PostgresDatabase database = bed.postgres().create("released_settings");
    Path war =
        RecordedResults.releasedBuild()
            .map(build -> build.resolve("justonce.war"))
            .orElseGet(TestArchive::product);
    ServerSetup setup = ServerSetup.postgres("released-settings", war, database);
    UpgradeStubs stubs = new UpgradeStubs(bed);
    for (String release : releases()) {
      StripeServer stripe = bed.keep(new StripeServer());
      stripeByRelease.put(release, stripe);
      Map<String, String> addresses =
          Map.of(
              "@stripe@",
              stripe.url(),
              "@provider@",
              stubs.provider().url(),
              "@service@",
              stubs.upstream().url("/api/"));
      Properties settings = new Properties();
      settings.load(
          new StringReader(
              Files.readString(
                  Promises.releasedFile(release, "programs/settings.properties").toPath())));
      settingNamesByRelease.put(release, settings.stringPropertyNames());
      for (String name : settings.stringPropertyNames()) {
        String value = settings.getProperty(name);
        setup = setup.with(name, addresses.getOrDefault(value, value));
      }
    }
    app = new Site(bed.start(setup), database.rows());
  }

  static List<String> releases() {
    return RecordedResults.releaseToRecord()
        .map(List::of)
        .orElse(List.of("schema-39", "schema-55", "schema-71"));
  }

  @AfterAll
  void stopServer() {
    app.server().close();
  }

  @ParameterizedTest
  @MethodSource("releases")
  void settingsHaveTheEffectsThatTheyHad(String release) {
    assertMatchesRecording(
        RecordedResults.of(release, "settings"),
        new SettingsProbe(app).run(settingNamesByRelease.get(release)));
  }

  @ParameterizedTest
  @MethodSource("releases")
  void theStripeAccountSettingKeepsItsMeaning(String release) {
    RecordedResults recorded = RecordedResults.of(release, "stripe-account");
    StripeAccountProbe probe = new StripeAccountProbe(app, stripeByRelease.get(release), release);
    String openOn = "justonce.payment.providers.stripe-" + release + ".open-on";
    boolean followsLastPayment =
        !isRecording && !settingNamesByRelease.get(release).contains(openOn);
    if (followsLastPayment) {
      probe.storeAnEarlierPayment(
          recorded.expected().get(StripeAccountProbe.PAYMENT_ACCOUNT_RESULT));
    }
    assertMatchesRecording(recorded, probe.run());
    if (followsLastPayment) {
      assertThat(app.server().log()).contains("set " + openOn);
    }
  }

  private void assertMatchesRecording(RecordedResults recorded, Map<String, String> results) {
    if (isRecording) {
      recorded.record(results);
    }
    assertThat(results).containsExactlyInAnyOrderEntriesOf(recorded.expected());
  }
}
