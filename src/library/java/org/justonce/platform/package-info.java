/**
 * The types that hosts name in their code and descriptors, and those in their signatures: problems,
 * the caller's tenant, two servlet filters, {@code Database} and {@code Log}. They cannot move
 * without breaking hosts. New types go to the package of their job, such as {@code problem}, {@code
 * http} or {@code sql}.
 */
package org.justonce.platform;
