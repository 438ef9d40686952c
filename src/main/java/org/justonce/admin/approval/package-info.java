/** Four eyes: large amounts that an operator moves wait for a second person. */
package org.justonce.admin.approval;
