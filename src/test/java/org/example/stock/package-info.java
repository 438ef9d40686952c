/** Entities and services of an application that knows nothing of keys. In an EAR, its EJB jar. */
package org.example.stock;
