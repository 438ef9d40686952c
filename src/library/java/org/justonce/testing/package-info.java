/**
 * Test doubles, with which a host tests its code without a server, a database or a broker. They
 * check their arguments with the code of the real beans, but know no transactions.
 */
package org.justonce.testing;
