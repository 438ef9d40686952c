/**
 * Joins the library to its host, the application that has the jar: the CDI extension, the Jakarta
 * REST feature and the servlet initializer. {@code check} stops an unsafe start, and {@code
 * interception} follows the host's operations.
 */
package org.justonce.library;
