/**
 * The application's own two filters. A request passes {@link org.justonce.web.EntryFilter} before
 * it is routed, and {@link org.justonce.web.ResourceFilter} around its resource method.
 */
package org.justonce.web;
