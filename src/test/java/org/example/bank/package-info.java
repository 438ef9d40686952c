/**
 * A sample application written against versions 1.0.0 and 1.1.0 of the library. Tests compare it
 * with results recorded on those versions, so its behaviour must not be changed.
 */
package org.example.bank;
