/**
 * What only WildFly and Payara need: the metrics and OpenAPI endpoints that Open Liberty has
 * itself, and Payara's port and log.
 */
package org.justonce.otherservers;
