package org.justonce.application.paging;

/**
 * A request for one page of a sorted list.
 *
 * @param after the {@link Sort#cursor} of the last row of the previous page; null for the first
 *     page
 * @param limit at least 1
 */
public record Paging(Sort sort, String after, int limit) {}
