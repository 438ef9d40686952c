/** What the application needs beside its business. Uses {@code platform} only. */
package org.justonce.application;
