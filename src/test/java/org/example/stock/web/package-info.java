/** The REST resources of the stock example. In an EAR, they form the WAR. */
package org.example.stock.web;
