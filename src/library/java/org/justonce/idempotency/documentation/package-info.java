/** Tells callers how keys work here: the policy page, and the OpenAPI document. */
package org.justonce.idempotency.documentation;
