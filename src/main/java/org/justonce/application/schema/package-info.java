/** Migration of the schema, and the checks of the database at the start. */
package org.justonce.application.schema;
