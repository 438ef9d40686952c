/**
 * What operators do, for scripts and for the console: the admin API, open to the role {@code ops}
 * only, its commands, and the record of who did what. It translates; the rules are the services'
 * own. {@code ArchitectureTest} lists what it may use.
 */
package org.justonce.admin;
