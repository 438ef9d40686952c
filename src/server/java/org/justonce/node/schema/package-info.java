/** Migrates the schema, checks the database at startup, and monitors its replication and disk. */
package org.justonce.node.schema;
