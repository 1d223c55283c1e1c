package org.ftqueue.internal.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.ftqueue.tls.IdentityFile;
import org.ftqueue.tls.TlsFiles;

/**
 * The identity in use, which follows its files. A renewal that peers would refuse is not taken: the old identity stays, and
 * the files are tried again. Thread-safe.
 */
public final class CurrentIdentity {
    /** A refused renewal can become valid without a change, when the clock reaches its first day. */
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final TlsFiles files;
    private final Reader reader;
    private final TrustManager peers;
    private final Consumer<String> notices;
    private final Consumer<String> warnings;
    private Loaded loaded;
    private String version;
    private long triedNanos;

    /** Why the files, as they are now, are not in use. */
    private Optional<String> refusal = Optional.empty();

    /** Reads the files, and checks whose they are. */
    public interface Reader {
        IdentityFile read() throws IOException;
    }

    /**
     * An identity and what was derived from it.
     *
     * @param made what other classes have derived, by type
     */
    public record Loaded(IdentityFile identity, Trust trust, SSLContext context, Map<Class<?>, Object> made) {
        /** Returns why a peer that trusts the same CAs would refuse this identity. */
        public Optional<String> fault() {
            return identity.chain().isEmpty() ? Optional.empty() : trust.fault(identity.chain());
        }
    }

    /**
     * Reads the files for the first time.
     *
     * @param peers    judges the other side in handshakes
     * @param notices  gets a line for each renewal, on any thread
     * @param warnings gets a line for each refused renewal, on any thread
     */
    public CurrentIdentity(
            TlsFiles files, Reader reader, TrustManager peers, Consumer<String> notices, Consumer<String> warnings)
            throws IOException {
        this.files = files;
        this.reader = reader;
        this.peers = peers;
        this.notices = notices;
        this.warnings = warnings;
        this.version = files.version();
        this.loaded = load();
    }

    private Loaded load() throws IOException {
        IdentityFile identity = reader.read();
        try {
            SSLContext context = context(identity, peers);
            Trust trust = new Trust(identity.authorities());
            return new Loaded(identity, trust, context, new ConcurrentHashMap<>());
        } catch (GeneralSecurityException e) {
            throw new IOException(files + " cannot be used for TLS: " + e.getMessage(), e);
        }
    }

    /** Returns a new context that shows this identity. */
    public static SSLContext context(IdentityFile identity, TrustManager peers) throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        KeyManager[] own = identity.chain().isEmpty() ? new KeyManager[0] : new KeyManager[] {new OwnKey(identity)};
        context.init(own, new TrustManager[] {peers}, null);
        return context;
    }

    /** Returns the identity to use now. Looks at the files, and reads them if they changed. */
    public synchronized Loaded get() {
        String now = files.version();
        if (!now.equals(version) || (refusal.isPresent() && System.nanoTime() - triedNanos >= RETRY_NANOS)) {
            version = now;
            triedNanos = System.nanoTime();
            renew();
        }
        return loaded;
    }

    private void renew() {
        try {
            Loaded next = load();
            requireNoWorse(next);
            loaded = next;
            refusal = Optional.empty();
            notices.accept("the certificate in " + files + " has changed, and now belongs to " + next.identity());
        } catch (IOException e) {
            Optional<String> why = Optional.of(String.valueOf(e.getMessage()));
            if (!why.equals(refusal)) {
                warnings.accept(why.get() + "; the previous certificate stays in use");
            }
            refusal = why;
        }
    }

    /**
     * A client may have its certificate from a CA that only the nodes trust. Then its chain could never be checked here, and once
     * it has expired nothing tells whether that is so.
     */
    private void requireNoWorse(Loaded next) throws IOException {
        Optional<String> fault = next.fault();
        IdentityFile old = loaded.identity();
        boolean checkable = loaded.fault().isEmpty()
                || (CertificateName.of(old.certificate()).role() == CertificateName.Role.NODE
                        && old.chainFault().isEmpty());
        if (fault.isPresent()
                && (checkable || Trust.dateFault(next.identity().chain()).isPresent())) {
            throw files.certificate().problem(fault.get());
        }
    }

    /** Returns whether the files changed and the old identity is still in use. Looks at the files. */
    public synchronized boolean isRenewalRefused() {
        get();
        return refusal.isPresent();
    }
}
