/** What the application needs beside its business. Uses {@code setting} and {@code platform}. */
package org.justonce.application;
