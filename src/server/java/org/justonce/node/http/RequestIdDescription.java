package org.justonce.node.http;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.models.Operation;
import org.eclipse.microprofile.openapi.models.PathItem;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.justonce.http.RequestContext;
import org.justonce.platform.ProblemType;
import org.justonce.problem.OpenApiContribution;

/**
 * Describes in the OpenAPI document that each answer tells by which id the log knows its request.
 */
@ApplicationScoped
public class RequestIdDescription implements OpenApiContribution {

  @Override
  public List<? extends ProblemType> problems(PathItem.HttpMethod method, String path) {
    return List.of();
  }

  @Override
  public void complete(PathItem.HttpMethod method, String path, Operation operation) {
    operation
        .getResponses()
        .getAPIResponses()
        .values()
        .forEach(
            response ->
                response.addHeader(
                    RequestContext.REQUEST_ID,
                    OASFactory.createHeader()
                        .description(
                            "of this request, not of the first one whose answer is repeated: the one"
                                + " that was sent, if it has 1 to 128 of the characters A-Z a-z 0-9 . _ ~ : / @ -")
                        .schema(OASFactory.createSchema().addType(Schema.SchemaType.STRING))));
  }
}
