package org.ftqueue.shell.command.cert;

import java.time.Duration;
import java.time.Instant;
import org.ftqueue.certificate.CertificateAuthority;
import org.ftqueue.certificate.Validity;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.InUnit;
import org.ftqueue.shell.invocation.Invocation;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** How long a certificate is good. */
public final class LifetimeOption {
    private static final int MOST_DAYS = 36_500;

    /** Without {@code --days}, the user is told if the CA ends sooner. */
    private static final int SHORT_BELOW_DAYS = 365;

    /** The clock of another machine may be behind this one's, and certificates are used at once. */
    private static final Duration BEFORE_NOW = Duration.ofHours(1);

    @Option(
            names = "--days",
            converter = InUnit.Days.class,
            paramLabel = "N",
            description = "Validity in days (default: 3650 for a CA; other certificates last as long as their CA).")
    private @Nullable Integer days;

    LifetimeOption() {}

    /** @param days null for the default */
    public LifetimeOption(@Nullable Integer days) {
        this.days = days;
        var unused = ofAuthority();
    }

    /** Returns the validity of a CA, from now on. */
    Validity ofAuthority() {
        return orElse(CertInit.DAYS);
    }

    /**
     * Returns the validity of a certificate that this CA issues now. Without {@code --days}, it ends with the CA: a stolen key is
     * revoked, whereas a forgotten renewal would stop the cluster.
     *
     * @throws Failure if the CA has expired
     */
    Validity within(CertificateAuthority authority, Invocation shell) {
        Validity wanted = orElse(SHORT_BELOW_DAYS);
        Instant end = authority.identity().certificate().getNotAfter().toInstant();
        if (!end.isAfter(Instant.now())) {
            throw Failure.configuration("the CA certificate expired on " + end + "; 'ftq cert renew FILE' renews it");
        } else if (!end.isAfter(wanted.until())) {
            shell.output().remark("the certificate expires with the CA certificate, on " + end);
        } else if (days != null) {
            return wanted;
        }
        return new Validity(wanted.from(), end);
    }

    private Validity orElse(int usualDays) {
        if (days != null && (days < 1 || days > MOST_DAYS)) {
            throw Failure.usage("--days is 1 to " + MOST_DAYS + ", not " + days);
        }
        Instant now = Instant.now();
        return new Validity(now.minus(BEFORE_NOW), now.plus(Duration.ofDays(days == null ? usualDays : days)));
    }
}
