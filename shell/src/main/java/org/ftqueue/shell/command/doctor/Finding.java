package org.ftqueue.shell.command.doctor;

import java.util.Objects;

/**
 * What a check found out about one thing.
 *
 * @param check   name of the check
 * @param subject what was looked at: a node, a file, a port
 * @param finding what is the case
 * @param remedy  what to do; empty if there is nothing to do
 */
public record Finding(String check, String subject, Verdict verdict, String finding, String remedy) {

    public Finding {
        Objects.requireNonNull(check, "check");
        Objects.requireNonNull(subject, "subject");
        Objects.requireNonNull(finding, "finding");
        if (verdict != Verdict.OK && remedy.isEmpty()) {
            throw new IllegalArgumentException("what is not well has a remedy: " + finding);
        }
    }
}
