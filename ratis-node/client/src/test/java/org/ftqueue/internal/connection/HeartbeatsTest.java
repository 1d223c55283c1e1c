package org.ftqueue.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand.Extend;
import org.ftqueue.client.Answer;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FakeNode;
import org.ftqueue.internal.wire.ClientFrame;
import org.junit.jupiter.api.Test;

/** The second connection, on real sockets. The workers' simulation shows that it keeps leases. */
class HeartbeatsTest {
    private static Outcome extend(Dispatcher client) {
        CompletableFuture<Answer> answer = new CompletableFuture<>();
        client.thread()
                .execute(() -> client.heartbeats().send(new Extend(new Lease(1, 1, 1), 1_000), 0, answer::complete));
        return answer.join().outcome();
    }

    @Test
    void onlyBulkDataOpensASecondSessionWhichEndsWithTheClient() throws IOException {
        Optional<Outcome> applied = Optional.of(new Outcome.Applied(new Position(9, 0), new byte[0]));
        // All later requests of the first session follow the large one, and get no answer.
        try (FakeNode node = new FakeNode(
                Optional.empty(), (count, request) -> request.number() == 1 ? applied : Optional.empty())) {
            AtomicInteger closed = new AtomicInteger();
            node.override(frame -> {
                if (frame instanceof ClientFrame.Submit submit
                        && submit.envelope().kind() == Envelope.Kind.CLOSE) {
                    closed.incrementAndGet();
                }
                return Optional.empty();
            });
            Dispatcher client =
                    new Dispatcher(ClientOptions.of(List.of(node.address())).withAttemptTimeout(Duration.ofHours(1)));
            try {
                assertThat(extend(client)).isInstanceOf(Outcome.Applied.class);
                assertThat(node.greeted()).isEqualTo(1);

                var unused = client.submit(Machine.QUEUE, new byte[Heartbeats.BULK_BYTES]);

                assertThat(extend(client)).isInstanceOf(Outcome.Applied.class);
                assertThat(node.greeted()).isEqualTo(2);
            } finally {
                client.close();
            }
            await().until(() -> closed.get() == 1);
        }
    }
}
