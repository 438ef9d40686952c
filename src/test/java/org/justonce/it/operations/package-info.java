/** Tests of the admin API, security, health, metrics, logs and traces. */
package org.justonce.it.operations;
