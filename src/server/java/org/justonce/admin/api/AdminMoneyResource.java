package org.justonce.admin.api;

import static org.justonce.text.SharedJson.JSON;

import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import org.justonce.accounting.report.DailyTotals;
import org.justonce.accounting.report.MoneyFinding;
import org.justonce.accounting.report.MoneyMovement;
import org.justonce.accounting.report.ReconciliationCheck;
import org.justonce.accounting.report.ReconciliationReport;
import org.justonce.accounting.report.ReportPeriod;
import org.justonce.admin.ReconciliationExport;
import org.justonce.business.BusinessTime;
import org.justonce.business.TenantScope;
import org.justonce.node.http.FileResponse;
import org.justonce.node.http.PreferredLanguage;
import org.justonce.node.paging.ListCursor;
import org.justonce.node.paging.TimeParameter;
import org.justonce.paging.PageRequest;
import org.justonce.paging.QueryParameter;
import org.justonce.security.CurrentCaller;
import org.justonce.security.Roles;
import org.justonce.spreadsheet.TableFormat;

/** Serves the daily reconciliation report, for comparison with providers' settlements. */
@Path("/v1/admin/money")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
@RolesAllowed(Roles.OPS)
public class AdminMoneyResource {

  /** The lower quality factor makes JSON the default for clients that accept any media type. */
  private static final String CSV = "text/csv;qs=0.5";

  @Inject private ReconciliationReport report;
  @Inject private ReconciliationExport exporter;

  /** Responds 200 with the totals of each day, newest first. Errors: 400. */
  @GET
  @RolesAllowed({Roles.VIEWER, Roles.SUPPORT, Roles.FINANCE, Roles.OPS})
  public Response list(
      @QueryParam("from") String from,
      @QueryParam("to") String to,
      @QueryParam("tenant") String tenant) {
    ReportPeriod days = ReportPeriod.read(from, to, scope(tenant));
    List<JsonObject> items = days.dailyTotals(report).stream().map(DailyTotals::json).toList();
    return Response.ok(jsonOf(days).add("items", JSON.createArrayBuilder(items)).build()).build();
  }

  private static JsonObjectBuilder jsonOf(ReportPeriod days) {
    return JSON.createObjectBuilder()
        .add("from", days.from().toString())
        .add("to", days.to().toString())
        .add("timeZone", BusinessTime.zone().getId());
  }

  /** Responds with the totals of {@link #list} as a CSV file. */
  @GET
  @Produces(CSV)
  @RolesAllowed({Roles.VIEWER, Roles.SUPPORT, Roles.FINANCE, Roles.OPS})
  public Response listAsFile(
      @QueryParam("from") String from,
      @QueryParam("to") String to,
      @QueryParam("tenant") String tenant,
      @HeaderParam("Accept-Language") String languages)
      throws IOException {
    ReportPeriod days = ReportPeriod.read(from, to, scope(tenant));
    return FileResponse.of(
        exporter.exportDailyTotals(days, TableFormat.CSV, PreferredLanguage.of(languages)),
        TableFormat.CSV.mediaType(),
        TableFormat.CSV.fileName(ReconciliationExport.fileNameOf(days)));
  }

  /**
   * Responds 200 with the totals stored on orders and, for comparison, the totals of their money
   * movements, and with the findings. Without dates, the check covers all time. Errors: 400.
   */
  @GET
  @Path("check")
  public Response check(@QueryParam("from") String from, @QueryParam("to") String to) {
    if (from == null && to == null) {
      return checkResponse(
          JSON.createObjectBuilder(), report.checkAllTime(), report.findings(null));
    }
    ReportPeriod days = ReportPeriod.read(from, to, TenantScope.ALL);
    return checkResponse(jsonOf(days), days.check(report), days.findings(report));
  }

  private static Response checkResponse(
      JsonObjectBuilder body, List<ReconciliationCheck> sums, List<MoneyFinding> found) {
    body.add(
        "items", JSON.createArrayBuilder(sums.stream().map(ReconciliationCheck::json).toList()));
    body.add("findings", JSON.createArrayBuilder(found.stream().map(MoneyFinding::json).toList()));
    return Response.ok(body.build()).build();
  }

  /** Responds 200 with a page of a day's money movements, oldest first. Errors: 400. */
  @GET
  @Path("{day}")
  @RolesAllowed({Roles.VIEWER, Roles.SUPPORT, Roles.FINANCE, Roles.OPS})
  public Response listMovements(
      @PathParam("day") String day,
      @QueryParam("provider") String provider,
      @QueryParam("currency") String currency,
      @QueryParam("tenant") String tenant,
      @BeanParam PageRequest page) {
    LocalDate date = TimeParameter.day("day", day);
    return page.respond(
        limit ->
            report.movementsOfDay(
                scope(tenant),
                date,
                QueryParameter.text("provider", provider),
                QueryParameter.text("currency", currency),
                page.after(ListCursor::decode),
                limit),
        MoneyMovement::json,
        last -> last.cursor().encode());
  }

  /** Responds 200 with all money movements of a day as a CSV file. Errors: 400. */
  @GET
  @Path("{day}")
  @Produces(CSV)
  @RolesAllowed({Roles.VIEWER, Roles.SUPPORT, Roles.FINANCE, Roles.OPS})
  public Response listMovementsAsFile(
      @PathParam("day") String day,
      @QueryParam("provider") String provider,
      @QueryParam("currency") String currency,
      @QueryParam("tenant") String tenant,
      @HeaderParam("Accept-Language") String languages)
      throws IOException {
    LocalDate date = TimeParameter.day("day", day);
    return FileResponse.of(
        exporter.exportMovements(
            new ReconciliationExport.MovementSelection(
                new ReportPeriod(date, date, scope(tenant)),
                QueryParameter.text("provider", provider),
                QueryParameter.text("currency", currency),
                false),
            TableFormat.CSV,
            PreferredLanguage.of(languages)),
        TableFormat.CSV.mediaType(),
        TableFormat.CSV.fileName(ReconciliationExport.fileNameOf(date)));
  }

  private static TenantScope scope(String tenant) {
    return CurrentCaller.tenantFilter(QueryParameter.text("tenant", tenant));
  }
}
