/** The libraries in other applications, and clients of the API. */
package org.justonce.it.library;
