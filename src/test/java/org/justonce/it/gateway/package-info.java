/** Integration tests of the gateway in front of another HTTP service. */
package org.justonce.it.gateway;
