package org.justonce.gateway;

import java.util.List;
import org.justonce.idempotency.StoredAnswer.Header;

/**
 * An HTTP request from the gateway to a service.
 *
 * @param target path and query, percent-encoded
 */
record ServiceRequest(String method, String target, List<Header> headers, Upload body) {}
