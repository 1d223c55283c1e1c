package org.ftqueue.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.harness.Waits;
import org.junit.jupiter.api.AfterEach;

/** For tests of real clients with fake servers; closes both after each test. */
public abstract class ClientFixture {
    public static final QueueRef QUEUE = QueueRef.of(Label.of("jobs"));

    private final List<AutoCloseable> opened = new ArrayList<>();

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable resource : opened) {
            resource.close();
        }
    }

    public <T extends AutoCloseable> T opening(T resource) {
        opened.add(resource);
        return resource;
    }

    public FtqClient connect(ClientOptions options) {
        FtqClient client = FtqClient.connect(options);
        opened.add(client::abort);
        return client;
    }

    public static CompletableFuture<Answer> push(FtqClient client, int item) {
        return client.submit(new QueueCommand.Push(QUEUE, List.of(Item.of(item))));
    }

    /** The items 1 to {@code count}, each without waiting for the one before. */
    public static List<CompletableFuture<Answer>> pushMany(FtqClient client, int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(item -> push(client, item))
                .toList();
    }

    public static Answer answer(CompletableFuture<Answer> future) {
        return future.copy().orTimeout(Waits.SECONDS, TimeUnit.SECONDS).join();
    }

    public static Answer assertApplied(CompletableFuture<Answer> future) {
        assertThat(answer(future).outcome()).isInstanceOf(Outcome.Applied.class);
        return answer(future);
    }

    public static Answer assertUnknown(CompletableFuture<Answer> future) {
        assertThat(answer(future).outcome()).isInstanceOf(Outcome.Unknown.class);
        return answer(future);
    }

    public static Outcome.Rejected assertRejected(CompletableFuture<Answer> future) {
        assertThat(answer(future).outcome()).isInstanceOf(Outcome.Rejected.class);
        return (Outcome.Rejected) answer(future).outcome();
    }
}
