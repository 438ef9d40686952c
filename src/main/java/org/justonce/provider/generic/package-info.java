/** The adapter for the generic protocol: JSON over HTTP, with Standard Webhooks. */
package org.justonce.provider.generic;
