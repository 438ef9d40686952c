/** The metrics and OpenAPI endpoints for servers other than Open Liberty, which has its own. */
package org.justonce.portability;
