package org.ftqueue.internal.tls;

import java.math.BigInteger;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import javax.net.ssl.SSLSession;
import org.ftqueue.tls.IdentityFile;
import org.ftqueue.tls.Tls;

/**
 * Admits the TLS connections of a node, on all its ports, and ends those whose certificate loses its standing: it was revoked,
 * its CA is no longer trusted, or its node left the cluster. Also limits the connections of each client. Thread-safe.
 */
public final class Admission {
    private static final String REVOKED = " was revoked";
    private static final String BECAUSE = ", because ";

    private final Tls tls;
    private final Set<Ticket> open = ConcurrentHashMap.newKeySet();

    /** Guarded by itself. */
    private final Map<String, Integer> connectionsByClient = new HashMap<>();

    /** Guarded by {@link #connectionsByClient}. */
    private final ClientCertificates certificates = new ClientCertificates();

    private final AtomicLong refusedCertificates = new AtomicLong();

    private volatile CallerRules rules = CallerRules.NONE;
    private volatile int maxPerClient = Integer.MAX_VALUE;

    /** One admitted connection. To be closed when the connection is. */
    public final class Ticket implements AutoCloseable {
        private final Caller caller;
        private final List<X509Certificate> chain;
        private final Function<String, Optional<String>> nodeRefusal;
        private final Runnable disconnect;

        /** The CAs that were trusted when the chain was last checked. */
        private volatile List<X509Certificate> anchors;

        /** The client for whom it is counted; guarded by {@link #connectionsByClient}, as the next. */
        private Optional<String> client = Optional.empty();

        private boolean closed;

        private Ticket(
                Caller caller,
                List<X509Certificate> chain,
                List<X509Certificate> anchors,
                Function<String, Optional<String>> nodeRefusal,
                Runnable disconnect) {
            this.caller = caller;
            this.chain = chain;
            this.anchors = anchors;
            this.nodeRefusal = nodeRefusal;
            this.disconnect = disconnect;
        }

        /** Returns who is on the other side, as far as the certificate proves it. */
        public Caller caller() {
            return caller;
        }

        /** Counts the connection for a client, unless it is counted already. Returns the refusal if that has too many. */
        public Optional<String> countFor(String name) {
            synchronized (connectionsByClient) {
                if (closed || client.isPresent()) {
                    return Optional.empty();
                }
                if (connectionsByClient.getOrDefault(name, 0) >= maxPerClient) {
                    return Optional.of(Caller.client(name) + " has " + maxPerClient
                            + " connections to this node, which is the limit; close some, or use another name");
                }
                connectionsByClient.merge(name, 1, Integer::sum);
                client = Optional.of(name);
                return Optional.empty();
            }
        }

        /** Idempotent. */
        @Override
        public void close() {
            open.remove(this);
            synchronized (connectionsByClient) {
                client.ifPresent(name ->
                        connectionsByClient.computeIfPresent(name, (same, count) -> count == 1 ? null : count - 1));
                client = Optional.empty();
                closed = true;
            }
        }

        private Optional<String> fault(CurrentIdentity.Loaded now) {
            List<X509Certificate> trusted = now.identity().authorities();
            boolean anchorRemoved = !trusted.equals(anchors) && !trusted.containsAll(anchors);
            anchors = trusted;
            return revocation(chain)
                    .or(() -> caller.isNode() ? nodeRefusal.apply(caller.name()) : Optional.empty())
                    .or(() -> anchorRemoved ? now.trust().fault(chain) : Optional.empty());
        }
    }

    public Admission(Tls tls) {
        this.tls = tls;
    }

    /**
     * Applies these rules from now on.
     *
     * @param connectionsPerClient how many connections one client name may have; members have no limit
     */
    public void enforce(CallerRules newRules, int connectionsPerClient) {
        rules = newRules;
        maxPerClient = connectionsPerClient;
    }

    /**
     * Admits a caller at a port for clients. A node that is not a member counts as a client to which nothing was granted: it
     * has to ask for the members before it can join.
     *
     * @param disconnect closes the connection; called on any thread, and must not block
     * @throws CertificateException if it is refused; the message says why
     */
    public Ticket atClientPort(SSLSession session, Runnable disconnect) throws CertificateException {
        List<X509Certificate> anchors = tls.identity().authorities();
        Caller certified = identify(session);
        Caller caller = certified.isNode() && !rules.isMember(certified.name())
                ? Caller.client(certified.name() + " (not a member)")
                : certified;
        Ticket ticket = new Ticket(caller, Tls.chain(session), anchors, this::unlessMember, disconnect);
        Optional<String> refusal =
                caller.kind() == Caller.Kind.CLIENT ? ticket.countFor(caller.name()) : Optional.empty();
        if (refusal.isPresent()) {
            throw new CertificateException(refusal.get());
        }
        return watched(ticket);
    }

    private Caller identify(SSLSession session) throws CertificateException {
        List<X509Certificate> chain = Tls.chain(session);
        try {
            Caller caller = tls.caller(chain);
            if (caller.kind() == Caller.Kind.CLIENT) {
                synchronized (connectionsByClient) {
                    certificates.shown(
                            new ClientCertificates.Expiry(caller.name(), IdentityFile.end(chain), Instant.now()));
                }
            }
            return caller;
        } catch (CertificateException refused) {
            refusedCertificates.incrementAndGet();
            throw refused;
        }
    }

    /** Returns the certificate that expires first, of the clients that are connected or have connected in the last 25 hours. */
    public Optional<ClientCertificates.Expiry> firstClientExpiry(Instant now) {
        synchronized (connectionsByClient) {
            return certificates.first(now, connectionsByClient.keySet());
        }
    }

    /** Returns how many certificates were refused at the ports for clients. */
    public long refusedCertificates() {
        return refusedCertificates.get();
    }

    /** Admits a caller at the Raft port; otherwise as {@link #atClientPort}. */
    public Ticket atRaftPort(SSLSession session, Runnable disconnect) throws CertificateException {
        return node(Tls.chain(session), node -> rules.refusalAtRaftPort(node), disconnect);
    }

    /** Admits the node that this one has called, which need not be a member yet; otherwise as {@link #atClientPort}. */
    public Ticket toNode(SSLSession session, Runnable disconnect) throws CertificateException {
        return toNodeWith(Tls.chain(session), disconnect);
    }

    /** As {@link #toNode}, during a handshake in which the node has shown this chain. */
    public Ticket toNodeWith(List<X509Certificate> chain, Runnable disconnect) throws CertificateException {
        return node(chain, node -> Optional.empty(), disconnect);
    }

    private Ticket node(
            List<X509Certificate> chain, Function<String, Optional<String>> nodeRefusal, Runnable disconnect)
            throws CertificateException {
        List<X509Certificate> anchors = tls.identity().authorities();
        Caller caller = tls.caller(chain);
        if (!caller.isNode()) {
            throw new CertificateException(caller + " is not a node, and this port is for nodes only");
        }
        Optional<String> refusal = nodeRefusal.apply(caller.name());
        if (refusal.isPresent()) {
            throw new CertificateException(refusal.get());
        }
        return watched(new Ticket(caller, chain, anchors, nodeRefusal, disconnect));
    }

    private Ticket watched(Ticket ticket) {
        if (!ticket.chain.isEmpty()) {
            open.add(ticket);
        }
        return ticket;
    }

    private Optional<String> unlessMember(String node) {
        return rules.isMember(node) ? Optional.empty() : Optional.of(noMember(node));
    }

    /** Returns the line that refuses a node which is not a member. */
    public static String noMember(String node) {
        return Caller.node(node) + " is not a member of this cluster";
    }

    /** Returns the refusal if the holder's certificate, the first of the chain, is revoked. */
    public Optional<String> revocation(List<X509Certificate> chain) {
        BigInteger serialNumber = chain.get(0).getSerialNumber();
        if (!rules.isRevoked(serialNumber)) {
            return Optional.empty();
        }
        String number = serialNumber.toString(16);
        boolean node = CertificateName.of(chain.get(0)).role() == CertificateName.Role.NODE;
        return Optional.of(Trust.subject(chain) + " with serial number " + number + REVOKED
                + rules.removal(serialNumber).map(BECAUSE::concat).orElse("") + "; it needs a new one"
                + (node ? " from 'ftq init' or 'ftq cert node', unless an admin reinstates it" : ""));
    }

    /** Returns the refusal of a revoked certificate, if the line ends with one. */
    public static Optional<String> revocationIn(String line) {
        int begins = line.lastIndexOf(Trust.SUBJECT, line.indexOf(REVOKED));
        return begins < 0 ? Optional.empty() : Optional.of(line.substring(begins));
    }

    /** Returns whether a refusal gives this {@link CallerRules#removal} as the cause of a revocation. */
    public static boolean tellsOf(String removal, String refusal) {
        return refusal.contains(REVOKED + BECAUSE + removal);
    }

    /** Ends and reports each connection that has lost its standing; expiry alone ends none. Looks at the files. */
    public void review() {
        CurrentIdentity.Loaded now = tls.current();
        for (Ticket ticket : open) {
            ticket.fault(now).ifPresent(why -> {
                ticket.close();
                ticket.disconnect.run();
                tls.report("closed a connection: " + why);
            });
        }
    }
}
