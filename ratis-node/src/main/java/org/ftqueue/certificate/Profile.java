package org.ftqueue.certificate;

import java.util.List;
import java.util.Objects;
import javax.security.auth.x500.X500Principal;

/**
 * Whom a certificate is made for.
 *
 * @param hosts under which programs that compare names may reach it; may be empty
 */
public record Profile(X500Principal subject, Purpose purpose, List<HostName> hosts) {
    public Profile {
        Objects.requireNonNull(subject, "subject");
        Objects.requireNonNull(purpose, "purpose");
        hosts = List.copyOf(hosts);
    }
}
