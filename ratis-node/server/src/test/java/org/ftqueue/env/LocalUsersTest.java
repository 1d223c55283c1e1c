package org.ftqueue.env;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolFamily;
import java.net.ServerSocket;
import java.net.StandardProtocolFamily;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.ftqueue.env.SocketTable.Ends;
import org.ftqueue.env.SocketTable.Row;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.internal.env.UserRefusal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Who is served without TLS, with tables that the test writes and with those of the system. */
class LocalUsersTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final InetSocketAddress PORT = new InetSocketAddress(LOOPBACK, 7201);

    private final List<String> log = new ArrayList<>();
    private final List<Row> rows = new ArrayList<>();
    private final List<Runnable> tasks = new ArrayList<>();
    private final AtomicInteger readings = new AtomicInteger();
    private int skippingReadings;

    private final SocketOwners owners = new SocketOwners(
            List.of(wantsMore -> {
                if (readings.incrementAndGet() > skippingReadings) {
                    boolean unused = rows.stream().allMatch(wantsMore);
                }
            }),
            tasks::add);

    private final LocalUsers users =
            new LocalUsers("node n1", Optional.of(owners), Set.of(0L, 1000L), OptionalLong.of(65_534), log::add);

    private static InetSocketAddress caller(int port) {
        return new InetSocketAddress(LOOPBACK, port);
    }

    private void list(int port, long user, boolean live) {
        rows.add(new Row(new Ends(caller(port), PORT), user, live ? 1 : 0));
    }

    private void read() {
        tasks.remove(0).run();
    }

    private Optional<String> refusalOf(int port) {
        CompletableFuture<Optional<UserRefusal>> verdict = users.check(PORT, caller(port));
        assertThat(verdict).as("the thread that asks reads no table").isNotDone();
        read();
        return verdict.join().map(UserRefusal::announce);
    }

    @Test
    void anotherUserIsToldWhyAndLoggedOnce() {
        list(1, 0, true);
        list(2, 1000, true);
        list(3, 1001, true);

        assertThat(refusalOf(1)).isEmpty();
        assertThat(refusalOf(2)).isEmpty();
        String why = "without TLS, node n1 serves only its own user and root, not the user with id 1001;"
                + " start node n1 with --allow-user 1001, or connect as its user";
        assertThat(refusalOf(3)).contains(why);
        assertThat(refusalOf(3)).contains(why);
        assertThat(log).containsExactly("refused a caller: " + why);
    }

    @Test
    void aClosedSocketIsNotRootsAndTheNodesOwnEndIsNotTheCallers() {
        list(1, 0, false);
        rows.add(new Row(new Ends(PORT, caller(2)), 1000, 1));

        assertThat(refusalOf(1).orElseThrow()).contains("no process on its machine has this connection open");
        assertThat(refusalOf(2).orElseThrow()).contains("no process on its machine has this connection open");
    }

    @Test
    void theOverflowIdIsRefusedWhereSomeUsersHaveNoId() {
        list(1, 65_534, true);

        assertThat(refusalOf(1).orElseThrow()).contains("has no id in its user namespace");
        assertThat(UserIds.mapsAll(List.of("         0          0 4294967295"))).isTrue();
        assertThat(UserIds.mapsAll(List.of("  0  1000  1", "  1  100000  65536")))
                .isFalse();
    }

    @Test
    void aRowThatReadingsSkipIsStillFound() {
        list(1, 1000, true);
        skippingReadings = SocketOwners.READINGS - 1;

        assertThat(refusalOf(1)).isEmpty();
    }

    @Test
    void oneReadingServesAllWhoWaitAndNoMoreThanTheLimitWait() {
        IntStream.rangeClosed(1, SocketOwners.MAX_WAITING).forEach(port -> list(port, 1000, true));
        List<CompletableFuture<Optional<UserRefusal>>> verdicts = IntStream.rangeClosed(1, SocketOwners.MAX_WAITING)
                .mapToObj(port -> users.check(PORT, caller(port)))
                .toList();

        assertThat(users.check(PORT, caller(1))).isCompletedExceptionally();
        read();

        assertThat(verdicts).allMatch(verdict -> verdict.join().isEmpty());
        assertThat(readings).hasValue(1);
        assertThat(log).singleElement().asString().contains("16384 connections already wait");
        assertThat(refusalOf(1)).isEmpty();
    }

    @Test
    void aTableThatCannotBeReadAdmitsNobody() {
        byte[] text = "heading\n 0: nonsense\n".getBytes(StandardCharsets.US_ASCII);
        SocketOwners broken =
                new SocketOwners(List.of(rest -> SocketTable.parse(new ByteArrayInputStream(text), rest)), tasks::add);

        CompletableFuture<OptionalLong> owner = broken.of(new Ends(caller(1), PORT));
        read();

        assertThat(owner).isCompletedExceptionally();
    }

    @Test
    void aSystemWithoutTablesSaysSoAndServesEverybody() throws IOException {
        SocketOwners none = new SocketOwners(List.of(), task -> DaemonThreads.start("no-table", task));

        assertThat(LocalUsers.of("node n1", List.of(), none, OptionalLong.empty(), log::add)
                        .checks())
                .isFalse();
        assertThat(log).containsExactly("node n1: " + LocalUsers.UNCHECKED);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void usersThatCannotBeToldApartOrDoNotExistRefuseTheStart() throws IOException {
        assertThat(UserIds.of("root")).isZero();
        assertThatThrownBy(() -> LocalUsers.of("node n1", List.of("no-such-user"), log::add))
                .hasMessageContaining("this machine has no user 'no-such-user'");
        assertThatThrownBy(() -> LocalUsers.of(
                        "node n1", List.of("65534"), SocketOwners.ofProcess(), OptionalLong.of(65_534), log::add))
                .hasMessageContaining("stands for all users outside this user namespace");
    }

    /** Without a family, Java uses a socket for IPv6 where it can, whose row has an IPv4-mapped address. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void linuxNamesTheOwnerInEitherTableUntilTheSocketIsClosed() throws IOException {
        LocalUsers real = LocalUsers.of("node n1", List.of(), log::add);
        assertThat(real.checks()).isTrue();
        for (Optional<ProtocolFamily> family :
                List.of(Optional.<ProtocolFamily>empty(), Optional.<ProtocolFamily>of(StandardProtocolFamily.INET))) {
            try (ServerSocket port = new ServerSocket(0, 1, LOOPBACK)) {
                InetSocketAddress caller;
                try (SocketChannel socket =
                        family.isPresent() ? SocketChannel.open(family.get()) : SocketChannel.open()) {
                    socket.connect(port.getLocalSocketAddress());
                    caller = (InetSocketAddress) socket.getLocalAddress();
                    socket.shutdownOutput();
                    assertThat(real.check(port.getLocalSocketAddress(), caller).join())
                            .isEmpty();
                }
                assertThat(real.check(port.getLocalSocketAddress(), caller).join())
                        .isPresent();
            }
        }
    }
}
