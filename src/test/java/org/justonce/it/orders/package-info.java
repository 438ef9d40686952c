/** Orders, products and their files. */
package org.justonce.it.orders;
