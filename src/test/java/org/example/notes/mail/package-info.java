/** What makes the application of notes a user of the message layer. */
package org.example.notes.mail;
