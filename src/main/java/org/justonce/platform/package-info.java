/**
 * What the layers stand on: problem details, request bodies, the database's dialect and failures,
 * periodic work, purges, log, traces, metrics, identifiers, and the caller's tenant. It ships in
 * the libraries, knows no business, and uses no other package of this application.
 */
package org.justonce.platform;
