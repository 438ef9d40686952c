package org.justonce.incontainer;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.it.rig.RunOrder;

/**
 * The tests of the class run inside the server: on PostgreSQL in the default build, on Derby with
 * {@code -Planding}.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("in-container")
@Order(RunOrder.FIRST)
@ExtendWith(ArquillianExtension.class)
@interface InContainer {}
