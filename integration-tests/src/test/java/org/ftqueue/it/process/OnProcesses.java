package org.ftqueue.it.process;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Order;

/**
 * Gives one test of a {@code Desk} or a shared {@code Scenario} the {@link SharedCluster#PROCESSES}. If its class is ordered by
 * annotation, it runs last, so that the processes do not idle beside the other tests.
 */
@Order(Integer.MAX_VALUE)
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface OnProcesses {}
