package org.ftqueue.internal.env;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.channels.AsynchronousCloseException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.awaitility.Awaitility;
import org.ftqueue.api.HostAndPort;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a process does to its links, as a file says. */
class LinkFaultsTest {
    private static final HostAndPort N2 = HostAndPort.parse("127.0.0.1:7102");
    private static final HostAndPort N3 = HostAndPort.parse("127.0.0.1:7103");
    private static final int PATIENCE_MILLIS = 50;

    @TempDir
    private Path directory;

    private final LinkFaults faults = new LinkFaults(Clock.system());

    private LinkFaultsFile file() {
        return new LinkFaultsFile(directory.resolve("links"));
    }

    /** Until then, its thread would rename files while JUnit deletes the directory. */
    @AfterEach
    void awaitTheFollower() {
        Awaitility.await().until(() -> !faults.isFollowed() || !file().isPending());
    }

    @Test
    void aProcessThatFollowsNoFileHasNone() {
        assertThat(faults.of(N2.host(), N2.port())).isEmpty();
        assertThatCode(() -> faults.delayMessage(N2.toString(), System.nanoTime(), 0, () -> false))
                .doesNotThrowAnyException();
    }

    @Test
    void aChangeIsPendingUntilItIsInForce() throws IOException {
        LinkFaultsFile file = file();
        assertThat(file.read()).isEmpty();
        file.write(Map.of(N2, LinkFault.CUT));
        assertThat(file.isPending()).isTrue();
        faults.follow(file.path());
        assertThat(faults.of(N2.host(), N2.port()).orElseThrow().get()).isEqualTo(LinkFault.CUT);

        file.write(Map.of(N3, LinkFault.slow(200)));
        Awaitility.await().until(() -> !file.isPending());

        assertThat(faults.of(N2.host(), N2.port()).orElseThrow().get()).isEqualTo(LinkFault.NONE);
        assertThat(file.read()).isEqualTo(Map.of(N3, LinkFault.slow(200)));
        assertThat(Files.readString(file.path())).isEqualTo("127.0.0.1:7103 200\n");
    }

    @Test
    void aChangeThatComesWhileAnotherIsTakenOverStaysPending() throws IOException {
        LinkFaultsFile file = file();
        file.write(Map.of(N2, LinkFault.CUT));
        assertThat(file.parse(file.lines().begin())).isEqualTo(Map.of(N2, LinkFault.CUT));

        file.write(Map.of(N3, LinkFault.CUT));
        file.lines().takeOver();

        assertThat(file.isPending()).isTrue();
        assertThat(file.read()).isEqualTo(Map.of(N3, LinkFault.CUT));
        assertThat(file.parse(file.lines().begin())).isEqualTo(Map.of(N3, LinkFault.CUT));
        file.lines().takeOver();
        assertThat(file.isPending()).isFalse();
        assertThat(file.read()).isEqualTo(Map.of(N3, LinkFault.CUT));
    }

    @Test
    void aCallWaitsForItsLinkAndNoLonger() throws IOException {
        file().write(Map.of(N2, LinkFault.CUT, N3, LinkFault.slow(PATIENCE_MILLIS)));
        faults.follow(file().path());
        String cut = N2.toString();
        String slow = N3.toString();

        assertThatThrownBy(() -> faults.delayMessage(cut, System.nanoTime(), PATIENCE_MILLIS, () -> true))
                .isInstanceOf(SocketTimeoutException.class);
        assertThatThrownBy(() -> faults.delayOpening(cut, PATIENCE_MILLIS)).isInstanceOf(SocketTimeoutException.class);
        assertThatThrownBy(() -> faults.delayMessage(cut, System.nanoTime(), Integer.MAX_VALUE, () -> false))
                .isInstanceOf(AsynchronousCloseException.class);
        assertThatThrownBy(() -> faults.delayMessage(slow, System.nanoTime(), PATIENCE_MILLIS / 2, () -> true))
                .isInstanceOf(SocketTimeoutException.class);
        assertThatCode(() -> faults.delayMessage(slow, System.nanoTime(), PATIENCE_MILLIS, () -> true))
                .doesNotThrowAnyException();
        assertThatCode(() -> faults.delayOpening(slow, 0)).doesNotThrowAnyException();
    }

    /** Messages that queue behind each other do not add up their delays. */
    @Test
    void aDelayCountsFromWhenTheMessageSetOut() throws IOException {
        file().write(Map.of(N3, LinkFault.slow(PATIENCE_MILLIS)));
        faults.follow(file().path());
        long longAgo = System.nanoTime() - 1_000_000L * PATIENCE_MILLIS;

        // A call that had to wait would notice that nobody waits for it.
        assertThatCode(() -> faults.delayMessage(N3.toString(), longAgo, PATIENCE_MILLIS, () -> false))
                .doesNotThrowAnyException();
    }

    @Test
    void aLineThatIsNoneIsNamed() throws IOException {
        Files.writeString(file().path(), "127.0.0.1:7102 broken\n");

        assertThatThrownBy(() -> faults.follow(file().path()))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("'127.0.0.1:7102 broken' does not look like '127.0.0.1:7101 cut'");
    }
}
