/** The REST application, its error pages, and the checks of HTTP itself. */
package org.justonce.application.http;
