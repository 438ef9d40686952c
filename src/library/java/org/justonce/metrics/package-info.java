/** Counters, gauges and timers, on the server's MicroProfile Metrics or without them. */
package org.justonce.metrics;
