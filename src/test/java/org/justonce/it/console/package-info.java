/** Tests of the admin console, by plain HTTP and in a browser. */
package org.justonce.it.console;
