/**
 * The types that hosts name in their code and descriptors: problems, the caller's tenant, and two
 * servlet filters. The work behind them is done in packages such as {@code problem} and {@code
 * http}.
 */
package org.justonce.platform;
