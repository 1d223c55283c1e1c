package org.ftqueue.internal.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.internal.worker.UnreliableCluster.QUEUE;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.UserName;
import org.ftqueue.client.ChatClient;
import org.ftqueue.client.Transaction;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkListener;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.client.WorkerFaultException;
import org.ftqueue.internal.connection.Requests;
import org.ftqueue.internal.env.Randomness;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whatever a client or worker drops or gives up reaches its caller, or else the log. */
@SuppressWarnings("FutureReturnValueIgnored") // That is the subject.
class NoSilentFailureTest extends WorkerFixture {
    private static final QueueRef MISSING = QueueRef.of(Label.of("missing"));
    private static final List<byte[]> ITEM = List.of(Item.of("a"));
    private static final Duration LONG = Duration.ofHours(1);

    @RegisterExtension
    final CapturedLog log = new CapturedLog();

    private void assertLogged(String... parts) {
        assertThat(log.lines).singleElement().asString().contains(parts);
    }

    private void pushAndClose(int count) {
        client = cluster.client(OPTIONS.withDeadline(LONG));
        for (int i = 0; i < count; i++) {
            client.push(QUEUE, ITEM);
        }
        client.close();
        cluster.pass(MINUTE);
    }

    @ParameterizedTest
    @CsvSource({"class, 1", "queue, 1", "class after a success, 0", "failure, 0", "reported fault, 0"})
    void aWorkerThatGoesOnWithoutFinishingAJobLogsItsFaultsOnce(String how, int errors) {
        push(how.endsWith("success") ? "good" : "a", "b", "c", "d");
        work(JOBS, 0, item -> {
            switch (item.text().equals("good") ? "" : how) {
                case "class", "class after a success" -> throw new NoClassDefFoundError("Converter");
                case "queue" -> item.push("missing", "result");
                case "failure" -> throw new IllegalStateException("on purpose");
                case "reported fault" -> throw new WorkerFaultException("no converter");
                default -> note(item);
            }
        });
        cluster.pass(5 * SECOND);
        assertThat(heard).hasSizeGreaterThanOrEqualTo(3);
        assertThat(log.lines)
                .filteredOn(line -> line.contains("has finished no job"))
                .hasSize(errors);
    }

    @Test
    void closeSendsWhatWasSubmittedBeforeTheConnectionWasMade() {
        pushAndClose(300);
        assertThat(popAll(QUEUE)).hasSize(300);
        assertThat(log.lines).isEmpty();
    }

    @Test
    void closeCountsTheCommandsThatItGivesUp() {
        cluster.lose(UnreliableCluster.Lost.COMMANDS);
        pushAndClose(300);
        assertLogged("not executed: 44, outcome unknown: 256");
    }

    @Test
    void aCommandAfterTheCloseIsLogged() {
        client.close();
        cluster.pass(SECOND);
        client.push(QUEUE, ITEM);
        cluster.pass(MINUTE);
        assertLogged("the client was closed");
    }

    @Test
    void failuresThatAreNotReadAreLoggedTogetherAtTheLatestByClose() {
        client.push(MISSING, ITEM);
        client.pause(MISSING);
        client.submit(new QueueCommand.Purge(MISSING));
        client.pop(MISSING, 1, LONG);
        Transaction transaction = client.transaction();
        transaction.push(MISSING, ITEM);
        transaction.commit();
        cluster.pass(SECOND / 2);
        client.close();
        cluster.pass(1);
        assertLogged("not read: 5", "there is no queue");
    }

    @Test
    void aFailedCommandOfChatIsLoggedToo() {
        ChatClient chat = new ChatClient(client);
        UserName ann = UserName.parse("ann");
        cluster.answered(chat.create(ann, Optional.empty()));
        chat.create(ann, Optional.empty());
        cluster.pass(5 * SECOND);
        assertLogged("not read: 1");
    }

    @Test
    void aFailureThatPassesThroughStagesIsLoggedOnceAtTheirEnd() {
        client.push(MISSING, ITEM).thenApply(size -> size + 1).thenRun(() -> {});
        client.push(QUEUE, ITEM).thenCompose(size -> client.push(MISSING, ITEM));
        client.push(MISSING, ITEM).orTimeout(1, TimeUnit.HOURS);
        CompletableFuture<Long> failed = client.push(MISSING, ITEM);
        cluster.pass(SECOND / 2);
        failed.thenApply(size -> size + 1).thenRun(() -> {});
        failed.exceptionally(failure -> 0L).thenRun(() -> {});
        client.close();
        cluster.pass(1);

        assertLogged("not read: 4", "there is no queue");
    }

    @Test
    void aCloseThatCutsOffAChainOfCommandsIsLogged() {
        client.push(QUEUE, ITEM).thenCompose(size -> client.push(QUEUE, ITEM));
        client.close();
        cluster.pass(MINUTE);

        assertLogged("the client was closed");
    }

    @Test
    void failuresThatAreReadAreNotLogged() {
        client.push(MISSING, ITEM).exceptionally(failure -> 0L);
        client.push(MISSING, ITEM)
                .thenRun(() -> {})
                .whenComplete((done, failure) -> {})
                .thenRun(() -> {});
        client.push(MISSING, ITEM).thenRun(() -> {}).handle((done, failure) -> 0);
        assertThatThrownBy(() -> cluster.answered(client.push(MISSING, ITEM).thenApply(size -> size)))
                .hasCauseInstanceOf(RejectedException.class);
        CompletableFuture.allOf(client.push(MISSING, ITEM), client.push(MISSING, ITEM));
        assertThatThrownBy(() -> cluster.answered(client.push(MISSING, ITEM)))
                .hasCauseInstanceOf(RejectedException.class);
        cluster.pass(MINUTE);
        assertThat(log.lines).isEmpty();
    }

    @Test
    void theItemsOfACancelledTakeGoBackUncountedAndThoseOfAPopAreLogged() {
        push("a", "b");
        client.take(List.of(QUEUE), 1, LONG, LONG).cancel(false);
        client.takeItems(List.of(QUEUE), 1, LONG, LONG, "w").cancel(false);
        cluster.pass(MINUTE);
        assertThat(items()).hasSize(2).allMatch(item -> item.state() == ItemState.READY && item.deliveries() == 0);
        client.pop(QUEUE, 2).cancel(false);
        cluster.pass(MINUTE);
        assertLogged("items lost: 2");
    }

    @Test
    void aCancelledPopStopsWaiting() {
        client.pop(QUEUE, 1, LONG).cancel(false);
        cluster.pass(SECOND);
        push("a");
        cluster.pass(MINUTE);
        assertThat(popAll(QUEUE)).containsExactly("a");
        assertThat(log.lines).isEmpty();
    }

    @Test
    void aWorkerThatCannotGoOnSaysSoOnce() {
        WorkLoop loop = work(WorkOptions.of("missing"), 0, this::note);
        cluster.pass(SECOND);
        loop.leave();
        cluster.pass(MINUTE);
        assertLogged("the worker has ended", "there is no queue");
    }

    @Test
    void aListenerDoesNotHideTheFailuresThatItIgnores() {
        allowDeliveries(2);
        push("a");
        new WorkLoop(
                        new Requests(client.dispatcher()),
                        JOBS.withCount(2),
                        item -> {
                            throw new IllegalStateException();
                        },
                        new WorkListener() {},
                        cluster,
                        Runnable::run,
                        Randomness.seeded(1),
                        ProcessTurns.none())
                .start();
        cluster.pass(SECOND / 2);
        assertLogged("failed");
        cluster.pass(MINUTE);
        assertThat(log.lines)
                .filteredOn(line -> line.contains("dead letter in 'jobs.dead'"))
                .hasSize(1);
    }

    @Test
    void aHandlerThatOutlastsItsLastLeaseEndsAsDead() {
        allowDeliveries(1);
        push("a");
        work(JOBS.withLimit(Duration.ofSeconds(1)).withParallel(2), 50 * SECOND, this::note);
        cluster.pass(2 * MINUTE);
        assertThat(heard).containsOnlyOnce("dead a in jobs.dead").doesNotContain("lost a");
    }

    @Test
    void aResultAfterTheEndOfItsHandlerIsRefused() {
        List<WorkItem> kept = new ArrayList<>();
        push("a");
        work(JOBS, 0, kept::add);
        cluster.pass(SECOND);
        assertThatThrownBy(() -> kept.get(0).push("results", "late")).isInstanceOf(IllegalStateException.class);
        assertLogged("is not pushed");
    }

    /** With two slots, the second attempt of the job takes the other one. */
    @ParameterizedTest
    @CsvSource({"1, 60", "2, 90"})
    void aWorkerWhoseHandlersAreAllStuckEnds(int parallel, long secondsAlive) {
        push("a");
        WorkLoop loop = work(JOBS.withLimit(Duration.ofSeconds(1)).withParallel(parallel), HOUR, this::note);
        cluster.pass(secondsAlive * SECOND);
        assertThat(loop.ended()).isNotDone();
        cluster.pass(10 * SECOND);
        assertThat(log.lines).anyMatch(line -> line.contains(parallel + " of " + parallel + " handlers are stuck"));
        assertEndedForAStuckHandler(loop, parallel);
    }

    @ParameterizedTest
    @CsvSource({"stop", "count", "empty"})
    void aStuckHandlerDoesNotKeepItsWorkerFromEnding(String end) {
        push("a");
        WorkOptions options =
                JOBS.withLimit(Duration.ofSeconds(1)).withLease(LONG).withParallel(2);
        WorkLoop loop = work(
                switch (end) {
                    case "count" -> options.withCount(1);
                    case "empty" -> options.withUntilEmpty();
                    default -> options;
                },
                HOUR,
                this::note);
        cluster.pass(2 * MINUTE);
        if (end.equals("stop")) {
            assertThat(loop.ended()).isNotDone();
            loop.stop();
            cluster.pass(SECOND);
        }
        assertEndedForAStuckHandler(loop, 1);
    }

    private void assertEndedForAStuckHandler(WorkLoop loop, int attempts) {
        assertThat(loop.ended())
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withCauseInstanceOf(WorkerFaultException.class)
                .withMessageContaining("ignores its timeout");
        assertThat(items()).singleElement().satisfies(job -> {
            assertThat(job.deliveries()).isEqualTo(attempts);
            assertThat(job.failure().orElseThrow().reason()).contains("timeout after 1000 ms", "did not finish");
        });
    }

    @Test
    void aLongJobWithinItsTimeoutIsNotStuck() {
        push("a");
        WorkLoop loop = work(JOBS, HOUR - SECOND, this::note);
        cluster.pass(2 * HOUR);
        assertThat(heard).containsExactly("done a");
        assertThat(loop.ended()).isNotDone();
    }

    @Test
    void aHandlerThatIgnoresItsCancellationIsReported() {
        push("a");
        work(JOBS, HOUR, this::note);
        cluster.pass(SECOND);
        order(new JobCommand.Cancel(
                UnreliableCluster.QUEUE, List.of(items().get(0).id())));
        cluster.pass(MINUTE);
        assertLogged("ignores its cancellation", "keeps its slot");
    }

    @Test
    void aWorkerThatEndsWithoutItsClusterNamesTheItemsThatItLeaves() {
        push("a");
        WorkLoop loop = work(JOBS, 2 * SECOND, this::note);
        cluster.pass(SECOND);
        cluster.lose(UnreliableCluster.Lost.COMMANDS);
        loop.leave();
        cluster.pass(MINUTE);
        assertLogged("may be delivered again");
    }
}
