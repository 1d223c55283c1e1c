package org.ftqueue;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks a test that mounts file systems, creates namespaces or acts as another user. It runs with {@code -Pci} and
 * {@code -Pfull}, if root starts Maven.
 */
@Tag(NeedsRoot.TAG)
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
public @interface NeedsRoot {
    /** The JUnit tag. */
    String TAG = "root";
}
