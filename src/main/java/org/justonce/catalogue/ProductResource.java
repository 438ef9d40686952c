package org.justonce.catalogue;

import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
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
import org.justonce.application.json.RequestDocument;
import org.justonce.application.paging.ListAnswer;
import org.justonce.application.paging.QueryParameter;
import org.justonce.application.paging.TextCursor;
import org.justonce.idempotency.Idempotent;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.PageLimit;
import org.justonce.platform.ProblemException;
import org.justonce.security.Roles;

/** Products and their stock: whoever has a key reads them, the catalogue's clients change them. */
@Path("/v1/products")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
@RolesAllowed({Roles.CATALOGUE, Roles.OPS})
public class ProductResource {

  /** It may hold a slash, percent-encoded or not. */
  private static final String SKU = "{sku: .+}";

  /** Finds the skus that would be another path if their slashes were not encoded. */
  private static final Pattern AMBIGUOUS = Pattern.compile("(^|/)\\.{0,2}(/|$)|/stock-movements$");

  @Inject private AuditedCatalogue catalogue;
  @Inject private ProductQueries queries;

  @Context private HttpServletRequest request;
  @Context private UriInfo uri;

  /** 200 with a page of products by sku; the Link header leads to the next page; 400. */
  @GET
  @RolesAllowed({Roles.CATALOGUE, Roles.OPS, Roles.ORDERS, Roles.PAYMENTS, Roles.PAYMENTS_IN})
  public Response list(
      @QueryParam("search") String search,
      @QueryParam("withdrawn") String withdrawn,
      @QueryParam("limit") String limit,
      @QueryParam("after") String after) {
    String text = QueryParameter.text("search", search);
    Boolean isWithdrawn = QueryParameter.truth("withdrawn", withdrawn);
    int size = PageLimit.read(limit);
    String place = QueryParameter.cursor(after, TextCursor::decode);
    List<ProductView> found = queries.list(new ProductFilter(text, isWithdrawn), place, size + 1);
    return ListAnswer.of(
        uri, found, size, ProductView::json, last -> TextCursor.encode(last.sku()));
  }

  /** 200 with the product; 404. */
  @GET
  @Path(SKU)
  @RolesAllowed({Roles.CATALOGUE, Roles.OPS, Roles.ORDERS, Roles.PAYMENTS, Roles.PAYMENTS_IN})
  public Response read(@PathParam("sku") String sku) {
    return queries
        .find(whole(sku))
        .map(product -> Response.ok(product.json()).build())
        .orElseGet(() -> CatalogueProblem.notFound(sku).toResponse());
  }

  /** 201 with Location and the new product, 200 with the changed one; 409, 422. */
  @PUT
  @Path(SKU)
  @Idempotent
  @Consumes(MediaType.APPLICATION_JSON)
  public Response put(@PathParam("sku") String sku, RequestDocument body) {
    return answer(catalogue.put(PutProduct.read(whole(sku), body)));
  }

  /** 200 with the product, also when it was withdrawn before; 404. */
  @DELETE
  @Path(SKU)
  @Idempotent
  public Response withdraw(@PathParam("sku") String sku) {
    return answer(catalogue.withdraw(whole(sku)));
  }

  private Response answer(ProductResult result) {
    if (result instanceof ProductResult.Made made) {
      return Response.status(Response.Status.CREATED)
          .header(HttpHeaders.LOCATION, path(made.product().sku()))
          .entity(made.product().json())
          .build();
    }
    if (result instanceof ProductResult.Changed changed) {
      return Response.ok(changed.product().json()).build();
    }
    return ((ProductResult.Refused) result).problem().toResponse();
  }

  /** 200 with a page of movements, newest first; 400, 404. */
  @GET
  @Path(SKU + "/stock-movements")
  public Response movements(
      @PathParam("sku") String sku,
      @QueryParam("limit") String limit,
      @QueryParam("after") String after) {
    int size = PageLimit.read(limit);
    String place = QueryParameter.cursor(after, TextCursor::decode);
    Optional<List<StockMovement>> found = queries.movements(whole(sku), place, size + 1);
    if (found.isEmpty()) {
      return CatalogueProblem.notFound(sku).toResponse();
    }
    return ListAnswer.of(
        uri, found.get(), size, StockMovement::json, last -> TextCursor.encode(last.id()));
  }

  /** 201 with the movement, 200 when it was counted before; 404, 409, 422. */
  @POST
  @Path(SKU + "/stock-movements")
  @Idempotent
  @Consumes(MediaType.APPLICATION_JSON)
  public Response move(@PathParam("sku") String sku, RequestDocument body) {
    MovementResult result =
        catalogue.move(MoveStock.read(whole(sku), body), request.getUserPrincipal().getName());
    if (result instanceof MovementResult.Moved moved) {
      return Response.status(Response.Status.CREATED).entity(moved.movement().json()).build();
    }
    if (result instanceof MovementResult.MovedBefore before) {
      return Response.ok(before.movement().json()).build();
    }
    return ((MovementResult.Refused) result).problem().toResponse();
  }

  /**
   * The sku of the path, which holds all that the caller has written.
   *
   * @throws ProblemException 400 {@code invalid-parameter} when something was cut off: what follows
   *     a bare semicolon is a parameter of the path, and the rest may be another product
   */
  private String whole(String sku) {
    if (request.getRequestURI().indexOf(';') >= 0) {
      throw new ProblemException(
          CommonProblem.INVALID_PARAMETER, "A semicolon in the path must be percent-encoded.");
    }
    return sku;
  }

  private String path() {
    return request.getContextPath() + "/api/v1/products";
  }

  private String path(String sku) {
    return UriBuilder.fromPath(path())
        .path("{sku}")
        .build(new Object[] {sku}, AMBIGUOUS.matcher(sku).find())
        .toString()
        .replace(";", "%3B");
  }
}
