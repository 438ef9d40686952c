/** Ways to lose the protection, each for an archive of its own. */
package org.example.stock.odd;
