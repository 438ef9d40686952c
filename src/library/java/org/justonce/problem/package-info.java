/**
 * The problems that any operation can respond with (RFC 9457), their pages, and their place in an
 * OpenAPI document.
 */
package org.justonce.problem;
