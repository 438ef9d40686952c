/** A shop that calls Justonce through the client library. The manual shows its code. */
package org.example.shop;
