/**
 * What operators see and set: the records, the fail-fast switch, figures, and the check of the
 * settings.
 */
package org.justonce.idempotency.administration;
