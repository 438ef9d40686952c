package org.justonce.admin.api;

import static org.justonce.text.SharedJson.JSON;

import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObjectBuilder;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.justonce.accounting.journal.JournalCursor;
import org.justonce.accounting.journal.JournalEntry;
import org.justonce.accounting.journal.JournalQueries;
import org.justonce.accounting.journal.JournalRange;
import org.justonce.admin.JournalExport;
import org.justonce.business.BusinessTime;
import org.justonce.node.http.FileResponse;
import org.justonce.node.http.PreferredLanguage;
import org.justonce.paging.PageLimit;
import org.justonce.paging.PageResponse;
import org.justonce.security.Roles;
import org.justonce.spreadsheet.TableFormat;
import org.justonce.text.NullableText;

/** Serves the journal to accounting systems. Errors: 400, 409 for a lost cursor, 503. */
@Path("/v1/admin/journal")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
@RolesAllowed({Roles.VIEWER, Roles.SUPPORT, Roles.FINANCE, Roles.OPS})
public class AdminJournalResource {

  @Inject private JournalQueries journal;
  @Inject private JournalExport exporter;
  @Context private UriInfo uri;

  /** Responds 200 with a page of entries, and with the cursor that continues behind it. */
  @GET
  public Response list(@BeanParam JournalSearch search, @QueryParam("limit") String limit) {
    int size = PageLimit.read(limit);
    JournalRange range = journal.range(search.selection());
    List<JournalEntry> entries = journal.page(range, size + 1);
    JournalCursor cursor =
        entries.isEmpty()
            ? range.selection().after()
            : entries.get(Math.min(size, entries.size()) - 1).cursor();
    JsonObjectBuilder fields =
        JSON.createObjectBuilder()
            .add("from", NullableText.of(Objects.toString(range.selection().from(), null)))
            .add("to", range.selection().to().toString())
            .add("timeZone", BusinessTime.zone().getId())
            .add("final", range.isFinal())
            .add("finalThrough", NullableText.of(Objects.toString(range.finalThrough(), null)))
            .add("cursor", NullableText.of(cursor == null ? null : cursor.encode()));
    return PageResponse.withFields(
        fields, uri, entries, size, JournalEntry::json, last -> last.cursor().encode());
  }

  /** Responds 200 with all selected entries. JSON stays the default for any media type. */
  @GET
  @Produces("text/csv;qs=0.5")
  public Response listAsFile(
      @BeanParam JournalSearch search, @HeaderParam("Accept-Language") String languages)
      throws IOException {
    JournalRange range = journal.range(search.selection());
    Response file =
        FileResponse.of(
            exporter.write(range, TableFormat.CSV, PreferredLanguage.of(languages)),
            TableFormat.CSV.mediaType(),
            TableFormat.CSV.fileName(JournalExport.fileNameOf(range)));
    return Response.fromResponse(file).header("Journal-Final", range.isFinal()).build();
  }
}
