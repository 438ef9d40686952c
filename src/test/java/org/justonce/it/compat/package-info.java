/** What releases and the manual promise: API, settings, metrics, library types and stored data. */
package org.justonce.it.compat;
