/** The resources of the admin API. */
package org.justonce.admin.api;
