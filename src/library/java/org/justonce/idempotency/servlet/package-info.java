/**
 * What only a servlet filter can do: release a request whatever has happened to it, and hold back
 * what an operation writes directly into the servlet response.
 */
package org.justonce.idempotency.servlet;
