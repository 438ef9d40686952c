package org.justonce.it.orders;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.JsonObject;
import java.nio.charset.Charset;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;

/** Tests the import and export of price lists and stock lists. */
@Tag("proof")
class ProductFilesIT {

  private static final String IMPORT = "/api/v1/products/import";

  private final String id = UUID.randomUUID().toString();
  private final Site app;
  private final Api operator;

  ProductFilesIT(TestBed bed) {
    this.app = bed.onPostgres();
    this.operator = app.as(Api.OPERATOR);
  }

  private Call uploadRequest(String parameters, byte[] file) {
    return operator
        .call("POST", IMPORT + "?" + parameters, file)
        .header("Content-Type", "text/csv");
  }

  private JsonObject importAndWait(String parameters, String file) {
    Answer response = uploadRequest(parameters, file.getBytes(UTF_8)).send();
    assertThat(response.status()).as(response.text()).isEqualTo(202);
    return awaitImport(response.header("Location").orElseThrow());
  }

  private JsonObject awaitImport(String path) {
    return await("the end of the import")
        .until(
            () -> operator.get(path).send().json(),
            json -> !List.of("READING", "APPLYING").contains(json.getString("state")));
  }

  private JsonObject product(String name) {
    return app.acme().get("/api/v1/products/" + name + "-" + id).send().json();
  }

  @Test
  void aPriceListIsPreviewedAndThenImportedOnce() {
    String file =
        """
        Preisliste;;;
        ;;;
        Artikelnummer;Bezeichnung;Preis;Bestand
        a-%1$s;Größe;1.290,50;12
        b-%1$s;Tee;4,90;
        """
            .formatted(id);
    byte[] bytes = file.getBytes(Charset.forName("windows-1252"));
    JsonObject rejected =
        awaitImport(uploadRequest("currency=eur", bytes).send().header("Location").orElseThrow());
    assertThat(rejected.getString("state")).isEqualTo("REFUSED");
    assertThat(rejected.toString()).contains("Line 4 cannot be read as UTF-8");

    Answer response = uploadRequest("dryRun=true&currency=eur&encoding=windows-1252", bytes).send();
    String importPath = response.header("Location").orElseThrow();
    JsonObject preview = awaitImport(importPath);
    assertThat(preview.getString("state")).as(preview.toString()).isEqualTo("PREVIEWED");
    assertThat(preview.getInt("made")).isEqualTo(2);
    assertThat(app.acme().get("/api/v1/products/a-" + id).send().status()).isEqualTo(404);

    assertThat(operator.post(importPath + "/confirmation").send().status()).isEqualTo(200);
    assertThat(awaitImport(importPath).getString("state")).isEqualTo("DONE");
    assertThat(operator.post(importPath + "/confirmation").send().status()).isEqualTo(200);
    assertThat(product("a").getString("name")).isEqualTo("Größe");
    assertThat(List.of(product("a").getInt("priceMinor"), product("a").getInt("available")))
        .containsExactly(129_050, 12);
    assertThat(app.acme().order("a-" + id, 5).send().status()).isEqualTo(201);
    assertThat(product("a").getInt("available")).isEqualTo(7);
  }

  /** The retry must not restore the units that were ordered since the first import. */
  @Test
  void aFileThatIsSentAgainUnderItsKeyIsImportedOnce() {
    byte[] file = "sku,name,price,currency,stock\na-%s,A,1,EUR,10\n".formatted(id).getBytes(UTF_8);
    Answer first = uploadRequest("", file).key(id).send();
    assertThat(awaitImport(first.header("Location").orElseThrow()).getString("state"))
        .isEqualTo("DONE");
    app.acme().order("a-" + id, 3).send();
    Answer replay = uploadRequest("", file).key(id).send();
    assertThat(replay.isReplay()).isTrue();
    assertThat(replay.body()).isEqualTo(first.body());
    assertThat(uploadRequest("", "sku\nx\n".getBytes(UTF_8)).key(id).send().summary())
        .isEqualTo("409 idempotency-key-reused");
    assertThat(product("a").getInt("available")).isEqualTo(7);
    importAndWait("", "sku,stock\na-%s,20\n".formatted(id));
    JsonObject product = product("a");
    assertThat(
            List.of(
                product.getInt("available"), product.getInt("reserved"), product.getInt("sold")))
        .containsExactly(20, 3, 0);
  }

  @Test
  void unitsOrderedBetweenPreviewAndConfirmationStayDeducted() {
    importAndWait("", "sku,name,price,currency,stock\na-%s,A,1,EUR,10\n".formatted(id));
    JsonObject preview = importAndWait("dryRun=true", "sku,stock\na-%s,20\n".formatted(id));
    app.acme().order("a-" + id, 3).send();
    String importPath = IMPORT + "/" + preview.getString("id");
    operator.post(importPath + "/confirmation").send();
    assertThat(awaitImport(importPath).getString("state")).isEqualTo("DONE");
    assertThat(product("a").getInt("available")).isEqualTo(17);
  }

  @Test
  void nothingIsChangedWhenOneRowIsWrong() {
    importAndWait("", "sku,name,price,currency\na-%s,A,1,EUR\n".formatted(id));
    JsonObject rejected =
        importAndWait(
            "",
            """
            sku,name,price,currency,stock
            a-%1$s,B,2,EUR,1
            b-%1$s,,2,EUR,1
            c-%1$s,C,2,EUR,-1
            d-%1$s,D,2,XYZ,1
            a-%1$s,C,,,
            a-%1$s,C,3,USD,
            """
                .formatted(id));
    assertThat(rejected.getString("state")).isEqualTo("REFUSED");
    assertThat(rejected.getJsonArray("problems").getValuesAs(JsonObject.class))
        .extracting(
            problem ->
                problem.getInt("row")
                    + " "
                    + problem.getString("column")
                    + " "
                    + problem.getString("code"))
        .containsExactly(
            "3 name required",
            "4 stock negative",
            "5 currency other-currency",
            "7 currency other-currency",
            "6 sku double-row");
    assertThat(product("a").getString("name")).isEqualTo("A");
    assertThat(
            operator
                .post(IMPORT + "/" + rejected.getString("id") + "/confirmation")
                .send()
                .summary())
        .isEqualTo("409 import-not-previewed");
  }

  @Test
  void theSuggestedColumnMappingsImportTheFile() {
    String file = "Title,SKU,Price,Price\nCup,a-%1$s,1,9\n,b-%1$s,2,9\n".formatted(id);
    String price = "currency=EUR&priceColumn=Price@C";
    assertThat(importAndWait("currency=EUR", file).toString()).contains("priceColumn=Price@C");
    assertThat(importAndWait(price, file).toString()).contains("handleColumn=Title");
    assertThat(importAndWait(price + "&handleColumn=Title", file).getString("state"))
        .isEqualTo("DONE");
    assertThat(product("b").getString("name")).isEqualTo("Cup");
    assertThat(product("b").getInt("priceMinor")).isEqualTo(200);
  }

  @Test
  void aLargeFileIsAppliedCompletelyInBatches() {
    String rows =
        IntStream.range(0, 1_234)
            .mapToObj(i -> "%s-%d,Name %d,%d.50,EUR,%d".formatted(id, i, i, i, i))
            .collect(Collectors.joining("\n", "sku,name,price,currency,stock\n", "\n"));
    assertThat(importAndWait("", rows).getInt("rowsApplied")).isEqualTo(1_234);
    assertThat(
            app.rows()
                .count(
                    "SELECT COUNT(*) FROM product WHERE sku LIKE ? AND price_minor = available * 100 + 50",
                    id + "-%"))
        .isEqualTo(1_234);
    assertThat(importAndWait("", rows).getInt("unchanged")).isEqualTo(1_234);
  }

  @Test
  void anExportCanBeImportedAndEscapesFormulas() {
    importAndWait("", "sku,name,price,currency\na-%s,'=1+1,1,EUR\n".formatted(id));
    Answer csv =
        operator
            .get("/api/v1/products/export")
            .header("Accept-Language", "de-DE,de;q=0.9,en;q=0.8")
            .send();
    assertThat(csv.header("Content-Disposition")).contains("attachment; filename=\"products.csv\"");
    assertThat(csv.text()).contains("a-%s;'=1+1;1,00;EUR;;no;0;0;0".formatted(id));
    Answer xlsx = operator.get("/api/v1/products/export?format=xlsx").send();
    for (byte[] file : List.of(csv.body(), xlsx.body())) {
      JsonObject preview =
          awaitImport(uploadRequest("dryRun=true", file).send().header("Location").orElseThrow());
      assertThat(preview.getInt("wrong")).as(preview.toString()).isZero();
      assertThat(preview.getInt("made") + preview.getInt("changed"))
          .as(preview.toString())
          .isZero();
    }
    assertThat(operator.get("/api/v1/products/export?format=ods").send().summary())
        .isEqualTo("400 invalid-parameter");
  }

  @Test
  void unsupportedFilesAndInvalidRequestsAreRejected() {
    assertThat(
            importAndWait("", "%PDF-1.7 …")
                .getJsonArray("problems")
                .getJsonObject(0)
                .getString("detail"))
        .contains("Only CSV and .xlsx files are read");
    assertThat(uploadRequest("encoding=klingon", "sku".getBytes(UTF_8)).send().summary())
        .isEqualTo("400 invalid-parameter");
    assertThat(uploadRequest("dryrun=true", "sku".getBytes(UTF_8)).send().summary())
        .isEqualTo("400 invalid-parameter");
    assertThat(uploadRequest("currency=EURO", "sku".getBytes(UTF_8)).send().summary())
        .isEqualTo("400 invalid-parameter");
    assertThat(
            operator
                .call("POST", IMPORT, "sku".getBytes(UTF_8))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .send()
                .summary())
        .isEqualTo("415 unsupported-media-type");
    assertThat(operator.get(IMPORT + "/nobody").send().summary()).isEqualTo("404 import-not-found");
    assertThat(app.acme().post(IMPORT, "sku").send().summary()).isEqualTo("403 forbidden");
  }

  private JsonObject confirmAndWait(JsonObject preview) {
    String importPath = IMPORT + "/" + preview.getString("id");
    assertThat(operator.post(importPath + "/confirmation").send().status()).isEqualTo(200);
    return awaitImport(importPath);
  }

  private void putProduct(String json) {
    operator
        .call("PUT", "/api/v1/products/a-" + id, json.getBytes(UTF_8))
        .header("Content-Type", "application/json")
        .send()
        .assertStatus(200);
  }

  @Test
  void anImportNeverMakesStockNegativeAndRecordsEachMovement() {
    importAndWait("", "sku,name,price,currency,stock\na-%s,A,1,EUR,10\n".formatted(id));
    JsonObject preview = importAndWait("dryRun=true", "sku,stock\na-%s,2\n".formatted(id));
    app.acme().order("a-" + id, 5).send();
    assertThat(confirmAndWait(preview).getString("state")).isEqualTo("DONE");
    assertThat(product("a").getInt("available")).isZero();
    assertThat(
            app.rows()
                .run("SELECT quantity FROM stock_movement WHERE sku = ? ORDER BY id", "a-" + id))
        .containsExactly("10", "-5");
  }

  @Test
  void aConfirmedPriceOverwritesAChangeMadeAfterThePreview() {
    importAndWait("", "sku,name,price,currency\na-%s,A,1,EUR\n".formatted(id));
    JsonObject preview = importAndWait("dryRun=true", "sku,price\na-%s,1\n".formatted(id));
    putProduct("{\"name\":\"A\",\"currency\":\"EUR\",\"priceMinor\":200}");
    assertThat(confirmAndWait(preview).getString("state")).isEqualTo("DONE");
    assertThat(product("a").getInt("priceMinor")).isEqualTo(100);
  }

  @Test
  void aPriceIsNotAppliedIfTheCurrencyChangedAfterThePreview() {
    importAndWait("", "sku,name,price,currency\na-%s,A,1,EUR\n".formatted(id));
    JsonObject preview = importAndWait("dryRun=true", "sku,price\na-%s,2\n".formatted(id));
    putProduct("{\"name\":\"A\",\"currency\":\"JPY\",\"priceMinor\":150}");
    assertThat(confirmAndWait(preview).getString("state")).isEqualTo("DONE");
    assertThat(product("a").getInt("priceMinor")).isEqualTo(150);
  }

  @Test
  void aFileWithdrawsProductsAndSellsThemAgain() {
    importAndWait("", "sku,name,price,currency,stock\na-%s,A,1,EUR,10\n".formatted(id));
    importAndWait("", "sku,withdrawn\na-%s,yes\n".formatted(id));
    importAndWait("", "sku,price\na-%s,2\n".formatted(id));
    assertThat(app.acme().order("a-" + id, 1).send().summary()).isEqualTo("422 unknown-sku");
    importAndWait("", "sku,withdrawn\na-%s,no\n".formatted(id));
    assertThat(app.acme().order("a-" + id, 1).send().status()).isEqualTo(201);
  }

  /** The stock figures of an old preview are out of date. */
  @Test
  void anExpiredPreviewCannotBeConfirmed() {
    importAndWait("", "sku,name,price,currency,stock\na-%s,A,1,EUR,10\n".formatted(id));
    String preview =
        importAndWait("dryRun=true", "sku,stock\na-%s,20\n".formatted(id)).getString("id");
    app.rows()
        .run(
            "UPDATE product_import SET started_at = started_at - INTERVAL '61 minutes' WHERE id = ?",
            preview);
    assertThat(operator.post(IMPORT + "/" + preview + "/confirmation").send().summary())
        .isEqualTo("409 import-not-previewed");
    assertThat(product("a").getInt("available")).isEqualTo(10);
  }

  @Test
  void anImportWhoseLeaseExpiresWhileReadingIsMarkedLost() {
    String preview =
        importAndWait("dryRun=true", "sku,name,price,currency\na-%s,A,1,EUR\n".formatted(id))
            .getString("id");
    app.rows()
        .run(
            "UPDATE product_import SET state = 'READING', alive_until = started_at - INTERVAL '1 minute' WHERE id = ?",
            preview);
    assertThat(awaitImport(IMPORT + "/" + preview).getString("state")).isEqualTo("LOST");
  }
}
