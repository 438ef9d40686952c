package org.justonce.gateway;

import java.util.List;
import org.justonce.idempotency.StoredAnswer.Header;

/**
 * What is sent to a service.
 *
 * @param target path and query, percent-encoded
 * @param body empty for none
 */
@SuppressWarnings("ArrayRecordComponent") // never compared, and too large to copy
record ServiceRequest(String method, String target, List<Header> headers, byte[] body) {}
