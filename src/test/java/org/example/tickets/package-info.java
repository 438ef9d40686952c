/**
 * An application that is not Justonce: it sells tickets, and gets the API and the message layer
 * from the library's jar. What src/docs/reference/library.md shows is taken from here.
 */
package org.example.tickets;
