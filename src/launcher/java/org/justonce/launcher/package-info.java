/**
 * The launcher of {@code justonce-server.jar}. It checks the settings, unpacks Open Liberty with
 * the application, and runs it. {@code DevelopmentServer} supervises {@code ./mvnw liberty:run} in
 * the same way. The package uses only {@code setting}, and is not in the WAR.
 */
package org.justonce.launcher;
