package org.justonce.console.products;

import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.SessionScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.Part;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.justonce.console.page.ConsolePage;
import org.justonce.platform.ProblemException;
import org.justonce.productfiles.ImportOptions;
import org.justonce.productfiles.ProductFile;
import org.justonce.productfiles.ProductImports;

/**
 * The file of products that an operator has sent last, kept so that it can be read again with other
 * choices.
 */
@Named("importForm")
@SessionScoped
public class ImportForm implements Serializable {
  private static final long serialVersionUID = 1L;

  @Inject private ProductImports imports;

  private String path;
  private String importId;
  private final Map<String, String> choices = new HashMap<>();

  /** Keeps the file, and leads to what it would change. */
  synchronized String send(Part file) throws IOException {
    forget();
    Path kept = Files.createTempFile("justonce-", ".upload");
    path = kept.toString();
    try (InputStream in = file.getInputStream()) {
      copy(in, kept);
    }
    return read();
  }

  /** Reads the kept file by the parameters of this request. */
  synchronized String read() throws IOException {
    choices.clear();
    try {
      ImportOptions options =
          ImportOptions.read(
              name -> choices.computeIfAbsent(name, ConsolePage.request()::getParameter));
      Path copy = Files.createTempFile("justonce-", ".upload");
      try (InputStream in = Files.newInputStream(Path.of(path))) {
        copy(in, copy);
      }
      importId = imports.begin(new ProductFile(copy, options), true, ConsolePage.operator()).id();
      return ConsolePage.leadTo(ProductImportPage.PLACE + importId);
    } catch (ProblemException e) {
      ConsolePage.refusedHere(e.problem().detail());
      return null;
    }
  }

  /** Into the file as it is, which no other account can read. */
  private static void copy(InputStream in, Path to) throws IOException {
    try (OutputStream out = Files.newOutputStream(to)) {
      in.transferTo(out);
    }
  }

  synchronized boolean hasFileOf(String id) {
    return id != null && id.equals(importId) && Files.exists(Path.of(path));
  }

  /** What was chosen for the import that the page shows; empty for nothing. */
  public synchronized String choice(String name) {
    return hasFileOf(ConsolePage.request().getParameter("id"))
        ? choices.getOrDefault(name, "")
        : "";
  }

  @PreDestroy
  synchronized void forget() {
    importId = null;
    try {
      if (path != null) {
        Files.deleteIfExists(Path.of(path));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
