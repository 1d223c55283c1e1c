package org.ftqueue.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.simulation.Script.JOBS;
import static org.ftqueue.simulation.Script.applied;
import static org.ftqueue.simulation.Script.push;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Item;
import org.ftqueue.api.Machine;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.queue.WaitState;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.waits.ItemAwaits;
import org.junit.jupiter.api.Test;

/** Workers wait at the leader with the frames of the protocol, and some leave their takes there. */
class IdleWorkersTest {
    private static final Duration MOMENT = Duration.ofMillis(50);

    private final Script script = new Script();

    private final class Idle {
        private final SessionId session = script.openSession();
        private final boolean holds;
        private final List<String> jobs = new ArrayList<>();
        private QueueCommand command =
                new QueueCommand.TakeItems(new QueueCommand.Take(List.of(JOBS), 4, 3_600_000), "idle");
        private ItemAwaits awaits;
        private long number = 1;
        private boolean woken;
        private Outcome held;

        Idle(boolean holds) {
            this.holds = holds;
            sleep();
        }

        Envelope take() {
            return Envelope.command(
                    Machine.QUEUE, new RequestId(session, number), number - 1, QueueOps.encode(command));
        }

        void sleep() {
            Node node = script.node(script.awaitLeader());
            Envelope take = take();
            woken = false;
            held = null;
            awaits = new ItemAwaits(node.replica);
            awaits.start(new ClientFrame.Await(1, 0, 0, JOBS), ticket -> woken = true);
            if (holds) {
                awaits.hold(
                        new ClientFrame.Hold(2, List.of(1L), take),
                        () -> node.request(take, outcome -> held = outcome));
            }
        }

        /** Learns what its take has got, and waits again. */
        void collect() {
            Outcome outcome = held instanceof Outcome.Applied ? held : script.ask(take());
            if (outcome instanceof Outcome.Applied applied) {
                DeliveryOps.TAKE_ITEMS
                        .decodeReply(applied.reply())
                        .forEach(job -> jobs.add(Item.text(job.item().body())));
            }
            number++;
            awaits.cancelAll();
            sleep();
        }

        void look() {
            if (awaits.check(1) == WaitState.RETRY) {
                collect();
            }
        }
    }

    @Test
    void theTakeIsInTheEntryOfThePushAndIsAnsweredOnlyAfterItsCommit() {
        Idle first = new Idle(true);
        Idle second = new Idle(true);

        CompletableFuture<Outcome> pushed = script.send(push("a"));
        script.awaitEntryInFlight();
        assertThat(first.held).isNull();

        long index = applied(script.await(pushed)).position().index();
        assertThat(applied(first.held).position()).isEqualTo(new Position(index, 1));
        assertThat(second.held).isNull();
        assertThat(first.woken || second.woken).isFalse();
    }

    @Test
    void aWorkerThatLeavesNoTakeGetsItsShare() {
        List<Idle> workers = List.of(new Idle(true), new Idle(false), new Idle(true));

        for (int job = 0; job < 30; job++) {
            script.call(push("a"));
            workers.forEach(Idle::look);
        }

        assertThat(workers).allSatisfy(worker -> assertThat(worker.jobs).hasSize(10));
    }

    private void assertOnlyWoken(Idle worker) {
        script.call(push("a"));
        script.pass(MOMENT);
        assertThat(worker.held).isNull();
        assertThat(worker.woken).isTrue();
        assertThat(script.size()).isOne();
    }

    @Test
    void aWorkerThatWasSilentForTwoSecondsGetsNoJob() {
        Idle worker = new Idle(true);
        script.pass(Duration.ofSeconds(2));
        assertOnlyWoken(worker);
    }

    @Test
    void aWorkerThatDoesNotAnswerIsNotCountedAsWaiting() {
        new Idle(false);
        new Idle(false);
        Idle answering = new Idle(false);
        script.call(push("wakes the first"));
        assertThat(waiting()).isEqualTo(3);

        script.pass(Duration.ofSeconds(5));
        assertThat(waiting()).isZero();
        answering.look();
        assertThat(waiting()).isOne();
    }

    private int waiting() {
        Outcome details =
                script.ask(Envelope.read(Machine.QUEUE, QueueOps.encode(new QueueCommand.Query.Details(JOBS))));
        return ManagementOps.DETAILS
                .decodeReply(applied(details).reply())
                .traffic()
                .waiting();
    }

    @Test
    void theOnlyDeliveryOfAJobIsNotLeftToAHeldTake() {
        Idle worker = new Idle(true);
        script.call(new QueueCommand.SetOptions(JOBS, new QueueOptions(1, Optional.empty())));
        assertOnlyWoken(worker);
    }

    @Test
    void aPopIsNeverHeld() {
        Idle worker = new Idle(true);
        worker.command = new QueueCommand.Pop(JOBS, 1, false);
        worker.awaits.cancelAll();
        worker.sleep();
        assertOnlyWoken(worker);
    }

    @Test
    void aDelayedPushUsesUpNoTake() {
        Idle worker = new Idle(true);
        script.call(new QueueCommand.Push(JOBS, List.of(Item.of("a")), PushOptions.NONE.delayedBy(60_000)));
        script.pass(MOMENT);
        assertThat(worker.held).isNull();
    }

    @Test
    void eachJobReachesOneWorkerThoughLeadersDieWithItsEntry() {
        List<Idle> workers = List.of(new Idle(true), new Idle(true), new Idle(true), new Idle(false));
        SessionId producer = script.openSession();
        Random random = new Random(1);
        List<String> jobs =
                IntStream.rangeClosed(1, 200).mapToObj(Integer::toString).toList();
        int unknownTakes = 0;
        for (String job : jobs) {
            long number = Long.parseLong(job);
            Envelope push = Envelope.command(
                    Machine.QUEUE, new RequestId(producer, number), number - 1, QueueOps.encode(push(job)));
            NodeId leader = script.awaitLeader();
            if (random.nextInt(5) == 0) {
                var unused = script.send(push);
                script.awaitEntryInFlight();
                script.kill(leader);
                script.restart(leader);
                unknownTakes += workers.stream().anyMatch(worker -> worker.held instanceof Outcome.Unknown) ? 1 : 0;
                workers.forEach(Idle::collect);
            }
            applied(script.ask(push));
            script.pass(MOMENT.multipliedBy(random.nextInt(10)));
            workers.forEach(Idle::look);
        }

        assertThat(unknownTakes).isGreaterThan(10);
        assertThat(workers.stream().flatMap(worker -> worker.jobs.stream())).containsExactlyInAnyOrderElementsOf(jobs);
        script.assertReplicasEqual();
    }
}
