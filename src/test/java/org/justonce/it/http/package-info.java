/** Tests of the API layer over HTTP: idempotency keys, replays, errors and malformed requests. */
package org.justonce.it.http;
