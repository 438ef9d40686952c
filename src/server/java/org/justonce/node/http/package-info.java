/** The REST application, its error pages, file transfer and HTTP header validation. */
package org.justonce.node.http;
