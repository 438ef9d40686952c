/** Strict reading of JSON requests into commands, with all errors at once. */
package org.justonce.node.json;
