/**
 * Tests of compatibility with earlier releases and the manual: API, settings, metrics, library
 * types and stored data.
 */
package org.justonce.it.compat;
