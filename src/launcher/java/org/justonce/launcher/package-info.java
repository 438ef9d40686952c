/**
 * What {@code java -jar justonce-server.jar} runs: checks the settings, unpacks Open Liberty with
 * the application, and runs it. Uses only {@code setting}, and is no part of the archive.
 */
package org.justonce.launcher;
