/** The table of settings. It is in the launcher and in the WAR, and uses only the JDK. */
package org.justonce.setting;
