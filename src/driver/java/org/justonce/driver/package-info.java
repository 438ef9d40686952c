/**
 * What the PostgreSQL driver loads by name. It is in a jar beside the driver, not in the WAR, and
 * uses only the JDK.
 */
package org.justonce.driver;
