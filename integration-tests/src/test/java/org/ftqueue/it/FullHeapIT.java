package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.check.Operation;
import org.ftqueue.it.process.ClusterSpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Nodes whose heaps are small, and more items than they hold; none go to disk. All have the same state, so one that died would not die alone. */
@Alone
@Tag("hunt")
class FullHeapIT {
    private static final int HEAP_MEBIBYTES = 256;
    private static final QueueRef QUEUE = QueueRef.of(Label.of("big"));
    private static final byte[] LARGE = new byte[200 << 10];
    private static final int AT_ONCE = 8;

    @RegisterExtension
    static final Scenario SCENARIO =
            Scenario.on(ClusterSpec.ofThree().withSmallHeaps(HEAP_MEBIBYTES).withItemMemory(0));

    @Test
    void itemsAreRefusedBeforeTheHeapIsFullAndPopsMakeRoom() {
        SCENARIO.recordingClient().perform(new Operation.Create("big")).join();
        FtqClient client = SCENARIO.client();
        Outcome last;
        do {
            last = push(client);
        } while (last instanceof Outcome.Applied);

        assertThat(last).isInstanceOfSatisfying(Outcome.Rejected.class, refusal -> {
            assertThat(refusal.reason()).isEqualTo(Reason.NO_SPACE);
            assertThat(refusal.hint()).contains("MiB of items, messages and answers in a heap of ");
        });
        SCENARIO.cluster().assertNoneDied();
        Awaitility.await("room again").until(() -> {
            client.submit(new QueueCommand.Pop(QUEUE, AT_ONCE, false)).join();
            return push(client) instanceof Outcome.Applied;
        });
        while (client.submit(new QueueCommand.Pop(QUEUE, AT_ONCE, false)).join().outcome() instanceof Outcome.Applied) {
            // until it is empty
        }
        SCENARIO.conclude();
    }

    /** Several on their way: what is refused last must still have had room for those before. */
    private static Outcome push(FtqClient client) {
        List<CompletableFuture<Outcome>> pushed = Stream.generate(
                        () -> client.submit(new QueueCommand.Push(QUEUE, List.of(LARGE)))
                                .thenApply(answer -> answer.outcome()))
                .limit(AT_ONCE)
                .toList();
        return pushed.stream()
                .map(CompletableFuture::join)
                .reduce((one, next) -> next)
                .orElseThrow();
    }
}
