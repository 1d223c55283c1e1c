package org.ftqueue.observe;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/** The metrics of certificates and access keys. None names a client, since metrics are not only for admins. */
public final class CredentialMetrics {
    private CredentialMetrics() {}

    /** Supplies the current values. Called on any thread. */
    public interface Source {
        /** Returns when the node's certificate or an intermediate CA expires. */
        Instant certificateEnd();

        /** Returns when the trusted CA of the node's certificate expires; empty if it has none. */
        Optional<Instant> authorityEnd();

        /** Returns when the first certificate of a recent client expires; empty if there is none. */
        Optional<Instant> clientCertificateEnd();

        /** Returns when the first valid access key expires; empty if none does. */
        Optional<Instant> accessKeyEnd();

        /** Returns whether the node refuses its changed certificate files. */
        boolean isRenewalRefused();

        /** Returns how many connections of clients were refused for their certificates since the start. */
        long refusedCertificates();
    }

    static void register(MeterRegistry registry, Source source) {
        Gauge.builder("ftqueue_certificate_renewal_refused", () -> source.isRenewalRefused() ? 1 : 0)
                .description("1 while the node refuses its changed certificate files and uses the old certificate")
                .register(registry);
        FunctionCounter.builder("ftqueue_certificates_refused_total", source, Source::refusedCertificates)
                .description(
                        "Connections of clients that were refused for an expired, revoked or untrusted certificate")
                .register(registry);
        expiry(
                registry,
                "ftqueue_certificate_end_time_seconds",
                "the node's certificate",
                () -> Optional.of(source.certificateEnd()));
        expiry(registry, "ftqueue_ca_end_time_seconds", "the CA of the node's certificate", source::authorityEnd);
        expiry(
                registry,
                "ftqueue_client_certificate_end_time_seconds",
                "the client certificate that expires first",
                source::clientCertificateEnd);
        expiry(
                registry,
                "ftqueue_access_key_end_time_seconds",
                "the valid access key that expires first",
                source::accessKeyEnd);
    }

    private static void expiry(MeterRegistry registry, String name, String subject, Supplier<Optional<Instant>> end) {
        Gauge.builder(
                        name,
                        () -> end.get()
                                .map(time -> (double) time.getEpochSecond())
                                .orElse(Double.NaN))
                .description("Expiry time of " + subject + ", since 1970")
                .register(registry);
    }
}
