/** The admin API, security, health, metrics, logs and traces. */
package org.justonce.it.operations;
