/** The pages of orders, payments and providers. */
package org.justonce.console.orders;
