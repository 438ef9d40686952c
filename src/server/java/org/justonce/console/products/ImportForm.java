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
import org.justonce.productfiles.UploadRoom;

/** Keeps the session's last uploaded product file, to preview it again with other options. */
@Named("importForm")
@SessionScoped
public class ImportForm implements Serializable {
  private static final long serialVersionUID = 1L;

  @Inject private ProductImports imports;
  @Inject private UploadRoom room;

  private String uploadPath;
  private String importId;
  private final Map<String, String> optionValues = new HashMap<>();

  /** Stores the upload and redirects to its preview. */
  synchronized String uploadAndPreview(Part file) throws IOException {
    deleteUpload();
    Path upload = Files.createTempFile("justonce-", ".upload");
    uploadPath = upload.toString();
    try (InputStream in = file.getInputStream()) {
      room.reserve(upload, null, ConsolePage.operatorName(), file.getSize());
      copy(in, upload);
    } catch (ProblemException e) {
      deleteUpload();
      return ConsolePage.showErrorHere(e.problem().detail());
    }
    return startPreview();
  }

  /** Starts a preview of the stored file with the import options of this request. */
  synchronized String startPreview() throws IOException {
    optionValues.clear();
    try {
      ImportOptions options =
          ImportOptions.read(
              name -> optionValues.computeIfAbsent(name, ConsolePage.request()::getParameter));
      Path copy = Files.createTempFile("justonce-", ".upload");
      try (InputStream in = Files.newInputStream(Path.of(uploadPath))) {
        copy(in, copy);
      }
      importId =
          imports.begin(new ProductFile(copy, options), true, ConsolePage.operatorName()).id();
      return ConsolePage.redirectTo(ProductImportPage.URL_PREFIX + importId);
    } catch (ProblemException e) {
      return ConsolePage.showErrorHere(e.problem().detail());
    }
  }

  /** Writes into the existing temporary file, to keep its owner-only permissions. */
  private static void copy(InputStream in, Path to) throws IOException {
    try (OutputStream out = Files.newOutputStream(to)) {
      in.transferTo(out);
    }
  }

  /** Whether this session still has the uploaded file of the import with this id. */
  synchronized boolean hasFileOf(String id) {
    return id != null && id.equals(importId) && Files.exists(Path.of(uploadPath));
  }

  /** Returns an option of the displayed import, or an empty string if it was not set. */
  public synchronized String option(String name) {
    return hasFileOf(ConsolePage.request().getParameter("id"))
        ? optionValues.getOrDefault(name, "")
        : "";
  }

  @PreDestroy
  synchronized void deleteUpload() {
    importId = null;
    try {
      if (uploadPath != null) {
        room.release(Path.of(uploadPath));
        Files.deleteIfExists(Path.of(uploadPath));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
