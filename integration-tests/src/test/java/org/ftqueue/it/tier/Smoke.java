package org.ftqueue.it.tier;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/** Puts an integration test of a main promise into {@code mvn verify}. Without it, a test runs with {@code -Pci}. */
@Tag("smoke")
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
public @interface Smoke {}
