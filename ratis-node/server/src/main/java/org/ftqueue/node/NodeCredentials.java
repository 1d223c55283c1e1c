package org.ftqueue.node;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Machine;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.tls.Caller;
import org.ftqueue.internal.tls.ClientCertificates;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.observe.CredentialMetrics;
import org.ftqueue.report.LocalView;
import org.ftqueue.tls.Tls;

/** Looks up the certificates and access keys of a node for its metrics. Thread-safe. */
final class NodeCredentials implements CredentialMetrics.Source {
    /** As in the alert FtqueueClientCertificateEnds, which refers to the log for the client's name. */
    private static final Duration WARNING = Duration.ofDays(14);

    private static final byte[] KEYS = AccessCodec.encode(new AccessCommand.Query.Keys());

    private final Tls tls;
    private final LocalView state;
    private final Clock clock;
    private final Consumer<String> warnings;
    private final AtomicReference<String> lastWarning = new AtomicReference<>("");

    NodeCredentials(Tls tls, LocalView replica, NodeId self, Clock clock, Consumer<String> warnings) {
        this.tls = tls;
        this.state = replica.forCaller(Identity.node(self.value()));
        this.clock = clock;
        this.warnings = warnings;
    }

    @Override
    public Instant certificateEnd() {
        return tls.identity().end();
    }

    @Override
    public Optional<Instant> authorityEnd() {
        return tls.identity().authorityEnd();
    }

    /** Also logs the client's name once, if the time is near. */
    @Override
    public Optional<Instant> clientCertificateEnd() {
        Optional<ClientCertificates.Expiry> first = tls.admission().firstClientExpiry(now());
        first.filter(expiry -> expiry.end().isBefore(now().plus(WARNING)))
                .map(expiry ->
                        "the certificate of " + Caller.client(expiry.client()) + " is valid only until " + expiry.end())
                .filter(line -> !line.equals(lastWarning.getAndSet(line)))
                .ifPresent(warnings);
        return first.map(ClientCertificates.Expiry::end);
    }

    @Override
    public Optional<Instant> accessKeyEnd() {
        if (!(state.staleRead(Machine.ACCESS, KEYS) instanceof Outcome.Applied keys)) {
            return Optional.empty();
        }
        return AccessCodec.decodeKeys(keys.reply()).stream()
                .map(key -> key.leftMillis().orElse(0))
                .filter(left -> left > 0)
                .min(Comparator.naturalOrder())
                .map(now()::plusMillis);
    }

    @Override
    public boolean isRenewalRefused() {
        return tls.isRenewalRefused();
    }

    @Override
    public long refusedCertificates() {
        return tls.admission().refusedCertificates();
    }

    private Instant now() {
        return Instant.ofEpochMilli(clock.timeOfDayMillis());
    }
}
