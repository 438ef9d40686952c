/** The main job on each server and database, and the shipped WAR and jar. */
package org.justonce.it.servers;
