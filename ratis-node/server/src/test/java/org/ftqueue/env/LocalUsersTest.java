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
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.ftqueue.env.SocketTable.Ends;
import org.ftqueue.env.SocketTable.Row;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.internal.env.UserCheck;
import org.ftqueue.internal.env.UserSecret;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Who is served without TLS, with tables that the test writes and with those of the system. */
class LocalUsersTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final InetSocketAddress PORT = new InetSocketAddress(LOOPBACK, 7201);
    private static final UserSecret SECRET = UserSecret.of(new byte[UserSecret.RANDOM_BYTES]);
    private static final SocketOwners NO_TABLES =
            new SocketOwners(List.of(), task -> DaemonThreads.start("no-table", task));

    private final List<String> log = new ArrayList<>();
    private final List<Row> rows = new ArrayList<>();
    private final List<Runnable> tasks = new ArrayList<>();
    private final AtomicInteger readings = new AtomicInteger();
    private int skippingReadings;

    private final SocketOwners owners = new SocketOwners(
            List.of((ports, wantsMore) -> {
                if (readings.incrementAndGet() > skippingReadings) {
                    boolean unused = rows.stream().allMatch(wantsMore);
                }
            }),
            tasks::add);

    private final Map<String, Long> directory = new ConcurrentHashMap<>();
    private final NamedUsers named = new NamedUsers(List.of("relay"), this::idOf, why -> {});
    private final LocalUsers users = new LocalUsers(
            "node n1",
            Optional.of(SECRET),
            Optional.of(new LocalUsers.Owners(owners, 1000, named, OptionalLong.of(65_534))),
            log::add);
    private final LocalUsers.Port port = users.opening();
    private final Path secretFile;

    LocalUsersTest(@TempDir Path state) {
        this.secretFile = state.resolve("ftqueue/secret");
    }

    private long idOf(String name) throws IOException {
        return Optional.ofNullable(directory.get(name)).orElseThrow(() -> new IOException("no such user"));
    }

    private CompletableFuture<Optional<String>> check(int from, String shown) {
        return port.check(PORT, caller(from)).refusal(shown);
    }

    private LocalUsers start(SocketOwners sockets, String... allowed) throws IOException {
        return LocalUsers.of("node n1", List.of(allowed), secretFile, sockets, OptionalLong.of(65_534), log::add);
    }

    private static InetSocketAddress caller(int port) {
        return new InetSocketAddress(LOOPBACK, port);
    }

    private void list(int port, long user, boolean live) {
        rows.add(new Row(new Ends(caller(port), PORT), user, live ? 1 : 0));
    }

    private void read() {
        tasks.remove(0).run();
    }

    private Optional<String> refusalOf(int from) {
        CompletableFuture<Optional<String>> verdict = check(from, "");
        assertThat(verdict).as("the thread that asks reads no table").isNotDone();
        read();
        return verdict.join();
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
        assertThat(refusalOf(2).orElseThrow()).contains("comes through address translation", "use TLS");
        assertThat(log).singleElement().asString().contains("address translation");
    }

    @Test
    void theSecretOrItsProofReadsNoTableAndAWrongOneCountsAsNone() {
        assertThat(check(1, "Bearer " + SECRET.text())).isCompletedWithValue(Optional.empty());
        assertThat(check(1, users.proofFor(PORT).orElseThrow())).isCompletedWithValue(Optional.empty());
        assertThat(tasks).isEmpty();

        list(1, 1000, true);
        list(2, 1001, true);
        for (String wrong : List.of(
                SECRET.text().replace('0', '1'), users.proofFor(caller(7202)).orElseThrow(), SECRET.proof(PORT, 1))) {
            CompletableFuture<Optional<String>> own = check(1, wrong);
            CompletableFuture<Optional<String>> other = check(2, wrong);
            read();
            assertThat(own.join()).isEmpty();
            assertThat(other.join()).isPresent();
        }
    }

    @Test
    void aNameThatResolvesLaterIsServed() {
        list(1, 1001, true);
        assertThat(refusalOf(1)).isPresent();

        directory.put("relay", 1001L);
        assertThat(refusalOf(1)).isEmpty();
    }

    @Test
    void theRowsOfOtherPortsAreNotParsed() throws IOException {
        String text = """
                heading
                 0: nonsense:0001 nonsense:0050
                 1: 0100007F:0001 0100007F:1C21 01 00000000:00000000 00:00000000 00000000  1000        0 7
                """;

        SocketTable.parse(
                new ByteArrayInputStream(text.getBytes(StandardCharsets.US_ASCII)),
                remote -> remote == 7201,
                rows::add);

        assertThat(rows).extracting(Row::user).containsExactly(1000L);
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
        List<CompletableFuture<Optional<String>>> verdicts = IntStream.rangeClosed(1, SocketOwners.MAX_WAITING)
                .mapToObj(from -> check(from, ""))
                .toList();

        assertThat(check(1, "")).isCompletedExceptionally();
        read();

        assertThat(verdicts).allMatch(verdict -> verdict.join().isEmpty());
        assertThat(readings).hasValue(1);
        assertThat(log).singleElement().asString().contains("16384 connections already wait");
        assertThat(refusalOf(1)).isEmpty();
    }

    @Test
    void aTableThatCannotBeReadAdmitsNobody() {
        byte[] text = "heading\n 0: nonsense\n".getBytes(StandardCharsets.US_ASCII);
        SocketOwners broken = new SocketOwners(
                List.of((ports, rest) -> SocketTable.parse(new ByteArrayInputStream(text), ports, rest)), tasks::add);

        CompletableFuture<Optional<Row>> owner = broken.of(new Ends(caller(1), PORT));
        read();

        assertThat(owner).isCompletedExceptionally();
    }

    @Test
    void aSystemWithoutTablesServesOnlyTheSecretAndSaysHowToSendIt() throws IOException {
        UserCheck caller = start(NO_TABLES, "ann").opening().check(PORT, caller(1));
        String secret = Files.readString(secretFile).strip();

        assertThat(caller.refusal(secret).join()).isEmpty();
        assertThat(caller.refusal("").join().orElseThrow()).contains("bearer token", "AWS_SESSION_TOKEN", "'key'");
        assertThat(String.join("\n", log)).contains("cannot admit ann by name").doesNotContain(secret);
    }

    @Test
    void theSecretIsPrivateAndStaysTheSame() throws IOException {
        start(NO_TABLES);
        String secret = Files.readString(secretFile);
        start(NO_TABLES);

        assertThat(secretFile).hasContent(secret);
        assertThat(secretFile.resolveSibling("").toFile().list()).containsExactly("secret");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(secretFile)))
                .isEqualTo("rw-------");

        Files.writeString(secretFile, "");
        assertThatThrownBy(() -> start(NO_TABLES)).hasMessageContaining("damaged; remove it");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aSecretThatOthersCanReadAdmitsNobody() throws IOException {
        start(NO_TABLES);
        Files.setPosixFilePermissions(secretFile, PosixFilePermissions.fromString("rw-r-----"));

        assertThatThrownBy(() -> start(NO_TABLES)).hasMessageContaining("is open to other users");
        assertThat(start(SocketOwners.ofProcess()).proofFor(PORT)).isEmpty();
        assertThat(log).singleElement().asString().contains("is open to other users");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aNameWithoutAUserStopsNoNodeButTheOverflowIdDoes() throws IOException {
        assertThat(UserIds.of("root")).isZero();
        assertThat(start(SocketOwners.ofProcess(), "no-such-user").checks()).isTrue();
        assertThat(log).singleElement().asString().contains("this machine has no user 'no-such-user'");
        assertThatThrownBy(() -> start(SocketOwners.ofProcess(), "65534"))
                .hasMessageContaining("stands for all users outside this user namespace");
    }

    /** Without a family, Java uses a socket for IPv6 where it can, whose row has an IPv4-mapped address. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void linuxNamesTheOwnerInEitherTableUntilTheSocketIsClosed() throws IOException {
        LocalUsers.Port real = start(SocketOwners.ofProcess()).opening();
        for (Optional<ProtocolFamily> family :
                List.of(Optional.<ProtocolFamily>empty(), Optional.<ProtocolFamily>of(StandardProtocolFamily.INET))) {
            try (ServerSocket listener = new ServerSocket(0, 1, LOOPBACK)) {
                InetSocketAddress caller;
                try (SocketChannel socket =
                        family.isPresent() ? SocketChannel.open(family.get()) : SocketChannel.open()) {
                    socket.connect(listener.getLocalSocketAddress());
                    caller = (InetSocketAddress) socket.getLocalAddress();
                    socket.shutdownOutput();
                    assertThat(real.check(listener.getLocalSocketAddress(), caller)
                                    .refusal("")
                                    .join())
                            .isEmpty();
                }
                assertThat(real.check(listener.getLocalSocketAddress(), caller)
                                .refusal("")
                                .join())
                        .isPresent();
            }
        }
    }
}
