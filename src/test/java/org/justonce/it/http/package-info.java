/** The API layer on the wire: keys, replays, errors and malformed requests. */
package org.justonce.it.http;
