package org.justonce.console.products;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.context.FacesContext;
import jakarta.inject.Inject;
import jakarta.inject.Named;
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
import org.justonce.productfiles.ImportView;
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
  public ImportView getFound() {
    return shown.map(ProductImport::view).orElse(null);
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
    ImportView report = getFound();
    return report != null && report.columns() != null
        ? ImportOptions.FIELDS.stream()
            .map(key -> new Field(key, FIELDS.get(key), report.columns().get(key)))
            .toList()
        : List.of();
  }

  public List<Field> getTaken() {
    return getFields().stream().filter(field -> field.title() != null).toList();
  }

  public List<String> getTitles() {
    return Stream.concat(
            getTaken().stream().map(Field::title), getFound().ignoredColumns().stream())
        .distinct()
        .toList();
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
    ImportView report = getFound();
    int wrong = report.wrong();
    int hidden = report.hiddenRows();
    String counts =
        "%d new, %d changed, %d unchanged"
                .formatted(report.made(), report.changed(), report.unchanged())
            + (report.skipped() == 0 ? "" : ", " + report.skipped() + " skipped")
            + (hidden == 0 ? "" : " (hidden rows included: " + hidden + ")");
    return switch (shown.orElseThrow().state()) {
      case READING -> "The file is being read: %d rows so far.".formatted(report.rowsRead());
      case REFUSED ->
          "%d %s wrong%s. Nothing was changed. Change how the file is read, or correct it and send it again."
              .formatted(
                  wrong,
                  wrong == 1 ? "thing is" : "things are",
                  wrong > report.problems().size() ? "; these are the first" : "");
      case PREVIEWED -> "Nothing was changed yet. The import would make this: " + counts + ".";
      case APPLYING ->
          "The products are being changed: %d of %d."
              .formatted(report.rowsApplied(), report.rowsRead());
      case DONE -> "Imported: " + counts + ".";
      case LOST ->
          "The server stopped or failed before it had read the file. Nothing was changed. Send it again.";
    };
  }

  /** What of the file was not read; null for nothing. */
  public String getIgnored() {
    List<String> ignored = new ArrayList<>();
    ignored.addAll(getFound().ignoredColumns());
    getFound().ignoredSheets().forEach(name -> ignored.add("sheet " + name));
    return ignored.isEmpty() ? null : "Ignored: " + String.join(", ", ignored) + ".";
  }

  /** What changes, as far as it is listed. */
  public List<ImportView.Change> getChanges() {
    return shown.orElseThrow().state() == ImportState.REFUSED ? List.of() : getFound().changes();
  }

  public String describe(ImportView.Change change) {
    return change.differences().stream()
        .map(difference -> text(difference, change.currency()))
        .collect(Collectors.joining(", ", change.isNew() ? "New product. " : "", ""));
  }

  private static String text(ImportView.Difference difference, String currency) {

    String before = difference.from();
    String after = difference.to();
    if (difference.field().equals("priceMinor")) {
      before = before.isEmpty() ? "" : Amounts.writtenNumber(before, currency);
      after = Amounts.written(after, currency);
    }
    return "%s %s%s"
        .formatted(MEMBERS.get(difference.field()), before.isEmpty() ? "" : before + " → ", after);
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
