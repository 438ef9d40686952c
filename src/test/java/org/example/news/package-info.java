/** An application that only sends events. The tests deploy it twice on one schema. */
package org.example.news;
