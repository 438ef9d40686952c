/**
 * What the filters know of a request: its body, form, key header and log context, and whether it
 * may be sent again after a failure.
 */
package org.justonce.http;
