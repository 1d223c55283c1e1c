package org.ftqueue.env;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.ftqueue.internal.env.UserRefusal;
import org.ftqueue.internal.tls.RareLines;

/**
 * Decides which users of this machine a process serves without a certificate: its own user, root, and those that it was told. Every TCP
 * port of a node or gateway asks here, once for each connection; decision 63 has the reasons. Thread-safe.
 */
public final class LocalUsers {
    /** Checks no caller: for ports that require TLS, for {@code --insecure}, and for the labs. */
    public static final LocalUsers EVERYBODY =
            new LocalUsers("", Optional.empty(), Set.of(), OptionalLong.empty(), line -> {});

    /** What a start says on a system without {@link #canCheck}. */
    public static final String UNCHECKED = "this system does not name the owner of a connection, so all users of this"
            + " machine are served; on a shared machine, use TLS";

    private final String server;
    private final Optional<SocketOwners> owners;
    private final Set<Long> served;
    private final OptionalLong overflow;
    private final Consumer<String> log;

    LocalUsers(
            String server,
            Optional<SocketOwners> owners,
            Set<Long> served,
            OptionalLong overflow,
            Consumer<String> log) {
        this.server = server;
        this.owners = owners;
        this.served = Set.copyOf(served);
        this.overflow = overflow;
        this.log = new RareLines(log);
    }

    /**
     * Returns the rule for this process. Where the system names no owners, it logs {@link #UNCHECKED} and serves everybody. Blocks.
     *
     * @param server  what refusals call the process, such as {@code node n1}
     * @param allowed the names or ids of further users
     * @param log     gets each kind of refusal once in ten minutes, on any thread
     * @throws IOException with one line for the operator
     */
    public static LocalUsers of(String server, List<String> allowed, Consumer<String> log) throws IOException {
        return of(server, allowed, SocketOwners.ofProcess(), UserIds.overflow(), log);
    }

    static LocalUsers of(
            String server, List<String> allowed, SocketOwners owners, OptionalLong overflow, Consumer<String> log)
            throws IOException {
        OptionalLong own = ownUser(owners);
        if (own.isEmpty()) {
            log.accept(server + ": " + UNCHECKED);
            return EVERYBODY;
        }
        Set<Long> served = new HashSet<>(List.of(UserIds.ROOT));
        served.add(own.getAsLong());
        for (String user : allowed) {
            served.add(UserIds.of(user));
        }
        if (overflow.isPresent() && served.contains(overflow.getAsLong())) {
            throw new IOException("the user id " + overflow.getAsLong() + " cannot be served without TLS, since it"
                    + " stands for all users outside this user namespace; use another user, or --insecure");
        }
        return new LocalUsers(server, Optional.of(owners), served, overflow, log);
    }

    /** Returns whether this system names the owners of connections. Blocks. */
    public static boolean canCheck() throws IOException {
        return ownUser(SocketOwners.ofProcess()).isPresent();
    }

    /** Looks up a connection of this process to itself: some systems that emulate Linux have tables without rows. */
    private static OptionalLong ownUser(SocketOwners owners) throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket port = new ServerSocket(0, 1, loopback);
                Socket caller = new Socket(loopback, port.getLocalPort())) {
            return owners.of(callerOf(caller.getRemoteSocketAddress(), caller.getLocalSocketAddress()))
                    .join();
        } catch (IOException | CompletionException e) {
            throw new IOException("the owner of a loopback connection cannot be looked up: " + e.getMessage(), e);
        }
    }

    private static SocketTable.Ends callerOf(SocketAddress port, SocketAddress caller) {
        return new SocketTable.Ends((InetSocketAddress) caller, (InetSocketAddress) port);
    }

    /** Returns whether any caller can be refused. */
    public boolean checks() {
        return owners.isPresent();
    }

    /**
     * Judges the caller of an accepted connection, without blocking. The result is empty if the caller is served, and completes on any
     * thread. It fails if the caller cannot be checked now; close the connection then, and the caller tries again.
     */
    public CompletableFuture<Optional<UserRefusal>> check(SocketAddress local, SocketAddress remote) {
        if (owners.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return owners.get()
                .of(callerOf(local, remote))
                .whenComplete((owner, failure) -> {
                    if (failure != null) {
                        report(server + " closes connections whose users it cannot check: " + failure.getMessage());
                    }
                })
                .thenApply(this::verdict);
    }

    private Optional<UserRefusal> verdict(OptionalLong owner) {
        String rule = "without TLS, " + server + " serves only its own user and root, ";
        if (owner.isEmpty()) {
            // Not logged: port checks connect and close all the time.
            return Optional.of(new UserRefusal(
                    rule + "and no process on its machine has this connection open; keep it open until the answer",
                    line -> {}));
        }
        if (owner.equals(overflow)) {
            return refusal(rule + "and this caller's user has no id in its user namespace; use TLS, or start it with"
                    + " --insecure");
        }
        long user = owner.getAsLong();
        return served.contains(user)
                ? Optional.empty()
                : refusal(rule + "not the user with id " + user + "; start " + server + " with --allow-user " + user
                        + ", or connect as its user");
    }

    private Optional<UserRefusal> refusal(String why) {
        return Optional.of(new UserRefusal(why, line -> report("refused a caller: " + line)));
    }

    /** Logs a line about a refusal, unless the same line was logged in the last minutes. */
    public void report(String line) {
        log.accept(line);
    }
}
