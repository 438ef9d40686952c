/**
 * What operators ask of the database across all tenants: a search for any id, sorted lists, what
 * waits for them, and figures by hour. It changes no business data.
 */
package org.justonce.inquiry;
