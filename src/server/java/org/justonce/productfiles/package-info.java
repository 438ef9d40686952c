/**
 * Imports products from CSV and xlsx files, with a preview, and exports them. Uses {@code
 * catalogue}, {@code spreadsheet}, {@code idempotency}, {@code security}, {@code application} and
 * {@code platform}.
 */
package org.justonce.productfiles;
