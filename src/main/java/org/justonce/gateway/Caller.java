package org.justonce.gateway;

/**
 * Who calls through the gateway.
 *
 * @param name null on an open path
 * @param tenant null when it has none
 * @param scope of its keys, 1 to 64 characters
 */
record Caller(String name, String tenant, String scope) {}
