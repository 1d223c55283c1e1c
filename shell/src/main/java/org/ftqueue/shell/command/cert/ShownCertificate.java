package org.ftqueue.shell.command.cert;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.ftqueue.internal.tls.CertificateName;

/**
 * What is told of a certificate.
 *
 * @param file in which it was found
 * @param now  when it is looked at
 */
record ShownCertificate(Path file, X509Certificate certificate, Instant now) {
    /** Time enough to renew it, also for somebody who is away for some weeks. */
    static final Duration WARNING = Duration.ofDays(30);

    static final String AUTHORITY = "authority";

    String role() {
        if (CertificateDirectory.isAuthority(certificate)) {
            return AUTHORITY;
        }
        return name().role() == CertificateName.Role.NODE ? "node" : "client";
    }

    CertificateName name() {
        return CertificateName.of(certificate);
    }

    Optional<String> cluster() {
        return clusterOf(certificate);
    }

    /** Empty if it was not made for a cluster in particular. */
    static Optional<String> clusterOf(X509Certificate certificate) {
        CertificateName name = CertificateName.of(certificate);
        boolean ours = name.role() != CertificateName.Role.OTHER
                || CertificateDirectory.isAuthority(certificate) && name.name().startsWith(AUTHORITY + " ");
        return Optional.of(name.cluster()).filter(cluster -> ours && !cluster.isEmpty());
    }

    /** Its common name where it has one. */
    String issuer() {
        String name = CertificateName.of(certificate.getIssuerX500Principal()).name();
        return name.isEmpty() ? certificate.getIssuerX500Principal().getName() : name;
    }

    List<String> hosts() {
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            return names == null
                    ? List.of()
                    : names.stream().map(name -> String.valueOf(name.get(1))).toList();
        } catch (CertificateParsingException damaged) {
            return List.of();
        }
    }

    Instant from() {
        return certificate.getNotBefore().toInstant();
    }

    Instant until() {
        return certificate.getNotAfter().toInstant();
    }

    /** 1 in its last 24 hours; 0 or less once it has ended. */
    long daysLeft() {
        return -Math.floorDiv(
                Duration.between(until(), now).toSeconds(), Duration.ofDays(1).toSeconds());
    }

    boolean isGood() {
        return !now.isBefore(from()) && !now.isAfter(until());
    }

    String state() {
        if (isGood()) {
            return until().isAfter(now.plus(WARNING)) ? "good" : "ends soon";
        }
        return now.isBefore(from()) ? "not yet valid" : "expired";
    }

    /** As other programs show it, without colons. */
    String fingerprint() {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a certificate that was read cannot be written", e);
        }
    }
}
