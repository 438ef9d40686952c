/** The smallest application that uses {@code justonce-layers}: no login, no tenant, no web.xml. */
package org.example.notes;
