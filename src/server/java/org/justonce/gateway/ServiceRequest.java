package org.justonce.gateway;

import java.util.List;
import org.justonce.idempotency.replay.StoredResponse.Header;

/** An HTTP request to an upstream service. The target is its percent-encoded path and query. */
record ServiceRequest(String method, String target, List<Header> headers, Upload body) {}
