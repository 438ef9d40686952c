/** The listeners of the application {@code stock}. In an EAR, part of its EJB jar. */
package org.example.stock.jms;
