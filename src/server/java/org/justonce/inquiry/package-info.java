/**
 * Queries for operators: the global search, the lists of disputes and audit entries, backlog
 * counts, and hourly statistics. Nothing here changes business data.
 */
package org.justonce.inquiry;
