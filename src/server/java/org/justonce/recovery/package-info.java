/**
 * Detects database restores and failovers that may have lost commits, and reports each until an
 * operator has checked the consequences. May use {@code application}, {@code setting} and {@code
 * platform}.
 */
package org.justonce.recovery;
