package org.justonce.console.products;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.context.FacesContext;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.servlet.http.Part;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.console.page.Amounts;
import org.justonce.console.page.ConsolePage;
import org.justonce.platform.ProblemException;
import org.justonce.productfiles.ImportOptions;
import org.justonce.productfiles.ImportState;
import org.justonce.productfiles.ProductImport;
import org.justonce.productfiles.ProductImports;

/** A file of products in the console: sent, seen, imported. */
@Named("productImport")
@RequestScoped
public class ProductImportPage {

  static final String PLACE = "product-import.xhtml?id=";

  /** While a file is read, the page shows itself anew after so many seconds. */
  private static final String SOON = "2";

  private static final Map<String, String> MEMBERS =
      Map.of(
          "name",
          "name",
          "priceMinor",
          "price",
          "available",
          "stock",
          "withdrawn",
          "withdrawn",
          "trackStock",
          "stock tracking");

  private static final Map<String, String> FIELDS =
      Map.of(
          "handle",
          "Handle, which groups variants",
          "sku",
          "SKU",
          "name",
          "Name",
          "price",
          "Price",
          "priceMinor",
          "Price in minor units",
          "currency",
          "Currency",
          "stock",
          "Stock for sale",
          "onHand",
          "On hand, with reserved units",
          "withdrawn",
          "Withdrawn",
          "trackStock",
          "Stock tracking");

  @Inject private ProductImports imports;
  @Inject private ImportForm form;

  private String id;
  private Part file;

  private Optional<ProductImport> shown = Optional.empty();

  /** A form of the page counts only if what it belongs to is known before it is read. */
  @PostConstruct
  void load() {
    id = ConsolePage.request().getParameter("id");
    shown = Optional.ofNullable(id).flatMap(imports::find);
  }

  /** While there is more to come. */
  public void showSoonAgain() {
    if (shown.filter(ProductImport::isRunning).isPresent()) {
      FacesContext.getCurrentInstance().getExternalContext().setResponseHeader("Refresh", SOON);
    }
  }

  /** Null when there is none. */
  public JsonObject getFound() {
    return shown.map(ProductImport::json).orElse(null);
  }

  /** Reads the file and leads to what it would change. */
  public String send() throws IOException {
    if (file == null || file.getSize() == 0) {
      ConsolePage.refusedHere("Choose a file that is not empty.");
      return null;
    }
    return form.send(file);
  }

  /** Whether its file can be read again with other choices. */
  public boolean isAdjustable() {
    return (isConfirmable() || shown.filter(one -> one.state() == ImportState.REFUSED).isPresent())
        && form.hasFileOf(id);
  }

  public String readAgain() throws IOException {
    return form.read();
  }

  /**
   * What a column can be mapped to.
   *
   * @param title of the column that was taken; null for none
   */
  public record Field(String key, String label, String title) {}

  public List<Field> getFields() {
    return getFound() != null && getFound().get("columns") instanceof JsonObject columns
        ? ImportOptions.FIELDS.stream()
            .map(key -> new Field(key, FIELDS.get(key), columns.getString(key, null)))
            .toList()
        : List.of();
  }

  public List<Field> getTaken() {
    return getFields().stream().filter(field -> field.title() != null).toList();
  }

  public List<String> getTitles() {
    return Stream.concat(getTaken().stream().map(Field::title), texts("ignoredColumns").stream())
        .distinct()
        .toList();
  }

  public List<String> getSheets() {
    return texts("sheets");
  }

  public List<JsonObject> getWarnings() {
    return objects("warnings");
  }

  /** Whether it waits to be imported. */
  public boolean isConfirmable() {
    return shown.filter(one -> one.state() == ImportState.PREVIEWED).isPresent();
  }

  /** Changes the products as it was shown. */
  public String confirm() {
    try {
      imports.confirm(id);
    } catch (ProblemException e) {
      ConsolePage.refused(e.problem().detail());
    }
    return ConsolePage.leadTo(PLACE + id);
  }

  /** Where it stands, in words. */
  public String getSummary() {
    JsonObject json = getFound();
    int wrong = json.getInt("wrong", 0);
    int hidden = json.getInt("hiddenRows", 0);
    String counts =
        "%d new, %d changed, %d unchanged"
                .formatted(
                    json.getInt("made", 0), json.getInt("changed", 0), json.getInt("unchanged", 0))
            + (json.getInt("skipped", 0) == 0 ? "" : ", " + json.getInt("skipped") + " skipped")
            + (hidden == 0 ? "" : " (hidden rows included: " + hidden + ")");
    return switch (shown.orElseThrow().state()) {
      case READING -> "The file is being read: %d rows so far.".formatted(json.getInt("rowsRead"));
      case REFUSED ->
          "%d %s wrong%s. Nothing was changed. Change how the file is read, or correct it and send it again."
              .formatted(
                  wrong,
                  wrong == 1 ? "thing is" : "things are",
                  wrong > getProblems().size() ? "; these are the first" : "");
      case PREVIEWED -> "Nothing was changed yet. The import would make this: " + counts + ".";
      case APPLYING ->
          "The products are being changed: %d of %d."
              .formatted(json.getInt("rowsApplied"), json.getInt("rowsRead"));
      case DONE -> "Imported: " + counts + ".";
      case LOST ->
          "The server stopped or failed before it had read the file. Nothing was changed. Send it again.";
    };
  }

  /** What of the file was not read; null for nothing. */
  public String getIgnored() {
    List<String> ignored = new ArrayList<>();
    ignored.addAll(texts("ignoredColumns"));
    texts("ignoredSheets").forEach(name -> ignored.add("sheet " + name));
    return ignored.isEmpty() ? null : "Ignored: " + String.join(", ", ignored) + ".";
  }

  private List<String> texts(String member) {
    JsonArray array = getFound().getJsonArray(member);
    return array == null
        ? List.of()
        : array.getValuesAs(JsonString.class).stream().map(JsonString::getString).toList();
  }

  /** What is wrong, as far as it is listed. */
  public List<JsonObject> getProblems() {
    return objects("problems");
  }

  private List<JsonObject> objects(String member) {
    JsonArray array = getFound().getJsonArray(member);
    return array == null ? List.of() : array.getValuesAs(JsonObject.class);
  }

  /** A change of one product. */
  public record Change(int row, String sku, String text) {}

  /** What changes, as far as it is listed. */
  public List<Change> getChanges() {
    if (shown.orElseThrow().state() == ImportState.REFUSED) {
      return List.of();
    }
    return objects("changes").stream()
        .map(
            change ->
                new Change(
                    change.getInt("row"),
                    change.getString("sku"),
                    (change.getBoolean("new") ? "New product. " : "") + differences(change)))
        .toList();
  }

  private static String differences(JsonObject change) {
    String currency = change.getString("currency");
    return change.getJsonObject("changes").entrySet().stream()
        .map(difference -> text(difference, currency))
        .collect(Collectors.joining(", "));
  }

  private static String text(Map.Entry<String, JsonValue> difference, String currency) {
    JsonObject values = difference.getValue().asJsonObject();
    String before = values.getString("from");
    String after = values.getString("to");
    if (difference.getKey().equals("priceMinor")) {
      before = before.isEmpty() ? "" : Amounts.writtenNumber(before, currency);
      after = Amounts.written(after, currency);
    }
    return "%s %s%s"
        .formatted(MEMBERS.get(difference.getKey()), before.isEmpty() ? "" : before + " → ", after);
  }

  public String getId() {
    return id;
  }

  public Part getFile() {
    return file;
  }

  public void setFile(Part file) {
    this.file = file;
  }
}
