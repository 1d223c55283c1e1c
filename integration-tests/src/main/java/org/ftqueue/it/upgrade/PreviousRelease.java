package org.ftqueue.it.upgrade;

import org.ftqueue.it.process.ClassArchive;

/** Builds the previous release and its CDS archive before a test needs them. The system property {@code ftq.repository} names the clone. */
final class PreviousRelease {
    private PreviousRelease() {}

    public static void main(String[] arguments) {
        ClassArchive.of(Release.PREVIOUS.distribution(System.out::println));
    }
}
