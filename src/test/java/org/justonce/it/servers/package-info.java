/** Tests on each application server and database, and tests of the shipped WAR and jar. */
package org.justonce.it.servers;
