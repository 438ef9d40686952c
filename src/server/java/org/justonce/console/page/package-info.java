/** The shared building blocks of console pages: parameters, lists, links and formatting. */
package org.justonce.console.page;
