/**
 * The statements that JPA cannot express, on the connection of the current transaction, and the
 * values as the databases store them.
 */
package org.justonce.sql;
