/**
 * Tests of the exactly-once guarantees on each server and database, and of the shipped WAR and jar.
 */
package org.justonce.it.servers;
