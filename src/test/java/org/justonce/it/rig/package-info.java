/** What the topics share: servers, databases, brokers and their clients. It uses no topic. */
package org.justonce.it.rig;
