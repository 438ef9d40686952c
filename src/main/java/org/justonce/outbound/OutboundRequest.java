package org.justonce.outbound;

import java.net.URI;
import java.util.Map;

/** A request whose body is in memory; an empty body is none. */
public record OutboundRequest(String method, URI uri, Map<String, String> headers, String body) {}
