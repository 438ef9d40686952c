package org.justonce.outbound;

import java.net.URI;
import java.util.Map;

/** An outbound HTTP request. An empty string as the body means that no body is sent. */
public record OutboundRequest(String method, URI uri, Map<String, String> headers, String body) {}
