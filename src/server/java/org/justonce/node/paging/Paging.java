package org.justonce.node.paging;

/**
 * A request for one page of a sorted list.
 *
 * @param after the {@link Sort#cursor} of the previous page's last row; null for the first page
 * @param limit the page size, at least 1
 */
public record Paging(Sort sort, String after, int limit) {}
