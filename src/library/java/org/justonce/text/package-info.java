/** Strict JSON, hashes, opaque tokens, and the rules for text that is stored. */
package org.justonce.text;
