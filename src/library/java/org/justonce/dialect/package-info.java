/** What differs between the databases: each one's SQL, and what its errors mean. */
package org.justonce.dialect;
