/**
 * What a node needs beside its business: settings, readiness, HTTP, JSON, paging, jobs and the
 * schema.
 */
package org.justonce.node;
