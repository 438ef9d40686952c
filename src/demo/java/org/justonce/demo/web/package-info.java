/**
 * A thin layer over the JDK's HTTP server, which stands in for a web framework in the test provider
 * and the example shop.
 */
package org.justonce.demo.web;
