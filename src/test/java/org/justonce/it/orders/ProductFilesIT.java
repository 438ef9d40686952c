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
import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/** Price lists and stock lists that people send as files. */
@ExtendWith(TestBedExtension.class)
@Tag("proof")
class ProductFilesIT {

  private static final String IMPORT = "/api/v1/products/import";

  private final String id = UUID.randomUUID().toString();
  private final Site site;
  private final Api operator;

  ProductFilesIT(TestBed bed) {
    this.site = bed.onPostgres();
    this.operator = site.as(Api.OPERATOR);
  }

  private Call sending(String parameters, byte[] file) {
    return operator
        .call("POST", IMPORT + "?" + parameters, file)
        .header("Content-Type", "text/csv");
  }

  private JsonObject sent(String parameters, String file) {
    Answer begun = sending(parameters, file.getBytes(UTF_8)).send();
    assertThat(begun.status()).as(begun.text()).isEqualTo(202);
    return ended(begun.header("Location").orElseThrow());
  }

  private JsonObject ended(String path) {
    return await("the end of the import")
        .until(
            () -> operator.get(path).send().json(),
            json -> !List.of("READING", "APPLYING").contains(json.getString("state")));
  }

  private JsonObject product(String name) {
    return site.acme().get("/api/v1/products/" + name + "-" + id).send().json();
  }

  @Test
  void aPriceListIsSeenAndThenImportedOnce() {
    String file =
        """
        Preisliste;;;
        ;;;
        Artikelnummer;Bezeichnung;Preis;Bestand
        a-%1$s;Größe;1.290,50;12
        b-%1$s;Tee;4,90;
        """
            .formatted(id);
    Answer begun =
        sending("dryRun=true&currency=eur", file.getBytes(Charset.forName("windows-1252"))).send();
    String place = begun.header("Location").orElseThrow();
    JsonObject seen = ended(place);
    assertThat(seen.getString("state")).as(seen.toString()).isEqualTo("PREVIEWED");
    assertThat(seen.getInt("made")).isEqualTo(2);
    assertThat(site.acme().get("/api/v1/products/a-" + id).send().status()).isEqualTo(404);

    assertThat(operator.post(place + "/confirmation").send().status()).isEqualTo(200);
    assertThat(ended(place).getString("state")).isEqualTo("DONE");
    assertThat(operator.post(place + "/confirmation").send().status()).isEqualTo(200);
    assertThat(product("a").getString("name")).isEqualTo("Größe");
    assertThat(List.of(product("a").getInt("priceMinor"), product("a").getInt("available")))
        .containsExactly(129_050, 12);
    assertThat(site.acme().order("a-" + id, 5).send().status()).isEqualTo(201);
    assertThat(product("a").getInt("available")).isEqualTo(7);
  }

  /** The pieces that were sold since are not back, and the sum still adds up. */
  @Test
  void aFileThatIsSentAgainUnderItsKeyIsImportedOnce() {
    byte[] file = "sku,name,price,currency,stock\na-%s,A,1,EUR,10\n".formatted(id).getBytes(UTF_8);
    Answer first = sending("", file).key(id).send();
    assertThat(ended(first.header("Location").orElseThrow()).getString("state")).isEqualTo("DONE");
    site.acme().order("a-" + id, 3).send();
    Answer again = sending("", file).key(id).send();
    assertThat(again.isReplay()).isTrue();
    assertThat(again.body()).isEqualTo(first.body());
    assertThat(sending("", "sku\nx\n".getBytes(UTF_8)).key(id).send().summary())
        .isEqualTo("409 idempotency-key-reused");
    assertThat(product("a").getInt("available")).isEqualTo(7);
    sent("", "sku,stock\na-%s,20\n".formatted(id));
    JsonObject product = product("a");
    assertThat(
            List.of(
                product.getInt("available"), product.getInt("reserved"), product.getInt("sold")))
        .containsExactly(20, 3, 0);
  }

  @Test
  void whatIsSoldBetweenTheCountAndTheImportStaysSold() {
    sent("", "sku,name,price,currency,stock\na-%s,A,1,EUR,10\n".formatted(id));
    JsonObject seen = sent("dryRun=true", "sku,stock\na-%s,20\n".formatted(id));
    site.acme().order("a-" + id, 3).send();
    String place = IMPORT + "/" + seen.getString("id");
    operator.post(place + "/confirmation").send();
    assertThat(ended(place).getString("state")).isEqualTo("DONE");
    assertThat(product("a").getInt("available")).isEqualTo(17);
  }

  @Test
  void nothingIsChangedWhenOneRowIsWrong() {
    sent("", "sku,name,price,currency\na-%s,A,1,EUR\n".formatted(id));
    JsonObject refused =
        sent(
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
    assertThat(refused.getString("state")).isEqualTo("REFUSED");
    assertThat(refused.getJsonArray("problems").getValuesAs(JsonObject.class))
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
                .post(IMPORT + "/" + refused.getString("id") + "/confirmation")
                .send()
                .summary())
        .isEqualTo("409 import-not-previewed");
  }

  @Test
  void theAdvisedMappingsImportTheFile() {
    String file = "Title,SKU,Price,Price\nCup,a-%1$s,1,9\n,b-%1$s,2,9\n".formatted(id);
    String price = "currency=EUR&priceColumn=Price@C";
    assertThat(sent("currency=EUR", file).toString()).contains("priceColumn=Price@C");
    assertThat(sent(price, file).toString()).contains("handleColumn=Title");
    assertThat(sent(price + "&handleColumn=Title", file).getString("state")).isEqualTo("DONE");
    assertThat(product("b").getString("name")).isEqualTo("Cup");
    assertThat(product("b").getInt("priceMinor")).isEqualTo(200);
  }

  @Test
  void manyRowsAreAppliedInPartsAndAllOfThem() {
    String rows =
        IntStream.range(0, 1_234)
            .mapToObj(i -> "%s-%d,Name %d,%d.50,EUR,%d".formatted(id, i, i, i, i))
            .collect(Collectors.joining("\n", "sku,name,price,currency,stock\n", "\n"));
    assertThat(sent("", rows).getInt("rowsApplied")).isEqualTo(1_234);
    assertThat(
            site.rows()
                .count(
                    "SELECT COUNT(*) FROM product WHERE sku LIKE ? AND price_minor = available * 100 + 50",
                    id + "-%"))
        .isEqualTo(1_234);
    assertThat(sent("", rows).getInt("unchanged")).isEqualTo(1_234);
  }

  @Test
  void whatIsExportedCanBeImportedAndFormulasStayTexts() {
    sent("", "sku,name,price,currency\na-%s,'=1+1,1,EUR\n".formatted(id));
    Answer csv =
        operator
            .get("/api/v1/products/export")
            .header("Accept-Language", "de-DE,de;q=0.9,en;q=0.8")
            .send();
    assertThat(csv.header("Content-Disposition")).contains("attachment; filename=\"products.csv\"");
    assertThat(csv.text()).contains("a-%s;'=1+1;1,00;EUR;;no;0;0;0".formatted(id));
    Answer xlsx = operator.get("/api/v1/products/export?format=xlsx").send();
    for (byte[] file : List.of(csv.body(), xlsx.body())) {
      JsonObject seen = ended(sending("dryRun=true", file).send().header("Location").orElseThrow());
      assertThat(seen.getInt("wrong")).as(seen.toString()).isZero();
      assertThat(seen.getInt("made") + seen.getInt("changed")).as(seen.toString()).isZero();
    }
    assertThat(operator.get("/api/v1/products/export?format=ods").send().summary())
        .isEqualTo("400 invalid-parameter");
  }

  @Test
  void whatIsNoTableIsNamed() {
    assertThat(sent("", "%PDF-1.7 …").getJsonArray("problems").getJsonObject(0).getString("detail"))
        .contains("PDF");
    assertThat(sending("encoding=klingon", "sku".getBytes(UTF_8)).send().summary())
        .isEqualTo("400 invalid-parameter");
    assertThat(sending("dryrun=true", "sku".getBytes(UTF_8)).send().summary())
        .isEqualTo("400 invalid-parameter");
    assertThat(sending("currency=EURO", "sku".getBytes(UTF_8)).send().summary())
        .isEqualTo("400 invalid-parameter");
    assertThat(
            operator
                .call("POST", IMPORT, "sku".getBytes(UTF_8))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .send()
                .summary())
        .isEqualTo("415 unsupported-media-type");
    assertThat(operator.get(IMPORT + "/nobody").send().summary()).isEqualTo("404 import-not-found");
    assertThat(site.acme().post(IMPORT, "sku").send().summary()).isEqualTo("403 forbidden");
  }

  private JsonObject confirmed(JsonObject seen) {
    String place = IMPORT + "/" + seen.getString("id");
    assertThat(operator.post(place + "/confirmation").send().status()).isEqualTo(200);
    return ended(place);
  }

  private void put(String json) {
    Answer changed =
        operator
            .call("PUT", "/api/v1/products/a-" + id, json.getBytes(UTF_8))
            .header("Content-Type", "application/json")
            .send();
    assertThat(changed.status()).as(changed.text()).isEqualTo(200);
  }

  @Test
  void noMoreIsTakenAwayThanIsThereAndEachMovementIsNoted() {
    sent("", "sku,name,price,currency,stock\na-%s,A,1,EUR,10\n".formatted(id));
    JsonObject seen = sent("dryRun=true", "sku,stock\na-%s,2\n".formatted(id));
    site.acme().order("a-" + id, 5).send();
    assertThat(confirmed(seen).getString("state")).isEqualTo("DONE");
    assertThat(product("a").getInt("available")).isZero();
    assertThat(
            site.rows()
                .run("SELECT quantity FROM stock_movement WHERE sku = ? ORDER BY id", "a-" + id))
        .containsExactly("10", "-5");
  }

  @Test
  void aConfirmedPriceCountsThoughItWasChangedSince() {
    sent("", "sku,name,price,currency\na-%s,A,1,EUR\n".formatted(id));
    JsonObject seen = sent("dryRun=true", "sku,price\na-%s,1\n".formatted(id));
    put("{\"name\":\"A\",\"currency\":\"EUR\",\"priceMinor\":200}");
    assertThat(confirmed(seen).getString("state")).isEqualTo("DONE");
    assertThat(product("a").getInt("priceMinor")).isEqualTo(100);
  }

  @Test
  void aPriceIsNotTakenForOneInAnotherCurrency() {
    sent("", "sku,name,price,currency\na-%s,A,1,EUR\n".formatted(id));
    JsonObject seen = sent("dryRun=true", "sku,price\na-%s,2\n".formatted(id));
    put("{\"name\":\"A\",\"currency\":\"JPY\",\"priceMinor\":150}");
    assertThat(confirmed(seen).getString("state")).isEqualTo("DONE");
    assertThat(product("a").getInt("priceMinor")).isEqualTo(150);
  }

  @Test
  void aFileWithdrawsProductsAndSellsThemAgain() {
    sent("", "sku,name,price,currency,stock\na-%s,A,1,EUR,10\n".formatted(id));
    sent("", "sku,withdrawn\na-%s,yes\n".formatted(id));
    sent("", "sku,price\na-%s,2\n".formatted(id));
    assertThat(site.acme().order("a-" + id, 1).send().summary()).isEqualTo("422 unknown-sku");
    sent("", "sku,withdrawn\na-%s,no\n".formatted(id));
    assertThat(site.acme().order("a-" + id, 1).send().status()).isEqualTo(201);
  }

  /** The stock that was counted then is no longer true. */
  @Test
  void whatWasSeenLongAgoIsNotConfirmed() {
    sent("", "sku,name,price,currency,stock\na-%s,A,1,EUR,10\n".formatted(id));
    String seen = sent("dryRun=true", "sku,stock\na-%s,20\n".formatted(id)).getString("id");
    site.rows()
        .run(
            "UPDATE product_import SET started_at = started_at - INTERVAL '61 minutes' WHERE id = ?",
            seen);
    assertThat(operator.post(IMPORT + "/" + seen + "/confirmation").send().summary())
        .isEqualTo("409 import-not-previewed");
    assertThat(product("a").getInt("available")).isEqualTo(10);
  }

  @Test
  void anImportWhoseReaderIsGoneIsLost() {
    String seen =
        sent("dryRun=true", "sku,name,price,currency\na-%s,A,1,EUR\n".formatted(id))
            .getString("id");
    site.rows()
        .run(
            "UPDATE product_import SET state = 'READING', alive_until = started_at - INTERVAL '1 minute' WHERE id = ?",
            seen);
    assertThat(ended(IMPORT + "/" + seen).getString("state")).isEqualTo("LOST");
  }
}
