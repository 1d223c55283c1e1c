package org.ftqueue.tls;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509TrustManager;
import org.ftqueue.internal.tls.Admission;
import org.ftqueue.internal.tls.Caller;
import org.ftqueue.internal.tls.CertificateName;
import org.ftqueue.internal.tls.CurrentIdentity;
import org.ftqueue.internal.tls.NodeCheck;
import org.ftqueue.internal.tls.NodesOnly;
import org.ftqueue.internal.tls.PrivateKeys;
import org.ftqueue.internal.tls.RareLines;
import org.ftqueue.internal.tls.Trust;

/**
 * TLS as this node or client speaks it, with the identity in a file. A file that changed counts from the next connection on; a
 * broken one is reported, and the identity before it stays in use. Thread-safe.
 *
 * <p>A server takes whatever certificate the other side shows, or none: {@link #caller} judges it after the handshake, when the
 * server can still say what is wrong with it. A client judges the node's within the handshake, which fails with the reason.
 */
public final class Tls {
    private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};
    private static final int HANDSHAKE_RECORD = 0x16;

    private final TlsFiles files;

    /** What a node's file has to say; a client's says what it likes. */
    private final Optional<CertificateName> node;

    /** The key at the start. */
    private final Optional<AccessKey> key;

    private final Optional<KeyFile> keyFile;

    /** The name of the cluster that a client was told to expect. */
    private final Optional<String> cluster;

    private final boolean optional;
    private final X509TrustManager trust = new NodesOnly(this, (other, chain) -> {});
    private final Admission admission = new Admission(this);
    private final Consumer<String> reports;
    private final CurrentIdentity current;

    /** The cluster of the first node that passed; null until then. */
    private final AtomicReference<String> firstCluster = new AtomicReference<>();

    /** The certificate that each node showed last, by id. */
    private final Map<String, X509Certificate> shownByNodes = new ConcurrentHashMap<>();

    /** A node has a key that only the JDK's TLS can verify. */
    private volatile boolean nodeNeedsJdk;

    private volatile Supplier<Optional<Instant>> correctedTime = Optional::empty;

    private Tls(
            TlsFiles named,
            Optional<CertificateName> node,
            Optional<AccessKey> key,
            Optional<KeyFile> keyFile,
            Optional<String> cluster,
            boolean optional,
            Consumer<String> log,
            Consumer<String> warnings)
            throws IOException {
        this.files = named.resolved();
        this.node = node;
        this.key = key;
        this.keyFile = keyFile;
        this.cluster = cluster;
        this.optional = optional;
        this.reports = new RareLines(log);
        this.current = new CurrentIdentity(files, this::read, trust, log, warnings);
    }

    /**
     * @param optional whether this node talks without TLS as well, to those that have none yet
     * @param log      hears, one line each, what the operator should know about the file, now and later; on any thread
     * @throws IOException if the file is not that of this node, with one line that says why
     */
    public static Tls ofNode(Path file, String cluster, String id, boolean optional, Consumer<String> log)
            throws IOException {
        return ofNode(TlsFiles.of(file), cluster, id, optional, log, log);
    }

    /**
     * As above. A node starts with a certificate that others will refuse, because a renewal may be about to arrive.
     *
     * @param warnings hears what is wrong with the files
     */
    public static Tls ofNode(
            TlsFiles files,
            String cluster,
            String id,
            boolean optional,
            Consumer<String> log,
            Consumer<String> warnings)
            throws IOException {
        CertificateName name = new CertificateName(cluster, CertificateName.Role.NODE, id);
        Tls tls = new Tls(
                files,
                Optional.of(name),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                optional,
                log,
                warnings);
        Optional<Path> keyFile = tls.files.keySource().path();
        if (keyFile.isPresent()) {
            IdentityFile.warning(keyFile.get()).ifPresent(warnings);
        }
        tls.current().fault().ifPresent(fault -> warnings.accept(tls.files + ": " + fault));
        return tls;
    }

    /** @throws IOException if the file is no identity, with one line that says why */
    public static Tls ofClient(Path file) throws IOException {
        return ofClient(TlsFiles.of(file));
    }

    /** @throws IOException if the files are no identity, with one line that says why */
    public static Tls ofClient(TlsFiles files) throws IOException {
        return client(files, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /**
     * A client that is known by an access key. It shows the key to one cluster only: that of {@link #inCluster}, else the one
     * that the key was {@linkplain AccessKey#forCluster made for}, else the first one that it reaches.
     *
     * @param file with the certificate of the authority that it trusts; another one, or a private key, is not used
     * @throws IOException if the file has none, with one line that says why
     */
    public static Tls ofClient(Path file, AccessKey key) throws IOException {
        return ofClient(TlsFiles.of(file), key);
    }

    /** As above; only the trusted CAs of the files are used. */
    public static Tls ofClient(TlsFiles files, AccessKey key) throws IOException {
        return client(files, Optional.of(key), Optional.empty(), Optional.empty());
    }

    /** As above, with the key of a file. A running client changes to a new key in that file within seconds. */
    public static Tls ofKeyFile(TlsFiles files, KeyFile key) throws IOException {
        return client(files, Optional.of(key.current()), Optional.of(key), Optional.empty());
    }

    /**
     * Returns the same client, which ends the handshake with nodes of any other cluster than the one of this name.
     *
     * @throws IOException if the files can no longer be read
     */
    public Tls inCluster(String name) throws IOException {
        if (isNode()) {
            throw new IllegalStateException("a node belongs to the cluster in its certificate");
        }
        return client(files, key, keyFile, Optional.of(name));
    }

    private static Tls client(
            TlsFiles files, Optional<AccessKey> key, Optional<KeyFile> keyFile, Optional<String> cluster)
            throws IOException {
        return new Tls(files, Optional.empty(), key, keyFile, cluster, false, line -> {}, line -> {});
    }

    private IdentityFile read() throws IOException {
        IdentityFile identity = key.isPresent() ? IdentityFile.trusted(files) : IdentityFile.read(files);
        CertificateName name = CertificateName.of(identity.certificate());
        if (node.isPresent() && !node.get().equals(name)) {
            throw new IOException(files + " belongs to " + name + " of cluster '"
                    + CertificateName.shown(name.cluster())
                    + "', not to " + node.get() + " of cluster '" + node.get().cluster()
                    + "'; the subject of a node's certificate is O=CLUSTER, OU=nodes, CN=ID");
        }
        return identity;
    }

    /** @hidden */
    public CurrentIdentity.Loaded current() {
        return current.get();
    }

    /** The same files for the same purpose are the same identity, whenever they were read. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Tls that
                && files.equals(that.files)
                && node.equals(that.node)
                && key.equals(that.key)
                && keyFile.equals(that.keyFile)
                && cluster.equals(that.cluster)
                && optional == that.optional;
    }

    @Override
    public int hashCode() {
        return files.certificate().hashCode();
    }

    /** Without its secrets. */
    @Override
    public String toString() {
        return files.toString();
    }

    /** Who a client is that has no certificate: to be shown to nodes only, so over connections of this. */
    public Optional<AccessKey> key() {
        return keyFile.map(KeyFile::current).or(() -> key);
    }

    /** Returns the file that {@link #key} reads at each call; empty if the key is fixed, or there is none. */
    public Optional<KeyFile> keyFile() {
        return keyFile;
    }

    /** Whether it is the identity of this node, rather than of a client. */
    public boolean isNode() {
        return node.isPresent();
    }

    /** Whether connections without TLS are taken, and made where the other side has none. */
    public boolean isOptional() {
        return optional;
    }

    /** Tells the operator what concerns a connection, in one line: each kind once, and again after some minutes. */
    public void report(String line) {
        reports.accept(line);
    }

    /** As above, of a caller. Its port differs each time. */
    public void report(SocketAddress caller, String line) {
        Object host = caller instanceof InetSocketAddress address
                ? address.getAddress().getHostAddress()
                : caller;
        report("a caller at " + host + ": " + line);
    }

    /** Where the certificate is read from; for PEM text, the name that stands for it. */
    public Path file() {
        return files.certificate().path().orElseGet(() -> Path.of(files.toString()));
    }

    /** Where the identity is read from. */
    public TlsFiles files() {
        return files;
    }

    /** What the files hold now. */
    public IdentityFile identity() {
        return current().identity();
    }

    /** Whether the files have changed in a way that is not taken, so that the old certificate is still in use. */
    public boolean isRenewalRefused() {
        return current.isRenewalRefused();
    }

    /** The name of the cluster in the certificate of the first node that passed; empty until then. */
    public Optional<String> clusterReached() {
        return Optional.ofNullable(firstCluster.get());
    }

    /** Returns the certificate that a node with this id showed last; empty if none was reached. */
    public Optional<X509Certificate> certificateOf(String nodeId) {
        return Optional.ofNullable(shownByNodes.get(nodeId));
    }

    /**
     * Also accepts certificates that are valid at this time. The machine's clock still counts, so that a node with a wrong idea of the
     * time can reach those who correct it.
     *
     * @param time empty unless the machine's clock is known to be wrong; called on any thread, and must not block
     */
    public void alsoAcceptAt(Supplier<Optional<Instant>> time) {
        correctedTime = time;
    }

    /** Who may connect to this node, and stay connected. */
    public Admission admission() {
        return admission;
    }

    /** What is made once of what the file holds now. */
    public <T> T ofIdentity(Class<T> type, Function<IdentityFile, T> maker) {
        CurrentIdentity.Loaded now = current();
        return type.cast(now.made().computeIfAbsent(type, none -> maker.apply(now.identity())));
    }

    /** Returns whether only the JDK's TLS can use the own key, or that of a node that was met: P-521 or Ed25519. */
    public boolean needsJdk() {
        IdentityFile own = identity();
        return nodeNeedsJdk
                || (!own.chain().isEmpty()
                        && !PrivateKeys.suitsBoringSsl(own.certificate().getPublicKey()));
    }

    /** Makes {@link #needsJdk} true, because a node has refused a handshake by BoringSSL. Any thread. */
    public void fallBackToJdk() {
        nodeNeedsJdk = true;
    }

    /** Judges nodes for a client, and lets a server take every certificate. */
    public X509TrustManager trust() {
        return trust;
    }

    /** Whether a connection that begins with this byte is meant to be TLS. */
    public static boolean isHandshake(int firstByte) {
        return firstByte == HANDSHAKE_RECORD;
    }

    /** For a connection to a node. */
    public SSLEngine clientEngine() {
        SSLEngine engine = current().context().createSSLEngine();
        engine.setUseClientMode(true);
        engine.setSSLParameters(parameters(false));
        return engine;
    }

    /** Returns a context for one connection to a node, whose handshake also fails if the check does. Any thread. */
    public SSLContext clientContext(NodeCheck check) {
        try {
            return CurrentIdentity.context(identity(), new NodesOnly(this, check));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(files + " can no longer be used for TLS", e);
        }
    }

    /** @param asks whether the other side is asked for a certificate; it may have none all the same */
    public SSLEngine serverEngine(boolean asks) {
        SSLEngine engine = current().context().createSSLEngine();
        engine.setUseClientMode(false);
        engine.setSSLParameters(parameters(asks));
        return engine;
    }

    /** As {@link #clientEngine}, over a connected socket, which is closed with the result. */
    public SSLSocket clientSocket(Socket socket) throws IOException {
        String host = socket.getInetAddress().getHostAddress();
        SSLSocket secured =
                (SSLSocket) current().context().getSocketFactory().createSocket(socket, host, socket.getPort(), true);
        secured.setSSLParameters(parameters(false));
        return secured;
    }

    private static SSLParameters parameters(boolean asks) {
        SSLParameters parameters = new SSLParameters();
        parameters.setProtocols(PROTOCOLS);
        parameters.setWantClientAuth(asks);
        return parameters;
    }

    /**
     * Who is on the other side, once the handshake is over.
     *
     * @throws CertificateException if its certificate is not to be believed; the message tells people why
     */
    public Caller callerOf(SSLSession session) throws CertificateException {
        return caller(chain(session));
    }

    /** @hidden */
    public Caller caller(List<X509Certificate> chain) throws CertificateException {
        return chain.isEmpty() ? Caller.ANONYMOUS : judge(chain);
    }

    /** What the other side has shown; empty if it has no certificate. */
    public static List<X509Certificate> chain(SSLSession session) {
        try {
            return x509(session.getPeerCertificates());
        } catch (SSLPeerUnverifiedException none) {
            return List.of();
        }
    }

    private static List<X509Certificate> x509(Certificate... chain) {
        return Stream.of(chain).map(X509Certificate.class::cast).toList();
    }

    /**
     * Whose certificate it is. Whether a node is a member is for {@link #admission} to say.
     *
     * @param chain the certificate, then those between it and its authority
     * @throws CertificateException if it is not to be believed; the message tells people why
     */
    public Caller judge(Certificate... chain) throws CertificateException {
        return judge(x509(chain));
    }

    private Caller judge(List<X509Certificate> chain) throws CertificateException {
        CurrentIdentity.Loaded now = current();
        CertificateName name = CertificateName.of(chain.get(0));
        String subject = Trust.subject(chain);
        CertificateName own = CertificateName.of(now.identity().certificate());
        if (own.role() != CertificateName.Role.OTHER) {
            requireCluster(subject, name, own.cluster());
        }
        Optional<String> fault = now.trust()
                .fault(chain)
                .filter(byMachine -> !isValidAtCorrectedTime(now.trust(), chain))
                .or(() -> now.trust().anchorUsageFault(chain))
                .or(() -> admission.revocation(chain));
        if (fault.isPresent()) {
            throw new CertificateException(fault.get());
        }
        if (name.name().isEmpty()) {
            throw new CertificateException(subject + " cannot be used: its subject needs a common name (CN)");
        }
        if (name.role() != CertificateName.Role.NODE) {
            return Caller.client(name.name());
        }
        requireExpectedCluster(subject, name);
        shownByNodes.put(name.name(), chain.get(0));
        if (!PrivateKeys.suitsBoringSsl(chain.get(0).getPublicKey())) {
            nodeNeedsJdk = true;
        }
        return Caller.node(name.name());
    }

    private boolean isValidAtCorrectedTime(Trust checker, List<X509Certificate> chain) {
        return correctedTime
                .get()
                .filter(time -> checker.fault(chain, time).isEmpty())
                .isPresent();
    }

    /** An authority of a company may serve several clusters. */
    private static void requireCluster(String subject, CertificateName name, String expected)
            throws CertificateException {
        if (name.role() != CertificateName.Role.OTHER && !name.cluster().equals(expected)) {
            throw new CertificateException(subject + " is for cluster '" + CertificateName.shown(name.cluster())
                    + "', and this is cluster '" + expected + "'");
        }
    }

    /** This is part of the handshake, so it comes before a client sends its access key. */
    private void requireExpectedCluster(String subject, CertificateName name) throws CertificateException {
        String found = subject + " is for cluster '" + CertificateName.shown(name.cluster()) + "', ";
        if (cluster.isPresent() && !cluster.get().equals(name.cluster())) {
            throw new CertificateException(found + "not for '" + cluster.get()
                    + "'; check the address, or name the cluster with --cluster-name");
        }
        Optional<AccessKey> shown = key();
        if (cluster.isEmpty() && shown.isPresent() && !shown.get().mayBeFor(name.cluster())) {
            throw new CertificateException(found + "and " + shown.get()
                    + " was made for another one; check the address, or name the cluster with --cluster-name");
        }
        String first = firstCluster.updateAndGet(known -> known == null ? name.cluster() : known);
        if (shown.isPresent() && !first.equals(name.cluster())) {
            throw new CertificateException(
                    found + "and " + shown.get() + " is in use with '" + CertificateName.shown(first) + "'");
        }
    }
}
