package org.justonce.inquiry;

/**
 * Which page of a sorted list is wanted.
 *
 * @param after as {@link Sort#cursor} of the last row of the page before; null for the first page
 * @param limit at least 1
 */
public record Paging(Sort sort, String after, int limit) {}
