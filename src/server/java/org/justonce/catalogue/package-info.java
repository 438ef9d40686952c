/** Products, their prices and their stock. */
package org.justonce.catalogue;
