/** The log, and the request, message and trace that each line belongs to. */
package org.justonce.log;
