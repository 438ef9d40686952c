/** The HTTP client for all calls to other systems, its proxy, and the switch that stops calls. */
package org.justonce.outbound;
