/**
 * The fixtures that integration tests share: servers, databases, brokers and their clients. This
 * package depends on no package of integration tests.
 */
package org.justonce.it.rig;
