/** An application whose list of JAX-RS classes leaves out providers of the library. */
package org.example.notes.listing;
