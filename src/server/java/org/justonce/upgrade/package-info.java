/**
 * The background jobs that complete the data of older releases: links by id, and journal entries.
 */
package org.justonce.upgrade;
