/**
 * The example shop: a cart, a checkout through the Java client, and a webhook that ships each paid
 * order once. Read {@link org.justonce.demo.shop.Shop}, then {@link
 * org.justonce.demo.shop.Shipping}.
 */
package org.justonce.demo.shop;
