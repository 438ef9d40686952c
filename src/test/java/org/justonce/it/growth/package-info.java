/** Tests that the cost of requests, pages and jobs does not grow with the number of orders. */
package org.justonce.it.growth;
