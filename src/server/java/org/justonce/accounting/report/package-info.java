/** The daily totals and the money check, which are computed from the current rows. */
package org.justonce.accounting.report;
