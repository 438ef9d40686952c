/** Transactional beans that write and then throw an Error, for a test archive of the service. */
package org.justonce.it.archive.halfway;
