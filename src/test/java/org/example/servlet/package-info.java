/**
 * Example operations that respond through the servlet API, as code that predates Jakarta REST does.
 */
package org.example.servlet;
