/**
 * What Open Liberty has and other servers lack: the pages of metrics and of OpenAPI, and a check of
 * settings.
 */
package org.justonce.portability;
