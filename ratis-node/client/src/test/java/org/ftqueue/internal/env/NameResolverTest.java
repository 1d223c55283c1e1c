package org.ftqueue.internal.env;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.awaitility.Awaitility;
import org.ftqueue.harness.Waits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(Waits.TEST_SECONDS)
class NameResolverTest {
    private static final String HOST = "n1.test";
    private static final int PATIENCE_MILLIS = Waits.MILLIS;

    private final FakeNameService service = new FakeNameService();
    private final NameResolver names = new NameResolver(service);
    private final InetAddress one = address("10.0.0.1");
    private final InetAddress two = address("fd00::2");
    private final InetAddress three = address("10.0.0.3");

    private static InetAddress address(String numeric) {
        return new NameResolver(host -> {
                    throw new AssertionError(host + " was looked up");
                })
                .known(numeric)
                .get(0);
    }

    private void awaitKnown(InetAddress... addresses) {
        Awaitility.await().until(() -> names.known(HOST), List.of(addresses)::equals);
    }

    @Test
    void aNameThatIsNotKnownIsWaitedFor() {
        CompletableFuture<List<InetAddress>> first = names.addresses(HOST);
        CompletableFuture<List<InetAddress>> second = names.addresses(HOST);
        assertThat(names.known(HOST)).isEmpty();
        assertThat(first).isNotDone();

        service.answer(one, two);

        assertThat(first.join()).containsExactly(one, two);
        assertThat(second.join()).containsExactly(one, two);
    }

    @Test
    void whatIsKnownIsUsedWhileTheNameServiceHangsOrKnowsNothing() throws IOException {
        service.answer(one);
        names.await(HOST);

        service.forget();
        assertThat(names.await(HOST, 0)).containsExactly(one);
        service.hang();
        assertThat(names.await(HOST, 0)).containsExactly(one);
        assertThat(names.addresses(HOST)).isCompletedWithValue(List.of(one));
    }

    @Test
    void aNewAnswerReplacesTheOldOne() throws IOException {
        service.answer(one);
        names.await(HOST);

        service.answer(two, three);

        awaitKnown(two, three);
    }

    @Test
    void theAddressThatWorkedLastComesFirstWhateverTheOrderOfTheAnswers() throws IOException {
        service.answer(one, two, three);
        names.await(HOST);
        names.failed(HOST, one);
        assertThat(names.known(HOST)).containsExactly(two, three, one);

        service.answer(three, two);
        awaitKnown(two, three);
        names.failed(HOST, one);
        assertThat(names.known(HOST)).containsExactly(two, three);
    }

    /** Clients choose names, too: those to which they ask a node to relay. */
    @Test
    void ofTooManyNamesThoseThatWereNotUsedForLongestAreForgotten() throws IOException {
        AtomicBoolean answers = new AtomicBoolean(true);
        NameResolver many = new NameResolver(host -> {
            if (!answers.get()) {
                throw new UnknownHostException(host);
            }
            return new InetAddress[] {one};
        });
        many.await(HOST);
        for (int i = 0; i < 1_100; i++) {
            many.await(i + ".test");
            many.failed(HOST, two);
        }

        answers.set(false);

        assertThat(many.await(HOST)).containsExactly(one);
        assertThatThrownBy(() -> many.await("0.test")).hasMessageContaining("no address is known");
    }

    @Test
    void whoeverCannotWaitIsToldWhichNameItWas() {
        assertThatThrownBy(() -> names.await(HOST, 1)).hasMessageContainingAll("DNS lookup timed out", HOST);
        // That lookup hangs, and another name needs a thread of its own.
        service.forget();
        assertThatThrownBy(() -> names.await("other.test", PATIENCE_MILLIS))
                .hasMessageContainingAll("no address is known", "other.test");
    }

    /** A client can name such a host for a relay. The JDK has this message only where it has asked no name service. */
    @Test
    void aHostWithAColonIsNeverLookedUp() {
        assertThatThrownBy(names.addresses("x:y")::join).hasMessageContaining("invalid IPv6 address");
        assertThat(address("[fd00::2]")).isEqualTo(two);
    }
}
