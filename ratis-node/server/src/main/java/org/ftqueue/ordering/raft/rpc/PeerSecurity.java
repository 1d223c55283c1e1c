package org.ftqueue.ordering.raft.rpc;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.SequenceInputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.security.cert.CertificateException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.Message;
import org.ftqueue.api.HostAndPort;
import org.ftqueue.env.LocalUsers;
import org.ftqueue.env.TlsStreams;
import org.ftqueue.internal.env.UserCheck;
import org.ftqueue.internal.tls.Admission;
import org.ftqueue.internal.tls.Caller;
import org.ftqueue.tls.Tls;

/**
 * Connections between nodes, over TLS where this node has a certificate: then each side knows which node the other one is, and
 * takes nothing from anybody else. Thread-safe.
 */
public final class PeerSecurity {
    /** Between its messages. The first handshakes of a process take the longest. */
    private static final int HANDSHAKE_MILLIS = 3_000;

    public static final String NO_TLS =
            "the nodes of this cluster speak TLS, and this one does not: give it a certificate";

    private static final String KEY = "ftq.security";

    private final Optional<Tls> tls;
    private final LocalUsers users;
    private volatile LocalUsers.Port port;

    /** Of the connections over TLS. Sockets do not tell when they close, so those are removed when the next one comes. */
    private final Map<Admission.Ticket, BooleanSupplier> tickets = new ConcurrentHashMap<>();

    /** What a caller may say. */
    public static final class Admitted {
        private final Frames frames;
        private final Optional<String> node;

        private Admitted(Frames frames, Optional<String> node) {
            this.frames = frames;
            this.node = node;
        }

        public Frames frames() {
            return frames;
        }

        /**
         * Returns the request if it is the caller's own.
         *
         * @throws IOException if it speaks for another node
         */
        public <M extends Message> M requireOwn(M request) throws IOException {
            if (node.isPresent()) {
                requireSender(node.get(), request);
            }
            return request;
        }
    }

    /** An open connection to another node. */
    public record Link(SocketChannel channel, Frames frames, boolean secured) {}

    /** Creates one that takes plain connections from every user. */
    public PeerSecurity(Optional<Tls> tls) {
        this(tls, LocalUsers.EVERYBODY);
    }

    public PeerSecurity(Optional<Tls> tls, LocalUsers users) {
        this.tls = tls;
        this.users = users;
        this.port = users.opening();
    }

    /** For a Raft server that talks to the others in this way. */
    public void addTo(Parameters parameters) {
        parameters.put(KEY, this, PeerSecurity.class);
    }

    public static PeerSecurity of(Parameters parameters) {
        return Optional.ofNullable(parameters.get(KEY, PeerSecurity.class))
                .orElseGet(() -> new PeerSecurity(Optional.empty()));
    }

    /** Whether callers are checked, by certificate or by user. A new connection then takes milliseconds. */
    public boolean isStrict() {
        return tls.isPresent() || users.checks();
    }

    public LocalUsers users() {
        return users;
    }

    public Optional<Tls> tls() {
        return tls;
    }

    // ---- called

    /** To be called just before the Raft port is bound. */
    public void opening() {
        port = users.opening();
    }

    /** Returns the check of the user of a connection without TLS. */
    public UserCheck userOf(SocketAddress local, SocketAddress remote) {
        return port.check(local, remote);
    }

    /**
     * Finds out who has called.
     *
     * @throws IOException if it may say nothing here; it has been told so if it listens
     */
    public Admitted admit(Socket caller) throws IOException {
        if (tls.isEmpty()) {
            return plain(caller, new Frames(caller));
        }
        int first = caller.getInputStream().read();
        if (first < 0) {
            throw new IOException("the caller closed the connection");
        }
        ByteArrayInputStream read = new ByteArrayInputStream(new byte[] {(byte) first});
        if (Tls.isHandshake(first)) {
            return secured(caller, read);
        }
        Frames plain =
                new Frames(caller, new SequenceInputStream(read, caller.getInputStream()), caller.getOutputStream());
        if (!tls.get().isOptional()) {
            throw refusal(caller, plain, NO_TLS);
        }
        return plain(caller, plain);
    }

    private Admitted plain(Socket caller, Frames frames) throws IOException {
        if (users.checks()) {
            Optional<String> proof = frames.readHello();
            Optional<String> refusal = awaitVerdict(
                    userOf(caller.getLocalSocketAddress(), caller.getRemoteSocketAddress()), proof.orElse(""));
            if (refusal.isPresent()) {
                throw tell(frames, refusal.get());
            } else if (proof.isPresent()) {
                frames.write(Frames.HELLO, "");
            }
        }
        return new Admitted(frames, Optional.empty());
    }

    /** Returns {@link UserCheck#refusal}, and throws where that fails. Blocks. */
    public static Optional<String> awaitVerdict(UserCheck user, String proof) throws IOException {
        try {
            return user.refusal(proof).join();
        } catch (CompletionException e) {
            throw new IOException("the caller's user cannot be checked", e);
        }
    }

    private Admitted secured(Socket caller, ByteArrayInputStream read) throws IOException {
        TlsStreams secured = TlsStreams.toCaller(
                tls.get(), new SequenceInputStream(read, caller.getInputStream()), caller.getOutputStream());
        try {
            secured.handshake();
        } catch (IOException e) {
            handshakeFailed(caller.getRemoteSocketAddress(), e);
            throw e;
        }
        Frames frames = new Frames(caller, secured.input(), secured.output());
        try {
            Caller node =
                    watch(caller::isClosed, tls.get().admission().atRaftPort(secured.session(), () -> close(caller)));
            return new Admitted(frames, Optional.of(node.name()));
        } catch (CertificateException e) {
            throw refusal(caller, frames, e.getMessage());
        }
    }

    /** Keeps the ticket of a connection until that is closed, and returns who is at its other end. */
    public Caller watch(BooleanSupplier isClosed, Admission.Ticket ticket) {
        tickets.forEach((earlier, closed) -> {
            if (closed.getAsBoolean()) {
                tickets.remove(earlier);
                earlier.close();
            }
        });
        tickets.put(ticket, isClosed);
        return ticket.caller();
    }

    /** Reports a caller's failed handshake, unless either side only hung up. */
    public void handshakeFailed(SocketAddress caller, Throwable failure) {
        if (!isGivenUp(failure) && !isHungUp(failure)) {
            tls.orElseThrow().report(caller, "the TLS handshake of a node failed: " + failure.getMessage());
        }
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException closedAnyway) {
            // Its reader and writer fail, which is all that is wanted.
        }
    }

    private IOException refusal(Socket caller, Frames frames, String why) throws IOException {
        tls.orElseThrow().report(caller.getRemoteSocketAddress(), why);
        return tell(frames, why);
    }

    private static IOException tell(Frames frames, String why) throws IOException {
        frames.write(Frames.NOT_ADMITTED, why);
        // Closed at once it would take the answer with it, because the call was not read.
        frames.read();
        return new IOException(why);
    }

    // ---- calling

    /**
     * Connects to another node. A TLS handshake may take longer than the time given.
     *
     * @throws IOException if it cannot be reached, or is another node than it should be
     */
    public Link connect(String address, RaftPeerId peer, int withinMillis) throws IOException {
        SocketChannel channel = PeerAddress.connect(address, withinMillis);
        try {
            if (tls.isEmpty()) {
                return greeted(channel);
            }
            Socket socket = channel.socket();
            TlsStreams secured = TlsStreams.toNode(tls.get(), socket.getInputStream(), socket.getOutputStream());
            socket.setSoTimeout(HANDSHAKE_MILLIS);
            secured.handshake();
            socket.setSoTimeout(0);
            Caller node = watch(socket::isClosed, tls.get().admission().toNode(secured.session(), () -> close(socket)));
            requireCalled(node, peer);
            return new Link(channel, new Frames(socket, secured.input(), secured.output()), true);
        } catch (IOException | CertificateException | RuntimeException e) {
            channel.close();
            if (tls.isEmpty() || isGivenUp(e)) {
                throw e instanceof IOException failure ? failure : new IOException(e);
            }
            Optional<CertificateException> distrust = find(e, CertificateException.class);
            if (distrust.isEmpty() && tls.get().isOptional()) {
                return greeted(PeerAddress.connect(address, withinMillis));
            }
            String why = distrust.map(Throwable::getMessage)
                    .orElse("there is no TLS handshake with it, " + e.getMessage()
                            + "; check that it has a certificate");
            tls.get().report("node " + peer + " at " + address + ": " + why);
            throw new IOException(address + ": " + why, e);
        }
    }

    private Link greeted(SocketChannel plain) throws IOException {
        try {
            Frames frames = new Frames(plain.socket());
            Optional<String> proof = users.proofFor((InetSocketAddress) plain.getRemoteAddress());
            if (proof.isPresent()) {
                frames.greet(proof.get());
            }
            return new Link(plain, frames, false);
        } catch (IOException e) {
            plain.close();
            throw e;
        }
    }

    /** Returns a request with the proof of this node's user, for gRPC: Ratis lets a connection send no hello. May ask the name service. */
    public <M extends Message> M proved(M request, RaftPeer to) {
        if (!users.checks()) {
            return request;
        }
        HostAndPort named = HostAndPort.parse(to.getAddress());
        return Optional.of(new InetSocketAddress(named.host(), named.port()))
                .filter(address -> !address.isUnresolved())
                .flatMap(users::proofFor)
                .map(proof -> RequestHeader.withProof(request, proof))
                .orElse(request);
    }

    /** Returns whether calls to this node use TLS. In the mode {@code optional} it connects to find out, and so it can block and fail. */
    public boolean speaksTls(RaftPeer peer) throws IOException {
        if (tls.filter(Tls::isOptional).isEmpty()) {
            return tls.isPresent();
        }
        Link link = connect(peer.getAddress(), peer.getId(), HANDSHAKE_MILLIS);
        link.channel().close();
        return link.secured();
    }

    /** The node at the other end does not admit this one. */
    public void notAdmitted(String address, String why) {
        String line = "node at " + address + " does not admit this node: " + why;
        tls.ifPresentOrElse(here -> here.report(line), () -> users.report(line));
    }

    /** Whether this side ended it, because it took too long or is not needed any more. */
    private static boolean isGivenUp(Throwable failure) {
        return find(failure, ClosedChannelException.class).isPresent()
                || find(failure, InterruptedIOException.class).isPresent();
    }

    /** Whether the other side ended it. */
    private static boolean isHungUp(Throwable failure) {
        return find(failure, EOFException.class).isPresent()
                || find(failure, SocketException.class).isPresent();
    }

    public static <T extends Throwable> Optional<T> find(Throwable failure, Class<T> type) {
        for (Throwable each = failure; each != null; each = each.getCause()) {
            if (type.isInstance(each)) {
                return Optional.of(type.cast(each));
            }
        }
        return Optional.empty();
    }

    /** Fails unless the node that answers is the one that was called. The mode {@code optional} does not then call it without TLS. */
    public static void requireCalled(Caller node, RaftPeerId called) throws CertificateException {
        try {
            requireNode(node.name(), called);
        } catch (IOException e) {
            throw new CertificateException(e.getMessage(), e);
        }
    }

    /** Fails unless the request names the node with this certificate as its sender. */
    public static void requireSender(String certified, Object request) throws IOException {
        requireNode(
                certified,
                RaftPeerId.valueOf(RequestHeader.of(request).orElseThrow().getRequestorId()));
    }

    /** Machines that had the id one after the other have one certificate. */
    private static void requireNode(String certified, RaftPeerId peer) throws IOException {
        String id = peer.toString();
        if (!id.equals(certified) && !id.startsWith(certified + ".")) {
            throw new IOException("this is node " + certified + ", not " + id);
        }
    }
}
