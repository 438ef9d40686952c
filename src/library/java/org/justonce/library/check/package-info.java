/**
 * Stops the start of a host that lacks a table, a provider or a safe database setting, and says
 * what to change.
 */
package org.justonce.library.check;
