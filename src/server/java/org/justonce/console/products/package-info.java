/** The pages of products. */
package org.justonce.console.products;
