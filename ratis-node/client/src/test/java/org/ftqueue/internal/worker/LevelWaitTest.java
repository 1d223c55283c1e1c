package org.ftqueue.internal.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FakeNode;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.WorkListener;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.client.Worker;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.NodeFrame;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A worker at a node whose cluster is below the newest level. */
class LevelWaitTest {
    private static final Outcome EMPTY =
            Outcome.rejected(new Position(9, 0), Reason.QUEUE_EMPTY, "queue 'jobs' is empty");

    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final AtomicInteger questions = new AtomicInteger();
    private FakeNode node;
    private FtqClient client;

    @BeforeEach
    void start() throws IOException {

        node = new FakeNode(Optional.empty(), (count, request) -> Optional.of(EMPTY));
        node.beAtLevel(Level.SEVENTH);
        node.override(frame -> {
            if (frame instanceof ClientFrame.AskStatus) {
                questions.incrementAndGet();
            }
            return Optional.empty();
        });
        client = FtqClient.connect(ClientOptions.of(List.of(node.address())));
    }

    @AfterEach
    void stop() {
        client.abort();
        node.close();
    }

    /** Returns a worker that has had two answers. */
    private Worker waitingWorker() {
        Worker worker = client.work(WorkOptions.of("jobs").withUntilEmpty(), item -> {}, new WorkListener() {
            @Override
            public void leftInQueue(String why) {
                warnings.add(why);
            }
        });
        Awaitility.await().until(() -> questions.get() > 2);
        assertThat(node.received()).isEmpty();
        assertThat(worker.ended()).isNotDone();
        return worker;
    }

    @Test
    void itSaysSoOnceAndTakesAfterTheRaise() {
        Worker worker = waitingWorker();
        node.beAtLevel(Level.NEWEST);
        worker.ended().join();

        assertThat(node.received()).isNotEmpty();
        assertThat(warnings)
                .containsExactly(
                        "this worker needs level " + Level.NEWEST.number()
                                + ", and the cluster is at level 7; it takes no job until 'ftq cluster upgrade' raises the level");
    }

    @Test
    void itLeavesANodeThatIsCutOffBeforeItHasAppliedItsLog() throws IOException {
        node.beInState("starting");
        node.override(frame -> frame instanceof ClientFrame.Submit submit
                ? Optional.of(
                        new NodeFrame.Answer(submit.correlation(), Outcome.rejected(Reason.NO_LEADER, "no leader")))
                : Optional.empty());
        try (FakeNode serving = new FakeNode(Optional.empty(), (count, request) -> Optional.of(EMPTY))) {
            client.abort();
            client = FtqClient.connect(ClientOptions.of(List.of(node.address(), serving.address())));
            Worker worker = client.work(WorkOptions.of("jobs").withUntilEmpty(), item -> {});

            Awaitility.await().until(worker.ended()::isDone);
            assertThat(worker.ended()).isCompleted();
            assertThat(serving.received()).isNotEmpty();
        }
    }

    @Test
    void aNodeThatStillReplaysItsLogCausesNoWarningAndDelaysNoStop() {
        node.beInState("starting");
        waitingWorker().close();

        assertThat(warnings).isEmpty();
        assertThat(node.received()).isEmpty();
    }
}
