package org.ftqueue.shell.command.cert;

import java.time.Duration;
import java.time.Instant;
import org.ftqueue.certificate.Validity;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.InUnit;
import picocli.CommandLine.Option;

/** How long a certificate is good. */
final class LifetimeOption {
    private static final int MOST_DAYS = 36_500;
    /** The clock of another machine may be behind this one's, and certificates are used at once. */
    private static final Duration BEFORE_NOW = Duration.ofHours(1);

    @Option(
            names = "--days",
            converter = InUnit.Days.class,
            paramLabel = "N",
            description = "Validity in days (default: 3650 for a CA, 365 for other certificates).")
    private Integer days;

    /** From now on. */
    Validity orElse(int usualDays) {
        if (days != null && (days < 1 || days > MOST_DAYS)) {
            throw Failure.usage("--days is 1 to " + MOST_DAYS + ", not " + days);
        }
        return fromNow(days == null ? usualDays : days);
    }

    static Validity fromNow(int days) {
        Instant now = Instant.now();
        return new Validity(now.minus(BEFORE_NOW), now.plus(Duration.ofDays(days)));
    }
}
