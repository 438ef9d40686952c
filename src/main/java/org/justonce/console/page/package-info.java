/** What all pages are made of. */
package org.justonce.console.page;
