/** Crashes, outages, full disks and the chaos tests. */
package org.justonce.it.chaos;
