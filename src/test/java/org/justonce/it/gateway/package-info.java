/** The gateway in front of another service. */
package org.justonce.it.gateway;
