package org.justonce.gateway;

/**
 * The identity of a client of the gateway.
 *
 * @param name null on a path that needs no login
 * @param tenant null if the client has no tenant
 * @param scope the namespace of the client's idempotency keys, 1 to 64 characters
 */
record Caller(String name, String tenant, String scope) {}
