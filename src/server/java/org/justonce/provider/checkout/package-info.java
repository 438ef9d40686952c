/** Opens payment pages for orders at providers, and tracks each attempt to do so. */
package org.justonce.provider.checkout;
