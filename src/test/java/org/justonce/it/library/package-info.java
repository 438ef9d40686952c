/** Tests of the libraries inside other applications, and of API clients. */
package org.justonce.it.library;
