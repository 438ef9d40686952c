/**
 * Who calls: the one authentication mechanism, API keys, how they come and go, and roles. Uses
 * {@code application} and {@code platform}.
 */
package org.justonce.security;
