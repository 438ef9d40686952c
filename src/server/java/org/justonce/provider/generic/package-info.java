/** The adapter for Justonce's own payment provider protocol: JSON over HTTP, Standard Webhooks. */
package org.justonce.provider.generic;
