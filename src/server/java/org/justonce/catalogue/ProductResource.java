package org.justonce.catalogue;

import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriBuilder;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.justonce.idempotency.Idempotent;
import org.justonce.library.DelegatingResource;
import org.justonce.node.json.RequestDocument;
import org.justonce.node.paging.TextCursor;
import org.justonce.paging.PageLimit;
import org.justonce.paging.PageRequest;
import org.justonce.paging.PageResponse;
import org.justonce.paging.QueryParameter;
import org.justonce.security.Roles;

/** The REST resource for products and their stock movements. */
@Path("/v1/products")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
@RolesAllowed({Roles.CATALOGUE, Roles.OPS})
@DelegatingResource
public class ProductResource {

  /** An SKU may contain slashes, percent-encoded or not. */
  private static final String SKU_TEMPLATE = "{sku: .+}";

  /** Matches SKUs that would address another resource if their slashes were not encoded. */
  private static final Pattern AMBIGUOUS_SKU =
      Pattern.compile("(^|/)\\.{0,2}(/|$)|/stock-movements$");

  @Inject private AuditedCatalogue catalogue;
  @Inject private ProductQueries queries;

  @Context private HttpServletRequest request;
  @Context private UriInfo uri;

  /** Responds 200 with a page of products, ordered by SKU. Errors: 400. */
  @GET
  @RolesAllowed({Roles.CATALOGUE, Roles.OPS, Roles.ORDERS, Roles.PAYMENTS, Roles.PAYMENTS_IN})
  public Response list(
      @QueryParam("search") String search,
      @QueryParam("withdrawn") String withdrawn,
      @BeanParam PageRequest page) {
    ProductFilter filter =
        new ProductFilter(
            QueryParameter.text("search", search), QueryParameter.truth("withdrawn", withdrawn));
    return page.respond(
        limit -> queries.list(filter, page.after(TextCursor::decode), limit),
        ProductView::json,
        last -> TextCursor.encode(last.sku()));
  }

  /** Responds 200 with the product. Errors: 404. */
  @GET
  @Path(SKU_TEMPLATE)
  @RolesAllowed({Roles.CATALOGUE, Roles.OPS, Roles.ORDERS, Roles.PAYMENTS, Roles.PAYMENTS_IN})
  public Response read(@PathParam("sku") String sku) {
    return queries
        .find(sku)
        .map(product -> Response.ok(product.json()).build())
        .orElseGet(() -> CatalogueProblem.notFound(sku).toResponse());
  }

  /** Responds 201 for a new product, or 200 for an updated product. Errors: 409, 422. */
  @PUT
  @Path(SKU_TEMPLATE)
  @Idempotent
  @Consumes(MediaType.APPLICATION_JSON)
  public Response put(@PathParam("sku") String sku, RequestDocument body) {
    return toResponse(catalogue.put(PutProduct.read(sku, body)));
  }

  /** Takes the product off sale. Responds 200, even for a repeat. Errors: 404. */
  @DELETE
  @Path(SKU_TEMPLATE)
  @Idempotent
  public Response withdraw(@PathParam("sku") String sku) {
    return toResponse(catalogue.withdraw(sku));
  }

  private Response toResponse(ProductResult result) {
    return switch (result) {
      case ProductResult.Created(ProductView product) ->
          Response.status(Response.Status.CREATED)
              .header(HttpHeaders.LOCATION, locationOf(product.sku()))
              .entity(product.json())
              .build();
      case ProductResult.Changed(ProductView product) -> Response.ok(product.json()).build();
      case ProductResult.Rejected rejected -> rejected.problem().toResponse();
    };
  }

  /** Responds 200 with a page of stock movements, newest first. Errors: 400, 404. */
  @GET
  @Path(SKU_TEMPLATE + "/stock-movements")
  public Response movements(
      @PathParam("sku") String sku,
      @QueryParam("limit") String limit,
      @QueryParam("after") String after) {
    int size = PageLimit.read(limit);
    String cursor = QueryParameter.cursor(after, TextCursor::decode);
    Optional<List<StockMovement>> found = queries.movements(sku, cursor, size + 1);
    if (found.isEmpty()) {
      return CatalogueProblem.notFound(sku).toResponse();
    }
    return PageResponse.of(
        uri, found.get(), size, StockMovement::json, last -> TextCursor.encode(last.id()));
  }

  /** Responds 201 with the stock movement, or 200 for a repeat. Errors: 404, 409, 422. */
  @POST
  @Path(SKU_TEMPLATE + "/stock-movements")
  @Idempotent
  @Consumes(MediaType.APPLICATION_JSON)
  public Response move(@PathParam("sku") String sku, RequestDocument body) {
    MovementResult result =
        catalogue.moveStock(MoveStock.read(sku, body), request.getUserPrincipal().getName());
    return switch (result) {
      case MovementResult.Moved(StockMovement movement) ->
          Response.status(Response.Status.CREATED).entity(movement.json()).build();
      case MovementResult.AlreadyMoved(StockMovement movement) ->
          Response.ok(movement.json()).build();
      case MovementResult.Rejected rejected -> rejected.problem().toResponse();
    };
  }

  private String locationOf(String sku) {
    return UriBuilder.fromPath(request.getContextPath() + "/api/v1/products")
        .path("{sku}")
        .build(new Object[] {sku}, AMBIGUOUS_SKU.matcher(sku).find())
        .toString()
        .replace(";", "%3B");
  }
}
