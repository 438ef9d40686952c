/**
 * An application that lists its JAX-RS classes explicitly and leaves out providers of the library.
 */
package org.example.notes.listing;
