package org.justonce.outbound;

import java.util.List;
import java.util.Map;

/**
 * The response to an outbound HTTP request, read fully into memory.
 *
 * @param headers keyed by lower-case name
 */
@SuppressWarnings("ArrayRecordComponent") // It is never compared, and its bytes are only read.
public record OutboundResponse(int statusCode, Map<String, List<String>> headers, byte[] body) {}
