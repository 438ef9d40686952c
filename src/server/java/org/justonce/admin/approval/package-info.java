/** The four-eyes principle: an operator needs a second person's approval to move large amounts. */
package org.justonce.admin.approval;
