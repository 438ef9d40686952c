/**
 * The resource adapter for Open Liberty and Payara. It belongs to the server, not to the WAR, and
 * uses only Artemis.
 */
package org.justonce.adapter;
