/** What Open Liberty has and other servers lack: the pages of metrics and of OpenAPI. */
package org.justonce.portability;
