/**
 * What the lines of {@link org.justonce.platform.Log} belong to: a request or message, its trace,
 * or an outage.
 */
package org.justonce.log;
