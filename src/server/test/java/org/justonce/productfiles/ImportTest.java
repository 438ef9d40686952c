package org.justonce.productfiles;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.business.TenantScope;
import org.justonce.catalogue.MoveStock;
import org.justonce.catalogue.ProductQueries;
import org.justonce.catalogue.PutProduct;
import org.justonce.catalogue.TestedCatalogue;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.OnEachDatabase.BeforeDatabase;
import org.justonce.fixture.TestDatabase;
import org.justonce.fixture.Transactions;
import org.justonce.order.TestedOrders;
import org.justonce.payment.Arrival;
import org.justonce.spreadsheet.Xlsx;

/**
 * Tests product imports from the file to the catalogue. Each test begins with one product at 20.00
 * EUR with 50 in stock. In the test files, {@code @} stands for its SKU, and " / " ends a row. A
 * leading {@code ~} hides an xlsx row. A handle is the key that groups a product's variants.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@OnEachDatabase
class ImportTest {
  private TestedOrders shop;
  private ProductQueries products;
  private ImportStore store;
  private ProductFileReader reader;
  private Path file;
  private String sku;

  @BeforeDatabase
  void createServices(TestDatabase database, @TempDir Path folder) {
    file = folder.resolve("upload");
    shop = new TestedOrders(database);
    Transactions tx = shop.transactions;
    products = TestedCatalogue.queries(tx, shop.stockLevels);
    StagedRowStore rows = tx.proxyOf(StagedRowStore.class, new StagedRowStore(tx.database));
    store = tx.proxyOf(ImportStore.class, new ImportStore(tx.entityManager, tx.database, rows));
    reader = new ProductFileReader(store, rows, products);
  }

  @BeforeEach
  void createProduct() {
    sku = shop.createProduct(50);
    putProduct(sku);
  }

  private void putProduct(String name) {
    shop.transactions.commit(
        () -> shop.stock.catalogue().put(new PutProduct(name, "Tea", "EUR", 2000, null)));
  }

  private ProductImport upload(byte[] content, String option) throws IOException {
    String id = shop.transactions.commit(() -> store.begin("test", true)).id();
    ImportOptions options =
        ImportOptions.read(
            name ->
                option != null && option.startsWith(name + "=")
                    ? option.substring(name.length() + 1)
                    : null);
    store.endReading(id, reader.read(id, new ProductFile(Files.write(file, content), options)));
    return store.find(id).orElseThrow();
  }

  private ProductImport upload(String csv, String option) throws IOException {
    return upload(csv.replace("@", sku).replace(" / ", "\n").getBytes(UTF_8), option);
  }

  /** Applies the import, and returns the outcome: problem and warning codes, price and stock. */
  private String applyImport(ProductImport preview) {
    shop.transactions.commit(() -> store.tryConfirm(store.find(preview.id()).orElseThrow()));
    new ImportApplier(store, shop.stock.batchWriter()).apply(preview);
    JsonObject product = products.find(sku).orElseThrow().json();
    return Stream.of("problems", "warnings")
            .flatMap(list -> preview.json().getJsonArray(list).stream())
            .map(entry -> entry.asJsonObject().getString("code") + " ")
            .collect(Collectors.joining())
        + product.get("priceMinor")
        + " "
        + product.get("available");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sku,Price (cents) / @,2100 | | 2100 50
          sku,Price (cents) / @,2100 | priceColumn=Price (cents) | unclear-column 2000 50
          sku,price,stock / @,4.90E+00,1.20E+02 | | 490 120
          sku;Price (cents);on hand / @;4,90E+02;7,00E+00 | | 490 7
          sku,price / @,1.23E+03 | | lost-digits 2000 50
          sku,stock / @,1.2E+02 | | lost-digits 2000 50
          sku,name,price,currency / 1.23E+02,Tea,1,EUR | | lost-digits 2000 50
          sku,price / @,21 / Total,2.100E+01 | | total 2000 50
          sku,Price (JPY) / @,2100 | | other-currency 2000 50
          sku,Price $ / @,21 | | other-currency 2000 50
          sku,Amount usd / @,21 | priceColumn=amount USD | other-currency 2000 50
          sku,Preis in € / @,21 | | 2100 50
          sku,Price (per 100) / @,21 | | unclear-column 2000 50
          sku,Preis (EK),Verkaufspreis / @,9,21 | | 2100 50
          sku,Preis (EK),stock / @,9,7 | | unclear-column 2000 50
          sku,Preis (EK),stock / @,9,7 | priceColumn=- | 2000 7
          sku,Preis,Verkaufspreis / @,9,21 | | double-column 2000 50
          sku,Preis,Verkaufspreis / @,9,21 | priceColumn=Verkaufspreis | 2100 50
          sku,Price,price / @,9,21 | priceColumn=Price | double-column 2000 50
          sku,Price,price / @,9,21 | priceColumn=Price@C | 2100 50
          sku,Price,price / @,9,21 | priceColumn=@b | 900 50
          sku,Price,Cost / @,9,21 | priceColumn=Price@C | missing-column 2000 50
          sku,Price / @,9 | priceColumn=@C | missing-column 2000 50
          sku,Price (JPY),Price (JPY) / @,9,21 | priceColumn=@C | other-currency 2000 50
          List,May / Code,Code,price / x,@,21 | skuColumn=Code@B | text-above-header 2100 50
          List,May / sku,sku,price / x,@,21 | skuColumn=@B | text-above-header 2100 50
          sku,price / @,21 | stockColumn=Lager | missing-column 2000 50
          sku,Stock (minimum),Quantity / @,5,70 | | 2000 70
          sku,In stock / @,1 | | unclear-column 2000 50
          sku,In stock / @,7 | | 2000 7
          sku,Stock +/- / @,7 | | unclear-column 2000 50
          sku,Price % / @,7 | | unclear-column 2000 50
          sku,stock / @,+7 | | ambiguous-number 2000 50
          Prices in USD / sku,price / @,21 | | other-currency text-above-header 2000 50
          Prices in cents / sku,price / @,21 | | unclear-column text-above-header 2000 50
          All prices / sku,price / @,21 | | text-above-header 2100 50
          Handle,Title,Variant SKU,Variant Price / tea,Tea,@,21 / tea,,'4138,22 | currency=EUR | no-stock 2100 50
          sku,In stock? / @,1 | | ignored-column 2000 50
          sku,stock,on hand / @,1,2 | | double-column 2000 50
          sku,stock,on hand / @,1,2 | onHandColumn=on hand | 2000 2
          sku,price,stock / @,1,299.00, | | cell-count 2000 50
          Product ID,Reference,Unit price / 1,@,21 | | 2100 50
          Product ID,Description,Unit price / @,Tea,21 | | 2100 50
          Product ID,Price tax excluded,Reference #,Unit price / 1,21,@, | | unclear-column 2000 50
          Reference,Price (tax excl.),Price (tax incl.) / @,20,24 | | 2400 50
          SKU,Name,Description,In stock?,Stock,Sale price,Regular price / @,Tea,Green,1,7,18,21 | | ignored-value 2100 7
          Handle,Title,Variant SKU,Variant Inventory Qty,Variant Price / tea,Tea,@,7,21.00 / tea,,,, | | skipped 2100 7
          sku,price,special_price,qty,out_of_stock_qty / @,21.0000,,7.0000,0 | | 2100 7
          Internal Reference,Sales Price,Cost,Quantity On Hand / @,21.0,9.0,7.0 | | 2100 7
          sku,name,price / @,Tea,21 / @-set,Set, | currency=EUR | required 2000 50
          sku,name,price / @,Tea,21 / @-set,Set, | skipUnpriced=true | skipped 2100 50
          sku,name,price / 04-Mar,Tea,21 | currency=EUR | similar-sku 2000 50
          sku,name,price / 3/4/2026,Tea,21 | currency=EUR | similar-sku 2000 50
          """)
  void onlyUnambiguousValuesAreImported(String csv, String option, String outcome)
      throws IOException {
    assertThat(applyImport(upload(csv, option))).isEqualTo(outcome);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sku,name,price,currency,stock / @-a,Cup,21,EUR,1 / @,,,,7 | B2:B3 C2:C3 D2:D3 | | 2100 7
          sku,price,stock / @-a,,7 / @,21, | C2:C3 | skipUnpriced=true | merged-cell skipped 2000 50
          sku,name,price (EUR),on hand / @-a,Cup,1,7 / @,,21, | D2:D3 | | merged-cell 2000 50
          sku,price,stock,note / @,21,7,green / ,,,loose | A2:A3 B2:B3 C2:C3 | | skipped 2100 7
          sku,price / @,21 / ,22 | A2:A3 | | merged-cell 2000 50
          sku,price / Teas, / @,21 | A2:B2 | | skipped 2100 50
          sku,Price, / ,net,gross / @,20,24 | A1:A2 B1:C1 | | 2400 50
          sku,Price, / ,net,gross / @,20,24 | B1:C1 | | 2400 50
          sku,Price, / ,19,23 / @,20,24 | B1:C1 | priceColumn=Price@C | required 2000 50
          sku,name,price (EUR) / @-a,Shirt,1 / Mugs,, / @-b,,2 | A3:C3 | handleColumn=name | required skipped no-stock 2000 50
          sku,Price, / @,20,24 | B1:C1 | priceColumn=Price@C | 2400 50
          sku,price / ~@,21 | | | hidden-row 2100 50
          """)
  void mergedAndHiddenCellsAreImportedOnlyIfUnambiguous(
      String rows, String mergedRanges, String option, String outcome) throws IOException {
    assertThat(applyImport(upload(Xlsx.grid(rows.replace("@", sku), mergedRanges).bytes(), option)))
        .isEqualTo(outcome);
  }

  @Test
  void theReportNamesTheFirstHiddenRowsAndCountsAll() throws IOException {
    JsonObject report =
        upload(Xlsx.grid("sku,name / ,Tea" + " / ~,Tea".repeat(101), null).bytes(), null).json();

    assertThat(report.getInt("hiddenRows")).isEqualTo(101);
    assertThat(report.getValue("/warnings/0").toString()).contains("\"row\":3,", "hidden-row");
  }

  /** Extracts the column mapping that the message of the first problem suggests. */
  private static String suggestedMapping(ProductImport rejected) {
    assertThat(rejected.state()).isEqualTo(ImportState.REFUSED);
    return rejected
        .json()
        .getJsonArray("problems")
        .getJsonObject(0)
        .getString("detail")
        .replaceFirst(".*[( ](\\w+Column=.*?)\\)[,.] .*", "$1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sku,Price,Price / @,21,9 | price | Price@B | Price@C
          sku,Preis (EUR),preis  (eur) / @,21,9 | price | Preis (EUR)@B | preis (eur)@C
          May / SKU,price,SKU / @,21,x | sku | SKU@A | SKU@C
          """)
  void theSuggestedMappingSeparatesEqualTitles(
      String csv, String field, String chosen, String other) throws IOException {
    ProductImport rejected = upload(csv, null);
    ProductImport preview = upload(csv, suggestedMapping(rejected));

    assertThat(rejected.json().get("ignoredColumns").toString()).contains(chosen, other);
    assertThat(preview.json().getJsonObject("columns").getString(field)).isEqualTo(chosen);
    assertThat(preview.json().getJsonArray("ignoredColumns").getString(0)).isEqualTo(other);
    assertThat(applyImport(preview)).endsWith("2100 50");
  }

  @Test
  void aColumnTitleMayLookLikeAColumnReference() throws IOException {
    byte[] csv = ("sku,Net,Net@B\n" + sku + ",9,21").getBytes(UTF_8);

    assertThat(applyImport(upload(csv, "priceColumn=Net@B"))).isEqualTo("2100 50");
  }

  private List<String> productNames(String... suffixes) {
    return Stream.of(suffixes)
        .map(suffix -> products.find(sku + suffix).orElseThrow().json().getString("name"))
        .toList();
  }

  /** The layouts of Squarespace, BigCommerce and Wix, and a file with each product key once. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "Product URL,Title,Description,SKU,Price (EUR) / cup,Cup,Big,@-a,1 / ,,,@-b,2 / pot,Pot,Hot,@-c,3 / ,,,@-d,4",
        "Item,ID,Name,SKU,Price (EUR) / Product,1,Cup,@-a,1 / Image,7,,, / Variant,8,,@-b,2 / Product,2,Pot,@-c,3 / Variant,9,,@-d,4",
        "handleId,name,sku,price (EUR) / p1,Cup,, / p1,,@-a,1 / p1,,@-b,2 / p2,Pot,, / p2,,@-c,3 / p2,,@-d,4",
        "Handle,Description,SKU,Price (EUR) / cup,Cup,@-a,1 / ,,@-b,2 / pot,Pot,@-c,3 / ,,@-d,4"
      })
  void theSuggestedMappingNamesVariantsAfterTheirProduct(String csv) throws IOException {
    assertThat(applyImport(upload(csv, suggestedMapping(upload(csv, null))))).contains("variant");
    assertThat(productNames("-a", "-b", "-c", "-d")).containsExactly("Cup", "Cup", "Pot", "Pot");
  }

  @Test
  void problemsAndWarningsNameTheRowsThatASpreadsheetShows() throws IOException {
    String csv = "sku,name,price,note / @,Tea,21,\"a / b / c\" /  / ,Mugs,, / @,Tea,22,";
    JsonObject report = upload(csv, null).json();

    assertThat(report.getValue("/warnings/0").toString()).contains("\"row\":4,", "skipped");
    assertThat(report.getValue("/problems/0").toString()).contains("\"row\":5,", "Row 2 is");
  }

  @ParameterizedTest
  @CsvSource({"Y,N", "y,n", "J,N", "Kyllä,Ei", "Igen,Nem", "Ναι,Όχι", "Da,Nu", "Ja,Nej"})
  void yesAndNoMayBeAbbreviatedOrTranslated(String yes, String no) throws IOException {
    applyImport(upload("sku,withdrawn,track stock / @," + yes + "," + no, null));

    assertThat(products.find(sku).orElseThrow().json().toString())
        .contains("\"withdrawn\":true", "\"trackStock\":false");
  }

  /** Each language, with its titles of the SKU, name, price and stock. */
  static Stream<String> languages() {
    return """
        Czech: Kód;Název;Cena;Skladem
        Danish: Varenummer;Navn;Pris inkl. moms;Lagerbeholdning
        Dutch: Artikelnummer;Naam;Prijs (incl. btw);Voorraad
        English: Item number;Product name;Price;Quantity
        Finnish: Tuotenumero;Nimi;Hinta (€);Varastosaldo
        French: Référence;Nom du produit;Prix;Quantité
        German: Artikelnummer;Bezeichnung;Preis;Bestand
        Greek: ΚΩΔΙΚΟΣ;Όνομα;Τιμή;Απόθεμα
        Hungarian: Cikkszám;Név;Bruttó ár;Készlet
        Italian: Codice;Nome;Prezzo;Giacenza
        Japanese: 商品コード;商品名;価格;在庫数
        Norwegian: Artikkelnummer;Varenavn;Pris;Antall
        Polish: Indeks;Nazwa;Cena;Ilość
        Portuguese: Código;Nome;Preço;Estoque
        Romanian: Cod produs;Denumire;Preț;Stoc
        Russian: Артикул;Название;Цена;Остаток
        Slovak: Kód;Názov;Cena;Sklad
        Spanish: Referencia;Nombre;Precio;Existencias
        Swedish: Artikelnummer;Namn;Ordinarie pris;Lagersaldo
        Turkish: Stok kodu;Ürün adı;Fiyat;Stok
        """
        .lines();
  }

  @ParameterizedTest
  @MethodSource("languages")
  void theTitlesOfEachLanguageAreRead(String language) throws IOException {
    String csv = language.replaceFirst(".*: ", "") + " / @;Tea, green, loose, organic;21,50;7";
    boolean isStockOnlyNamed =
        language.matches("(Danish|Finnish|Greek|Norwegian|Romanian|Swedish):.*");

    assertThat(applyImport(upload(csv, null)))
        .isEqualTo(isStockOnlyNamed ? "ignored-column 2150 50" : "2150 7");
    assertThat(productNames("")).containsExactly("Tea, green, loose, organic");
  }

  @Test
  void theManualListsExactlyTheTestedLanguages() throws IOException {
    String manual = Files.readString(Path.of("src/docs/reference/import.md")).replace('\n', ' ');

    assertThat(manual.replaceFirst(".*in these languages: (.*?)\\..*", "$1").split(", | and "))
        .containsExactlyElementsOf(languages().map(line -> line.replaceFirst(":.*", "")).toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          SKU,Item Name,Description / @,Cup,Holds tea | |
          SKU,Item Name,Description / @,Cup,Holds tea | handleColumn=Item Name |
          SKU,Description,product_title / @,Holds tea,Cup | |
          SKU,Omschrijving,Naam / @,Holds tea,Cup | |
          SKU,Descripción,Nombre del producto / @,Holds tea,Cup | |
          SKU,Naam,Productnaam / @,Acme,Cup | nameColumn=Productnaam |
          SKU,Name (long),Description / @,Cup,Holds tea | | Description
          SKU,Name,Product / @,Cup,Kitchen | | Product
          SKU,Description,Display name / @,Cup,Big cup | | Display name
          SKU,Description,Item Name / @,Cup,CUP-1 | nameColumn=Description |
          """)
  void theBestNameColumnIsReadAndOtherCandidatesAreNamed(String csv, String option, String other)
      throws IOException {
    ProductImport preview = upload(csv, option);
    applyImport(preview);

    assertThat(productNames("")).containsExactly("Cup");
    assertThat(warnedColumns(preview)).isEqualTo(Stream.ofNullable(other).toList());
  }

  private static List<String> warnedColumns(ProductImport preview) {
    return preview.json().getJsonArray("warnings").stream()
        .map(warning -> warning.asJsonObject().getString("column"))
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sku,Price,Pris / @,21,230 | | double-column 2000 50
          sku,Price,Pris / @,21,230 | priceColumn=Price | 2100 50
          sku,Prijs,Prijs incl. btw / @,21,25 | | double-column 2000 50
          sku,Pris,Salgspris,stock / @,9,21,7 | | double-column 2000 50
          sku,Pris,priceMinor / @,9,2100 | | double-column 2000 50
          sku,Prijs,Price / @,9,21 | | double-column 2000 50
          sku,Pris ekskl. moms,stock / @,9,7 | | unclear-column 2000 50
          sku,Name,Item name,price / @,Cup,CUP-1,21 | | double-column 2000 50
          sku,Naam,Productnaam,price / @,Acme,Cup,21 | | double-column 2000 50
          Artikelnummer,Varenummer,Price / @,17,21 | | double-column 2000 50
          Varenummer,SKU,Price / 17,@,21 | | ignored-column 2100 50
          Product ID,Varenummer,Price / 17,@,21 | | double-column 2000 50
          Product ID,Varenummer,Price / 17,@,21 | skuColumn=Varenummer | 2100 50
          Product ID,Article number,Price / 17,@,21 | | 2100 50
          Product ID,Référence,Prix / 17,@,21 | | 2100 50
          sku,Unit price,Pris / @,21,230 | | double-column 2000 50
          sku,Unit price,Pris / @,21,230 | priceColumn=Unit price | 2100 50
          sku,List price,Sales price / @,25,21 | | 2100 50
          Varenummer,Pris / sku,price / @,21 | | required 2000 50
          sku,Pris,Antal / @,21,12 | | ignored-column 2100 50
          sku,Pris,Antal / @,21,12 | stockColumn=Antal | 2100 12
          sku,on hand,Antal / @,7,12 | | ignored-column 2000 7
          """)
  void titlesThatCompeteForAFieldAreRejectedOrNamed(String csv, String option, String outcome)
      throws IOException {
    assertThat(applyImport(upload(csv, option))).isEqualTo(outcome);
  }

  /** For each product: its name, and whether it is withdrawn or untracked. */
  private String describeProducts(String... suffixes) {
    return Stream.of(suffixes)
        .map(suffix -> products.find(sku + suffix).orElseThrow().json())
        .map(
            product ->
                product.getString("name")
                    + (product.getBoolean("withdrawn") ? " withdrawn" : "")
                    + (product.getBoolean("trackStock") ? "" : " untracked"))
        .collect(Collectors.joining(", "));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Handle,Title,Option1 Value,Option2 Value,Variant SKU,Variant Inventory Tracker,Variant Inventory Qty,Variant Price,Status",
        "URL handle,Title,Option1 value,Option2 value,SKU,Inventory tracker,Inventory quantity,Price,Status"
      })
  void shopifysStatusTrackerAndOptionsAreRead(String header) throws IOException {
    ProductImport preview =
        upload(
            header
                + " / cap,Cap,S,Red,@-a,shopify,1,9,archived / cap,,M,Red,@-b,,0,9, / cap,,,,,,,,"
                + " / pot,Pot,Default Title,,@-c,,-4,9,active / mug,Mug,Blue,,@-d,shopify,3,9,Draft",
            "currency=EUR");

    assertThat(applyImport(preview)).isEqualTo("read-value read-value skipped 2000 50");
    assertThat(describeProducts("-a", "-b", "-c", "-d"))
        .isEqualTo(
            "Cap - S / Red withdrawn, Cap - M / Red withdrawn untracked, Pot untracked, Mug withdrawn");
    assertThat(preview.json().getJsonArray("ignoredColumns")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Cap,M,Red     | Cap - M / Red
          Cap,M,        | Cap - M / Red
          Cap,M,Blue    | Cap - M / Blue
          Hat,M,Red     | Hat - M / Red
          Cap - M,M,    | Cap - M
          Large cap,L,  | Large cap
          """)
  void aFileWithOneOfSeveralVariantsKeepsItsOptionsInTheName(String cells, String name)
      throws IOException {
    String header = "Handle,Title,Option1 Value,Option2 Value,SKU,Price (EUR)";
    applyImport(upload(header + " / cap,Cap,S,Red,@-a,9 / cap,,M,Red,@-b,9", null));

    applyImport(upload(header + " / cap," + cells + ",@-b,11", null));

    assertThat(describeProducts("-a", "-b")).isEqualTo("Cap - S / Red, " + name);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Item Name,Variation Name,Option Value 1,Archived,SKU,Price (EUR) / Cup,S,S,N,@,1 / Cup,M,M,Y,@-a,2 | | Cup - S, Cup - M withdrawn
          Title,Option Value 1,SKU,Price (EUR) / Cup,S,@,1 / ,M,@-a,2 | handleColumn=Title | Cup - S, Cup - M
          Handle,Title,Option1 Value,Status,SKU,Price (EUR) / c,Small cup,S,draft,@,1 / c,Big cup,L,active,@-a,2 | | Small cup withdrawn, Big cup
          Name,Active (0/1),Reference,Price (EUR) / Cup,0,@,1 / Pot,,@-a,2 | | Cup withdrawn, Pot
          name,product_online,sku,price (EUR) / Cup,1,@,1 / Pot,2,@-a,2 | | Cup, Pot withdrawn
          Name,Inventory Tracking,SKU,Price (EUR) / Cup,product,@,1 / Pot,none,@-a,2 | | Cup, Pot untracked
          Name,Status,SKU,Price (EUR) / Cup,draft,@,1 / Pot,archived,@-a,2 | withdrawnColumn=- | Cup, Pot
          Name,Status,Withdrawn,SKU,Price (EUR) / Cup,draft,no,@,1 / Pot,active,yes,@-a,2 | | Cup, Pot withdrawn
          """)
  void theColumnsOfOtherShopsAreReadUnlessTheUserDecides(String csv, String option, String expected)
      throws IOException {
    applyImport(upload(csv, option));

    assertThat(describeProducts("", "-a")).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Status | active | unlisted
          Status | active | #N/A
          Published | 1 | -1
          Published on online store | TRUE | FALSE
          Gepubliceerd | 1 | 0
          Actief | ja | nee
          Aktiv | 1 | Nej
          Arkiverad | nej | ja
          Aanbiedingsprijs | '' | 9
          Product Visible? | Y | N
          visible | true | false
          Visibility in catalog | visible | hidden
          Available for order (0 = No, 1 = Yes) | 1 | 0
          Variant Inventory Policy | deny | continue
          Continue selling when out of stock | DENY | CONTINUE
          Backorders allowed? | 0 | notify
          manage_stock | 1 | 0
          is_in_stock | 1 | 0
          inventory | '' | OutOfStock
          Sale Price | 0.00 | 1
          special_price | '' | 18.0000
          Tax included | yes | no
          VARIATION 1 VALUES | S | S,M
          """)
  void aColumnThatIsNotReadIsNamedOnlyIfItsValueMatters(String title, String usual, String other)
      throws IOException {
    String csv = "sku;price;stock;" + title + " / @;20;7;";
    ProductImport preview = upload(csv + other, null);

    assertThat(warnedColumns(upload(csv + usual, null))).isEmpty();
    assertThat(warnedColumns(preview)).containsExactly(title);
    assertThat(applyImport(preview)).isEqualTo("ignored-value 2000 7");
    assertThat(describeProducts("")).isEqualTo("Tea");
  }

  @Test
  void aColumnThatAloneTellsProductsApartIsNamed() throws IOException {
    String csv = "sku,name,Size,price (EUR),stock / @,Cup,S,1,1 / @-a,%s,M,1,1";

    assertThat(warnedColumns(upload(csv.formatted("Cup"), null))).containsExactly("Size");
    assertThat(warnedColumns(upload(csv.formatted("Pot"), null))).isEmpty();
  }

  @Test
  void aShopsColumnsUndoNoWithdrawalAndSaySo() throws IOException {
    applyImport(upload("sku,withdrawn,track stock / @,yes,no", null));
    ProductImport preview = upload("sku,Status,Inventory tracker / @,active,shopify", null);
    applyImport(preview);

    assertThat(warnedColumns(preview)).containsExactly("Status", "Inventory tracker");
    assertThat(describeProducts("")).isEqualTo("Tea withdrawn untracked");
  }

  @ParameterizedTest
  @ValueSource(strings = {",", ", ", ";", "|", " + "})
  void severalSkusInOneCellAreWarnedOf(String separator) throws IOException {
    String csv = "TITLE,PRICE,CURRENCY_CODE,QUANTITY,SKU / Cup,9,EUR,1,\"@-a" + separator + "b\"";

    assertThat(applyImport(upload(csv, null))).isEqualTo("several-skus 2000 50");
  }

  @Test
  void aRowWithoutNameAndHandleRenamesNoProduct() throws IOException {
    String csv = "URL,Title,SKU,Price (EUR) / cup,Cup,@-a,1 / ,,@,21 / ,,@-b,2";

    assertThat(applyImport(upload(csv, "handleColumn=URL"))).endsWith("2100 50");
    assertThat(productNames("", "-b")).containsExactly("Tea", "Cup");
  }

  @ParameterizedTest
  @ValueSource(strings = {",,@-b,2", "pot,,@-b,2", "pot,,, / ,,@-b,2", ",Pot,@-c,3 / ,,@-b,2"})
  void aRowDoesNotInheritTheNameOfAnotherProduct(String rows) throws IOException {
    String precedingRows = rows.startsWith(",,") ? "" : "cup,Cup,@-a,1 / ";

    assertThat(
            applyImport(
                upload("URL,Title,SKU,Price (EUR) / " + precedingRows + rows, "handleColumn=URL")))
        .startsWith("required ");
  }

  @Test
  void aNewProductTakesItsCurrencyFromTheReportedPriceTitle() throws IOException {
    ProductImport preview =
        upload("Variant SKU,Title,Price (JPY),Track stock / @-new,Tea,2000,no", null);
    applyImport(preview);

    assertThat(preview.json().getJsonObject("columns").getString("price")).isEqualTo("Price (JPY)");
    assertThat(products.find(sku + "-new").orElseThrow().json().toString())
        .contains("\"JPY\"", ":2000,", "\"trackStock\":false");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "#,##0.00\\ [$€-407]|2100 50",
        "_-* #,##0.00\\ \"€\"_-;-0|2100 50",
        "General|2100 50",
        "[$$-409]0.00|other-currency 2000 50",
        "\"£\"0|other-currency 2000 50",
        "0\" ct\"|other-currency 2000 50"
      })
  void theCurrencyInACellFormatIsChecked(String format, String outcome) throws IOException {
    Xlsx workbook =
        Xlsx.of("<row>" + Xlsx.textCell(sku) + "<c s='1'><v>21</v></c></row>").formats(format);

    assertThat(applyImport(upload(workbook.bytes(), null))).isEqualTo(outcome);
  }

  @ParameterizedTest
  @CsvSource({",sheet 2000 50", "sheet=New,2200 50", "sheet=Newer,sheet 2000 50"})
  void theUserMustChooseBetweenTwoSheets(String option, String outcome) throws IOException {
    String rows =
        "<row>"
            + Xlsx.textCell("sku")
            + Xlsx.textCell("price")
            + "</row><row>"
            + Xlsx.textCell(sku);
    byte[] workbook =
        new Xlsx()
            .sheet("Old", "", rows + Xlsx.textCell("21") + "</row>")
            .sheet("New", "", rows + Xlsx.textCell("22") + "</row>")
            .bytes();

    assertThat(applyImport(upload(workbook, option))).isEqualTo(outcome);
  }

  @ParameterizedTest
  @CsvSource({"Tea-Pot,TEA-POT", "00123,123", "7.10,7.1", "12E3,12000"})
  void aSimilarSkuMakesNoSecondProductUnlessThatIsAllowed(String existingSku, String skuInFile)
      throws IOException {
    putProduct(existingSku);
    String csv = "sku,name,price,currency / " + skuInFile + ",Tea,1,EUR";

    assertThat(upload(csv, null).json().getValue("/problems/0/detail").toString())
        .contains(existingSku, skuInFile);
    assertThat(upload(csv, "allowSimilarSkus=true").state()).isEqualTo(ImportState.PREVIEWED);
  }

  @Test
  void aStockCountAppliesOnceAndPreservesLaterSalesAndDeliveries() throws IOException {
    ProductImport first = upload("sku,stock / @,80", null);
    shop.placeOrder(sku, 3, false);
    ProductImport second = upload("sku,stock / @,80", null);
    shop.transactions.commit(
        () -> shop.stock.catalogue().moveStock(new MoveStock(sku, 10, "delivery", null), "test"));

    assertThat(List.of(applyImport(first), applyImport(second)))
        .allMatch(outcome -> outcome.endsWith(" 87"));
    assertThat(applyImport(upload("sku,stock / @,80", null))).as("a new upload").endsWith(" 80");
  }

  @Test
  void theLatestUploadedStockCountWins() throws IOException {
    ProductImport first = upload("sku,stock / @,80", null);
    ProductImport superseded = upload("sku,stock / @,10", null);
    ProductImport corrected = upload("sku,stock / @,70", null);
    applyImport(first);
    shop.placeOrder(sku, 3, false);

    assertThat(List.of(applyImport(corrected), applyImport(superseded))).containsOnly("2000 67");
  }

  @ParameterizedTest
  @CsvSource({
    "stock,50,units-reserved 2000 54",
    "on hand,50,2000 50",
    "on hand,3,negative 2000 50"
  })
  void reservedUnitsAreSubtractedOrWarnedOf(String title, int count, String outcome)
      throws IOException {
    String order = shop.placeOrder(sku, 4, false);
    ProductImport preview = upload("sku," + title + " / @," + count, null);
    shop.orders.cancel(TenantScope.of(TestedOrders.TENANT), order, Arrival.byApi());

    assertThat(applyImport(preview)).isEqualTo(outcome);
  }

  @Test
  void excelsBuiltInCurrencyFormatCountsAsDollars() throws IOException {
    Xlsx workbook =
        Xlsx.of("<row>" + Xlsx.textCell(sku) + "<c s='0'><v>21</v></c></row>")
            .withPart(
                "xl/styles.xml", "<styleSheet><cellXfs><xf numFmtId='7'/></cellXfs></styleSheet>");

    assertThat(applyImport(upload(workbook.bytes(), null))).isEqualTo("other-currency 2000 50");
  }
}
