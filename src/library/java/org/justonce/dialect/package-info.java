/**
 * What differs between the databases: each one's SQL, and what its errors mean. Uses {@code
 * container} and {@code text}.
 */
package org.justonce.dialect;
