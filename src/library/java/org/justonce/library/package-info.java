/**
 * What the layers need as a guest in another application, and only {@code justonce-layers} has:
 * their set-up and its checks, a scope for the keys of each caller, what keeps ordinary code as it
 * is under a key, and error responses for protected operations alone. No part of the archive.
 */
package org.justonce.library;
