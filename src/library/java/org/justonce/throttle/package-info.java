/**
 * Shares a node's capacity: fair permits for tenants, and backpressure while the outbox is behind.
 */
package org.justonce.throttle;
