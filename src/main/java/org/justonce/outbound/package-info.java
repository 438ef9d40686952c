/** The HTTP client for all calls to other systems, and its proxy. */
package org.justonce.outbound;
