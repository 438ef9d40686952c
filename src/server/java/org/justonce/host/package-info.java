/** The beans by which the server, as a host of the library, replaces some of its defaults. */
package org.justonce.host;
