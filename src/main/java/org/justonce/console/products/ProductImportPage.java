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
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.justonce.console.page.Amounts;
import org.justonce.console.page.ConsolePage;
import org.justonce.platform.ProblemException;
import org.justonce.productfiles.ImportState;
import org.justonce.productfiles.ProductFile;
import org.justonce.productfiles.ProductImport;
import org.justonce.productfiles.ProductImports;

/** A file of products in the console: sent, seen, imported. */
@Named("productImport")
@RequestScoped
public class ProductImportPage {

  private static final String PLACE = "product-import.xhtml?id=";

  /** While a file is read, the page shows itself anew after so many seconds. */
  private static final String SOON = "2";

  private static final Map<String, String> MEMBERS =
      Map.of("name", "name", "priceMinor", "price", "available", "stock", "withdrawn", "withdrawn");

  @Inject private ProductImports imports;

  private String id;
  private Part file;
  private String encoding;
  private String currency;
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
  public String send() {
    if (file == null || file.getSize() == 0) {
      ConsolePage.refusedHere("Choose a file that is not empty.");
      return null;
    }
    try {
      ProductFile said = ProductFile.of(null, encoding, currency);
      ProductFile whole = new ProductFile(copy(), said.encoding(), said.currency());
      return ConsolePage.leadTo(PLACE + imports.begin(whole, true, ConsolePage.operator()).id());
    } catch (ProblemException e) {
      ConsolePage.refusedHere(e.problem().detail());
      return null;
    }
  }

  /** The container deletes its own one after the request. */
  private Path copy() {
    try (InputStream in = file.getInputStream()) {
      Path copy = Files.createTempFile("justonce-", ".upload");
      Files.copy(in, copy, StandardCopyOption.REPLACE_EXISTING);
      return copy;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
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
    String counts =
        "%d new, %d changed, %d unchanged"
            .formatted(
                json.getInt("made", 0), json.getInt("changed", 0), json.getInt("unchanged", 0));
    return switch (shown.orElseThrow().state()) {
      case READING -> "The file is being read: %d rows so far.".formatted(json.getInt("rowsRead"));
      case REFUSED ->
          "%d %s wrong%s. Nothing was changed. Correct the file and send it again."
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
    texts("ignoredColumns").forEach(name -> ignored.add("column " + name));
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

  public String getEncoding() {
    return encoding;
  }

  public void setEncoding(String encoding) {
    this.encoding = encoding;
  }

  public String getCurrency() {
    return currency;
  }

  public void setCurrency(String currency) {
    this.currency = currency;
  }
}
