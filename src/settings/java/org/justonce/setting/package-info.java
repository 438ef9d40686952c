/**
 * The table of settings, and the interface of the {@code check} command. This package is in the
 * launcher and in the WAR, and uses only the JDK.
 */
package org.justonce.setting;
