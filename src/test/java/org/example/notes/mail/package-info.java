/** The resources with which the notes example uses the inbox, the outbox and JMS. */
package org.example.notes.mail;
