package org.justonce.it.compat;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.fixture.JsonText;

/** Tests that {@link PublishedApi} tells breaking API changes from compatible ones. */
class PublishedApiTest {

  private static final String REQUEST = "POST /orders/{} request application/json";
  private static final String RESPONSE = "POST /orders/{} answer:200 application/json";

  private static final String DOCUMENT =
      """
      {"paths": {"/orders/{id}": {"post": {
        "parameters": [
          {"name": "id", "in": "path", "required": true, "schema": {"type": "string"}},
          {"name": "dry", "in": "query", "schema": {"type": "boolean"}}],
        "requestBody": {"content": {"application/json": {"schema": {"type": "object",
          "additionalProperties": false, "required": ["sku"], "properties": {
            "sku": {"type": "string"},
            "size": {"type": "string", "enum": ["S", "not S"]},
            "tags": {"type": "array", "items": {"type": "string"}},
            "notes": {"type": "object", "additionalProperties": {"type": "string"}}}}}}},
        "responses": {
          "200": {"headers": {"ETag": {"schema": {"type": "string"}}},
            "content": {"application/json": {"schema": {"type": "object", "required": ["id"],
              "properties": {"id": {"type": "string", "format": "uuid"},
                "lines": {"type": "array", "items": {"type": "object", "properties": {
                  "price": {"type": "integer"}}}}}}}}},
          "404": {"content": {"application/problem+json": {
            "schema": {"type": "object", "properties": {"code": {"type": "string"}}},
            "examples": {"order-not-found": {"value": {}}}}}}}}}}}""";

  private static PublishedApi api(String json) {
    return PublishedApi.fromOpenApi(JsonText.object(json));
  }

  /** Returns the breaking changes caused by replacing a string in the sample document. */
  private static List<String> breakingChanges(String before, String after) {
    assertThat(DOCUMENT).contains(before);
    return api(DOCUMENT).breakingChangesIn(api(DOCUMENT.replace(before, after)));
  }

  @Test
  void theApiIsWrittenAsLinesAndParsedBack() {
    PublishedApi api = api(DOCUMENT);
    assertThat(api.lines())
        .containsExactly(
            "POST /orders/{}",
            RESPONSE.replace(" application/json", ""),
            RESPONSE + ": object",
            RESPONSE + " id: required string(uuid)",
            RESPONSE + " lines: array",
            RESPONSE + " lines[]: object",
            RESPONSE + " lines[].price: integer",
            "POST /orders/{} answer:200 header:ETag: string",
            "POST /orders/{} login",
            "POST /orders/{} path:1: required string",
            "POST /orders/{} query:dry: boolean",
            "POST /orders/{} request",
            REQUEST + ": object",
            REQUEST + " notes: object",
            REQUEST + " notes.*: string",
            REQUEST + " size: string =S =not S",
            REQUEST + " sku: required string",
            REQUEST + " tags: array",
            REQUEST + " tags[]: string",
            "problem",
            "problem 404 order-not-found",
            "problem application/problem+json: object",
            "problem application/problem+json code: string");
    assertThat(PublishedApi.parse(api.lines())).isEqualTo(api);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          "post"             | "put"               | POST /orders/{} is gone
          "name": "dry"      | "name": "try"       | POST /orders/{} query:dry is gone
          "size":            | "width":            | POST /orders/{} request application/json size is gone
          "S",               |                     | POST /orders/{} request application/json size may not be S any more
          "200"              | "201"               | POST /orders/{} answer:200 is gone
          "ETag"             | "Expires"           | POST /orders/{} answer:200 header:ETag is gone
          "price"            | "cost"              | POST /orders/{} answer:200 application/json lines[].price is gone
          "order-not-found"  | "not-found"         | problem 404 order-not-found is gone
          {"code"            | {"kind"             | problem application/problem+json code is gone
          """)
  void aRemovedElementIsReportedWithoutItsChildren(String before, String after, String expected) {
    assertThat(breakingChanges(before, after == null ? "" : after)).containsExactly(expected);
  }

  @Test
  void aRemovedMediaTypeIsReported() {
    assertThat(breakingChanges("application/json", "text/json"))
        .containsExactly(RESPONSE + " is gone", REQUEST + " is gone");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          "in": "query",      | "in": "query", "required": true,            | query:dry is required now
          "requestBody": {    | "requestBody": {"required": true,           | request is required now
          "required": ["sku"] | "required": ["sku", "size"]                 | request application/json size is required now
          {"post": {          | {"post": {"security": [{"apiKey": []}],     | login is required now
          "parameters": [     | "parameters": [{"name": "X", "in": "header", "required": true, "schema": {}}, | header:X is new and required
          """)
  void aNewlyRequiredElementIsReported(String before, String after, String expected) {
    assertThat(breakingChanges(before, after)).containsExactly("POST /orders/{} " + expected);
  }

  @Test
  void aNewRequestFieldMayBeRequiredOnlyInsideANewObject() {
    String field = "\"sku\": {\"type\": \"string\"}";
    assertThat(
            breakingChanges(
                field,
                field
                    + """
                    , "ship": {"type": "object", "required": ["to"], "properties": {
                      "to": {"type": "string"}}}"""))
        .isEmpty();
    assertThat(
            breakingChanges(
                "\"required\": [\"sku\"], \"properties\": {",
                """
                "required": ["sku", "ship"], "properties": {"ship": {"type": "object",
                  "required": ["to"], "properties": {"to": {"type": "string"}}},"""))
        .containsExactly(REQUEST + " ship is new and required");
  }

  @Test
  void anIntegerOfARequestMayBecomeInt64AndNothingNarrower() {
    String parameter = "{\"type\": \"boolean\"}";
    PublishedApi unsizedApi = api(DOCUMENT.replace(parameter, "{\"type\": \"integer\"}"));
    String int64Document =
        DOCUMENT.replace(parameter, "{\"type\": \"integer\", \"format\": \"int64\"}");

    assertThat(unsizedApi.breakingChangesIn(api(int64Document))).isEmpty();
    assertThat(unsizedApi.breakingChangesIn(api(int64Document.replace("int64", "int32"))))
        .hasSize(1);
  }

  @Test
  void aChangedTypeIsReported() {
    assertThat(
            breakingChanges(
                "\"dry\", \"in\": \"query\", \"schema\": {\"type\": \"boolean\"",
                "\"dry\", \"in\": \"query\", \"schema\": {\"type\": \"integer\""))
        .containsExactly("POST /orders/{} query:dry may not be boolean any more, only [integer]");
    assertThat(breakingChanges("\"format\": \"uuid\"", "\"format\": \"uri\""))
        .containsExactly(RESPONSE + " id may be string(uri) now, not only [string(uuid)]");
    assertThat(
            breakingChanges(
                "\"price\": {\"type\": \"integer\"}",
                "\"price\": {\"type\": [\"integer\", \"null\"]}"))
        .containsExactly(RESPONSE + " lines[].price may be null now, not only [integer]");
    assertThat(
            breakingChanges(
                "\"additionalProperties\": {\"type\": \"string\"}",
                "\"additionalProperties\": {\"type\": \"integer\"}"))
        .containsExactly(REQUEST + " notes.* may not be string any more, only [integer]");
    assertThat(
            breakingChanges(
                "\"sku\": {\"type\": \"string\"",
                "\"sku\": {\"type\": \"string\", \"enum\": [\"a\"]"))
        .containsExactly(REQUEST + " sku may only be one of [a] now");
  }

  @Test
  void aRequiredResponseFieldMustStayRequired() {
    assertThat(breakingChanges("\"required\": [\"id\"],", ""))
        .containsExactly(RESPONSE + " id may be missing now");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          "post": {            | "get": {"responses": {}}, "post": {
          "parameters": [      | "parameters": [{"name": "X", "in": "header", "schema": {}},
          "S",                 | "S", "L",
          , "enum": ["S", "not S"] |
          "required": ["sku"], |
          "required": ["id"],  | "required": ["id", "lines"],
          "200":               | "202": {}, "200":
          "price":             | "currency": {"type": "string"}, "price":
          """)
  void additionsAndRelaxedConstraintsAreCompatible(String before, String after) {
    assertThat(breakingChanges(before, after == null ? "" : after)).isEmpty();
  }

  @Test
  void aPathParameterMayBeRenamed() {
    String renamed =
        DOCUMENT.replace("{id}", "{order}").replace("\"id\", \"in\"", "\"order\", \"in\"");
    assertThat(api(renamed)).isEqualTo(api(DOCUMENT));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'$ref': '#/components/schemas/Size'}",
        "{'$ref': '#/components/schemas/Alias'}",
        "{'allOf': [{'$ref': '#/components/schemas/Text'}, {'enum': ['L', 'S', null]}]}",
        "{'oneOf': [{'type': 'null'}, {'type': 'string', 'enum': ['S', 'L']}]}",
        "{'anyOf': [{'const': 'S', 'type': 'string'}, {'const': 'L', 'type': 'string'}, {'type': 'null'}]}",
        "{'type': 'string', 'nullable': true, 'enum': ['S', 'L']}"
      })
  void equivalentSchemasAreNormalizedAlike(String schema) {
    assertThat(apiWithRequestSchema(schema).lines())
        .contains("POST /sizes request application/json: null string =L =S =null");
  }

  private static PublishedApi apiWithRequestSchema(String schema) {
    return api(
        """
        {'paths': {'/sizes': {'post': {
          'requestBody': {'$ref': '#/components/requestBodies/Size'},
          'responses': {}}}},
        'components': {
          'requestBodies': {'Size': {'content': {'application/json': {'schema': %s}}}},
          'schemas': {
            'Alias': {'$ref': '#/components/schemas/Size'},
            'Text': {'type': ['string', 'null']},
            'Size': {'type': ['string', 'null'], 'enum': ['S', 'L', null]},
            'Tree': {'type': 'object', 'additionalProperties': false, 'required': ['name'],
              'properties': {'name': {'type': 'string'},
                'branches': {'type': 'array', 'items': {'$ref': '#/components/schemas/Tree'}}}}}}}"""
            .formatted(schema)
            .replace('\'', '"'));
  }

  @Test
  void aFieldIsRequiredOnlyIfAllAlternativesRequireIt() {
    PublishedApi api =
        apiWithRequestSchema(
            """
            {'oneOf': [
              {'type': 'object', 'additionalProperties': false, 'required': ['action', 'order'],
                'properties': {'action': {'const': 'apply'}, 'order': {'type': 'string'}}},
              {'type': 'object', 'additionalProperties': false, 'required': ['action'],
                'properties': {'action': {'const': 'refund'}}}]}""");
    assertThat(api.lines())
        .contains(
            "POST /sizes request application/json action: required string =apply =refund",
            "POST /sizes request application/json order: string");
  }

  @Test
  void aRecursiveSchemaIsTheSameReferencedOrInlined() {
    PublishedApi referenced = apiWithRequestSchema("{'$ref': '#/components/schemas/Tree'}");
    PublishedApi inlined =
        apiWithRequestSchema(
            """
            {'type': 'object', 'additionalProperties': false, 'required': ['name'],
              'properties': {'name': {'type': 'string'},
                'branches': {'type': 'array', 'items': {'$ref': '#/components/schemas/Tree'}}}}""");
    assertThat(referenced).isEqualTo(inlined);
    assertThat(referenced.lines())
        .contains("POST /sizes request application/json branches[].name: required string");
  }
}
