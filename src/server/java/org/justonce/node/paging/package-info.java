/** Lists that are filtered and read page by page. */
package org.justonce.node.paging;
