/**
 * What the filters know of a request: its body, form, key header and log context, and the rows that
 * it will lock.
 */
package org.justonce.http;
