/**
 * The example of src/docs/reuse/library.md. A customer orders a book by REST, a message asks for
 * its shipment, and a servlet issues the month's invoice. Each writes one line into a ledger. To
 * stay short, it lets customers name themselves; a real shop takes the name from the login.
 */
package org.example.bookshop;
