package org.ftqueue.lab.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.wire.datagram.RequestList;
import org.junit.jupiter.api.Test;

class OwnRequestsTest {
    private final OwnRequests requests = new OwnRequests(group(false));

    private static GroupSettings group(boolean strict) {
        List<InetSocketAddress> alone = List.of(new InetSocketAddress("127.0.0.1", 9));
        return new GroupSettings("test", 0, alone, List.of("127.0.0.1:9"), Optional.empty(), 1_400, strict, "agreed");
    }

    private static Envelope read(int bytes) {
        return Envelope.read(Machine.QUEUE, new byte[bytes]);
    }

    private static int requestsIn(Optional<byte[]> payload) {
        return RequestList.decode(payload.orElseThrow()).size();
    }

    private CompletableFuture<Outcome> add(Envelope envelope) {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        requests.add(envelope, outcome::complete);
        return outcome;
    }

    @Test
    void aFrameTakesWhatFitsAndWaitsToBeFullWhileOthersAreOnTheirWay() {
        for (int i = 0; i < 3; i++) {
            add(read(600));
        }
        assertThat(requestsIn(requests.next(false))).isEqualTo(2);
        assertThat(requests.next(false)).isEmpty();
        assertThat(requestsIn(requests.next(true))).isEqualTo(1);
        assertThat(requests.next(true)).isEmpty();
    }

    @Test
    void strictlyEachRequestHasAFrameOfItsOwn() {
        OwnRequests strict = new OwnRequests(group(true));
        strict.add(read(1), ignored -> {});
        strict.add(read(1), ignored -> {});
        assertThat(requestsIn(strict.next(true))).isEqualTo(1);
        assertThat(requestsIn(strict.next(true))).isEqualTo(1);
    }

    @Test
    void whatFitsNoFrameIsRejectedAndDoesNotHoldUpTheRest() {
        CompletableFuture<Outcome> tooLong = add(read(60_000));
        CompletableFuture<Outcome> next = add(read(1));
        assertThat(requestsIn(requests.next(true))).isEqualTo(1);
        assertThat(((Outcome.Rejected) tooLong.join()).reason()).isEqualTo(Reason.TOO_LARGE);
        assertThat(next).isNotDone();
    }

    @Test
    void outcomesGoToTheirRequests() {
        CompletableFuture<Outcome> first = add(read(1));
        CompletableFuture<Outcome> second = add(read(1));
        requests.next(true);
        Outcome one = new Outcome.Unknown("one");
        Outcome two = new Outcome.Unknown("two");
        requests.delivered().accept(List.of(one, two));
        assertThat(first.join()).isSameAs(one);
        assertThat(second.join()).isSameAs(two);
    }

    @Test
    void aMemberThatStopsLeavesNobodyWaiting() {
        CompletableFuture<Outcome> sent = add(read(1));
        requests.next(true);
        CompletableFuture<Outcome> waiting = add(read(1));
        requests.next(false);
        requests.close();
        assertThat(sent.join()).isInstanceOf(Outcome.Unknown.class);
        assertThat(((Outcome.Rejected) waiting.join()).reason()).isEqualTo(Reason.STOPPING);
        assertThat(((Outcome.Rejected) add(read(1)).join()).reason()).isEqualTo(Reason.STOPPING);
    }
}
