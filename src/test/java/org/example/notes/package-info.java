/** The smallest application on the idempotency and messaging libraries. It has no web.xml. */
package org.example.notes;
