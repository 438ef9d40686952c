/**
 * Writes problems (RFC 9457), serves their pages, and gives them their place in an OpenAPI
 * document.
 */
package org.justonce.problem;
