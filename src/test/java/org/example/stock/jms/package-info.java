/** The JMS listeners of the stock example. In an EAR, they belong to the EJB jar. */
package org.example.stock.jms;
