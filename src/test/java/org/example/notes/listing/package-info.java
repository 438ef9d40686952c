/** An application that lists its classes and has forgotten those of the library. */
package org.example.notes.listing;
