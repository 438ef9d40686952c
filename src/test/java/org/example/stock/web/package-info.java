/** The operations of the application {@code stock}. In an EAR, its WAR. */
package org.example.stock.web;
