/**
 * The launcher of {@code justonce-server.jar}. It checks the settings, unpacks Open Liberty with
 * the application, and runs it. It uses only the package {@code setting}, and is not in the WAR.
 */
package org.justonce.launcher;
