package org.ftqueue.env;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.ftqueue.internal.env.UserCheck;
import org.ftqueue.internal.env.UserSecret;
import org.ftqueue.internal.tls.RareLines;
import org.jspecify.annotations.Nullable;

/**
 * Decides which users of this machine a process serves without a certificate. A caller with the secret of the process's user is served on
 * every system. For any other caller, Linux names the owner of the connection. Every TCP port of a node or gateway asks here; decision 63
 * has the reasons. Thread-safe.
 */
public final class LocalUsers {
    /** Checks no caller: for ports that require TLS, for {@code --insecure}, and for the labs. */
    public static final LocalUsers EVERYBODY = new LocalUsers("", Optional.empty(), Optional.empty(), line -> {});

    /** Both clocks are cut to milliseconds. */
    private static final long ROUNDING_MILLIS = 2;

    private final String server;
    private final Optional<UserSecret> secret;
    private final Optional<Owners> owners;
    private final Consumer<String> log;

    /**
     * How the owners of connections are judged, on a system that names them.
     *
     * @param own      the id of this process's user
     * @param overflow the id of all users who have none in this user namespace
     */
    record Owners(SocketOwners sockets, long own, NamedUsers named, OptionalLong overflow) {}

    LocalUsers(String server, Optional<UserSecret> secret, Optional<Owners> owners, Consumer<String> log) {
        this.server = server;
        this.secret = secret;
        this.owners = owners;
        this.log = new RareLines(log);
    }

    /**
     * Returns the rule for this process, and creates its user's secret if there is none. Blocks.
     *
     * @param server  what refusals call the process, such as {@code node n1}
     * @param allowed the names or ids of further users
     * @param log     gets each kind of refusal once in ten minutes, on any thread
     * @throws IOException with one line for the operator
     */
    public static LocalUsers of(String server, List<String> allowed, Consumer<String> log) throws IOException {
        return of(server, allowed, UserSecret.file(), SocketOwners.ofProcess(), UserIds.overflow(), log);
    }

    static LocalUsers of(
            String server,
            List<String> allowed,
            Path secretFile,
            SocketOwners sockets,
            OptionalLong overflow,
            Consumer<String> log)
            throws IOException {
        OptionalLong own = ownUser(sockets);
        if (own.isEmpty()) {
            if (!allowed.isEmpty()) {
                log.accept(server + " cannot admit " + String.join(", ", allowed) + " by name, since this system does"
                        + " not name the owner of a connection; use TLS");
            }
            return new LocalUsers(server, Optional.of(requiredSecret(secretFile)), Optional.empty(), log);
        }
        NamedUsers named =
                new NamedUsers(allowed, UserIds::of, why -> log.accept(server + " cannot admit a user yet: " + why));
        if (overflow.isPresent() && (own.equals(overflow) || named.has(overflow.getAsLong()))) {
            throw new IOException("the user id " + overflow.getAsLong() + " cannot be served without TLS, since it"
                    + " stands for all users outside this user namespace; use another user, or --insecure");
        }
        Optional<UserSecret> secret = Optional.empty();
        try {
            secret = Optional.of(SecretFile.open(secretFile));
        } catch (IOException e) {
            // A service may have no home directory, and needs none here.
            if (Files.exists(secretFile)) {
                log.accept(server + " does not accept its user's secret: " + FileErrors.line(e));
            }
        }
        return new LocalUsers(server, secret, Optional.of(new Owners(sockets, own.getAsLong(), named, overflow)), log);
    }

    private static UserSecret requiredSecret(Path file) throws IOException {
        try {
            return SecretFile.open(file);
        } catch (IOException e) {
            throw new IOException(
                    "without TLS, this system needs the user's secret, below XDG_STATE_HOME: " + FileErrors.line(e), e);
        }
    }

    /** Returns whether this system names the owners of connections, so that callers need no secret. Blocks. */
    public static boolean namesOwners() throws IOException {
        return ownUser(SocketOwners.ofProcess()).isPresent();
    }

    /** Looks up a connection of this process to itself: some systems that emulate Linux have tables without rows. */
    private static OptionalLong ownUser(SocketOwners sockets) throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket port = new ServerSocket(0, 1, loopback);
                Socket caller = new Socket(loopback, port.getLocalPort())) {
            return sockets.of(callerOf(caller.getRemoteSocketAddress(), caller.getLocalSocketAddress())).join().stream()
                    .filter(SocketTable.Row::live)
                    .mapToLong(SocketTable.Row::user)
                    .findAny();
        } catch (IOException | CompletionException e) {
            throw new IOException("the owner of a loopback connection cannot be looked up: " + e.getMessage(), e);
        }
    }

    private static SocketTable.Ends callerOf(SocketAddress port, SocketAddress caller) {
        return new SocketTable.Ends((InetSocketAddress) caller, (InetSocketAddress) port);
    }

    /** Returns whether any caller can be refused. */
    public boolean checks() {
        return secret.isPresent() || owners.isPresent();
    }

    /** Returns the proof with which this process calls another one of its user, at a resolved address; empty without a secret. */
    public Optional<String> proofFor(InetSocketAddress other) {
        return secret.map(own -> own.proof(other, System.currentTimeMillis()));
    }

    /** Returns the checks for one port. Call it just before the port is bound: earlier proofs may have gone to another listener. */
    public Port opening() {
        long openedNanos = System.nanoTime();
        return (local, remote) -> checks() ? new Check(callerOf(local, remote), openedNanos) : UserCheck.NONE;
    }

    /** Makes the checks for the connections of one port. */
    @FunctionalInterface
    public interface Port {
        /** Returns the check for an accepted connection. Reads nothing yet. */
        UserCheck check(SocketAddress local, SocketAddress remote);
    }

    private final class Check implements UserCheck {
        private final SocketTable.Ends caller;
        private final long openedNanos;

        /** The verdict by the connection's owner; null until a request without the secret needs it. Guarded by this. */
        private @Nullable CompletableFuture<Optional<String>> byOwner;

        Check(SocketTable.Ends caller, long openedNanos) {
            this.caller = caller;
            this.openedNanos = openedNanos;
        }

        @Override
        public synchronized CompletableFuture<Optional<String>> refusal(String shown) {
            if (!shown.isEmpty() && (isSecretIn(shown) || isProvedIn(shown))) {
                return CompletableFuture.completedFuture(Optional.empty());
            }
            if (byOwner == null) {
                byOwner = owners.map(known -> lookUp(known, caller)).orElseGet(LocalUsers.this::askForSecret);
            }
            return byOwner;
        }

        private boolean isProvedIn(String shown) {
            long nowMillis = System.currentTimeMillis();
            long openMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - openedNanos) + ROUNDING_MILLIS;
            return secret.filter(own -> own.isProvedIn(shown, caller.remote(), nowMillis, openMillis))
                    .isPresent();
        }

        @Override
        public boolean isSecretIn(String shown) {
            return secret.filter(own -> own.isIn(shown)).isPresent();
        }

        @Override
        public boolean needsSecret() {
            return owners.isEmpty();
        }
    }

    private CompletableFuture<Optional<String>> askForSecret() {
        return refused(", and this system does not name the owner of a connection;"
                + " send the secret in " + UserSecret.file() + " in place of an access key: as a bearer token, as"
                + " AWS_SESSION_TOKEN, or in the line protocol's 'key'. In a browser, open the address that 'ftq console'"
                + " prints. ftq and the libraries need version 0.11.0, that file, and a connection without a proxy. If the file was removed, restart "
                + server);
    }

    private CompletableFuture<Optional<String>> lookUp(Owners known, SocketTable.Ends caller) {
        return known.sockets()
                .of(caller)
                .whenComplete((socket, failure) -> {
                    if (failure != null) {
                        report(server + " closes connections whose users it cannot check: " + failure.getMessage());
                    }
                })
                .thenCompose(socket -> verdict(known, socket));
    }

    private CompletableFuture<Optional<String>> verdict(Owners known, Optional<SocketTable.Row> socket) {
        if (socket.isEmpty()) {
            return refused(
                    " and root, and its machine lists no socket for this connection, which comes through address"
                            + " translation or from another network namespace, or was reset; use TLS, or start it with --insecure");
        } else if (!socket.get().live()) {
            // Not logged: callers give up all the time.
            return CompletableFuture.completedFuture(
                    Optional.of(
                            why(
                                    " and root, and no process on its machine has this connection open; keep it open until the answer")));
        }
        long user = socket.get().user();
        if (known.overflow().equals(OptionalLong.of(user))) {
            return refused(
                    " and root, and this caller's user has no id in its user namespace; use TLS, or start it with"
                            + " --insecure");
        } else if (user == known.own() || user == UserIds.ROOT) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return known.named()
                .hasNow(user)
                .thenApply(named -> named
                        ? Optional.empty()
                        : refusal(" and root, not the user with id " + user + "; start " + server
                                + " with --allow-user " + user + ", or connect as its user"));
    }

    private CompletableFuture<Optional<String>> refused(String cause) {
        return CompletableFuture.completedFuture(refusal(cause));
    }

    private Optional<String> refusal(String cause) {
        report("refused a caller: " + why(cause));
        return Optional.of(why(cause));
    }

    private String why(String cause) {
        return "without TLS, " + server + " serves only its own user" + cause;
    }

    /** Logs a line about a refusal, unless the same line was logged in the last minutes. */
    public void report(String line) {
        log.accept(line);
    }
}
