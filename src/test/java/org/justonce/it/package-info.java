/**
 * Black-box tests: real server processes, asked over HTTP and JMS as clients ask them, and looked
 * at from the database.
 *
 * <p>Classes run one after another on one thread, and beside them those that are {@link
 * org.justonce.it.rig.OwnServers}. A class may be that if it touches no server, database, broker or
 * other resource of other classes, counts nothing that they add to and judges no time; a class that
 * must have the machine for itself is {@code @Isolated}.
 */
package org.justonce.it;
