package org.ftqueue.it.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.ftqueue.harness.Waits;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** One connection from n1 to n2. */
@Timeout(Waits.TEST_SECONDS)
class LinksTest {
    private static final Link THERE = new Link(1, 2);
    private static final int A_WHILE_MILLIS = 200;

    private final Links links = new Links();
    private ServerSocket n2;
    private Socket caller;
    private Socket called;

    @BeforeEach
    void connect() throws IOException {
        n2 = new ServerSocket(0, 1, InetAddress.getByName(Links.home(2)));
        links.open(THERE, List.of(n2.getLocalPort()));
        caller = new Socket(Links.address(THERE), n2.getLocalPort());
        called = n2.accept();
    }

    @AfterEach
    void close() throws IOException {
        caller.close();
        called.close();
        n2.close();
        links.close();
    }

    private static void say(Socket from, int... bytes) throws IOException {
        for (int each : bytes) {
            from.getOutputStream().write(each);
        }
    }

    private static void assertSilence(Socket at) throws IOException {
        at.setSoTimeout(A_WHILE_MILLIS);
        assertThatThrownBy(() -> at.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);
        at.setSoTimeout(0);
    }

    private static void assertHears(Socket at, int... bytes) throws IOException {
        for (int each : bytes) {
            assertThat(at.getInputStream().read()).isEqualTo(each);
        }
    }

    @Test
    void aGoodLinkPassesEverythingBothWays() throws IOException {
        say(caller, 1, 2, 3);
        assertHears(called, 1, 2, 3);
        say(called, 4);
        assertHears(caller, 4);
        caller.close();
        assertHears(called, -1);
    }

    @Test
    void whatIsSaidOverACutLinkArrivesWhenItIsHealed() throws IOException {
        links.set(List.of(THERE), Condition.CUT);
        say(caller, 1, 2);
        caller.shutdownOutput();
        assertSilence(called);

        links.set(List.of(THERE), Condition.GOOD);
        assertHears(called, 1, 2, -1);
    }

    @Test
    void theOtherDirectionIsAnotherLink() throws IOException {
        links.set(List.of(THERE), Condition.CUT);
        say(called, 7);
        assertHears(caller, 7);
        say(caller, 8);
        assertSilence(called);
    }

    @Test
    void aSlowLinkIsLateAndKeepsTheOrder() throws IOException {
        links.set(List.of(THERE), Condition.slow(2 * A_WHILE_MILLIS));
        long begin = System.nanoTime();
        say(caller, 1, 2, 3);
        assertHears(called, 1, 2, 3);
        assertThat(System.nanoTime() - begin).isGreaterThanOrEqualTo(2_000_000L * A_WHILE_MILLIS);
    }

    @Test
    void aSlowLinkHoldsAnyNumberOfBytes() throws Exception {
        // More than the buffers of the sockets hold.
        byte[] bytes = new byte[48 << 20];
        new Random(1).nextBytes(bytes);
        links.set(List.of(THERE), Condition.slow(Duration.ofHours(1)));
        FutureTask<Void> writing = new FutureTask<>(() -> {
            caller.getOutputStream().write(bytes);
            return null;
        });
        new Thread(writing).start();
        writing.get();

        links.set(List.of(THERE), Condition.GOOD);
        assertThat(Arrays.mismatch(called.getInputStream().readNBytes(bytes.length), bytes))
                .isEqualTo(-1);
    }

    @Test
    void aNarrowLinkTakesItsTime() throws IOException {
        links.set(List.of(THERE), Condition.narrow(10_000));
        long begin = System.nanoTime();
        caller.getOutputStream().write(new byte[3_000]);
        assertThat(called.getInputStream().readNBytes(3_000)).hasSize(3_000);
        assertThat(System.nanoTime() - begin).isGreaterThanOrEqualTo(300_000_000L);
    }

    @Test
    void aResetIsHeardAtBothEnds() throws IOException {
        say(caller, 1);
        assertHears(called, 1);
        links.reset(List.of(THERE));
        assertThatThrownBy(() -> called.getInputStream().read()).isInstanceOf(SocketException.class);
        assertThatThrownBy(() -> caller.getInputStream().read()).isInstanceOf(SocketException.class);
    }
}
