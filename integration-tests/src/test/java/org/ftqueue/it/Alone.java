package org.ftqueue.it;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * A class of tests that has the machine for itself: it keeps the processors or the disk busy, so that nodes of other tests
 * would lose their leader. The others, which mostly wait, run in several JVMs at once.
 */
@Tag("alone")
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface Alone {}
