/** The query parameters and the pages of lists in a REST API. */
package org.justonce.paging;
