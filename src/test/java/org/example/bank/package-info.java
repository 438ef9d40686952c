/**
 * An application written against versions 1.0.0 and 1.1.0 of the library. Their results are
 * recorded, so its behaviour must not be changed.
 */
package org.example.bank;
