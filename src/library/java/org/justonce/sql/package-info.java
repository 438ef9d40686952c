/**
 * What {@link org.justonce.platform.Database} needs to run the statements that JPA cannot express,
 * and the values as the databases store them.
 */
package org.justonce.sql;
