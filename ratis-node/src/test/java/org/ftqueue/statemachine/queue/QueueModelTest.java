package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ftqueue.api.Level;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.Reason;
import org.ftqueue.statemachine.machine.StateMachine;
import org.ftqueue.statemachine.machine.StateMachine.Reading;
import org.ftqueue.statemachine.queue.QueueModel.Expected;
import org.ftqueue.wire.queue.QueueOps;
import org.ftqueue.wire.queue.QueueReplies;
import org.junit.jupiter.api.Test;

/** Clever code against dumb code. */
class QueueModelTest {
    /** 50, and 200 with {@code -Pfull}. */
    private static final int SEEDS = Math.min(200, Integer.getInteger("ftq.sim.seeds", 500) / 10);

    private static final int COMMANDS = 2_000;
    private static final long LONGEST_PAUSE_NANOS = 1_000_000_000;

    @Test
    void theMachineAnswersAsTheModelDoes() throws IOException {
        TreeSet<String> seen = new TreeSet<>();
        for (long seed = 1; seed <= SEEDS; seed++) {
            run(seed, seen);
        }
        assertThat(seen)
                .as("the random commands meet every answer there is")
                .contains(
                        "Create",
                        "Create LIMIT_EXCEEDED",
                        "Destroy",
                        "Destroy NO_SUCH_QUEUE",
                        "Destroy QUEUE_NOT_EMPTY",
                        "Push",
                        "Push NO_SUCH_QUEUE",
                        "Push LIMIT_EXCEEDED",
                        "Pop",
                        "Pop NO_SUCH_QUEUE",
                        "Pop QUEUE_EMPTY",
                        "Pop NOT_AN_INT",
                        "Purge",
                        "Purge NO_SUCH_QUEUE",
                        "SetLimits",
                        "Id",
                        "Limits",
                        "Size",
                        "Size NO_SUCH_QUEUE",
                        "Top",
                        "Top NO_SUCH_QUEUE",
                        "Top QUEUE_EMPTY",
                        "Top NOT_AN_INT",
                        "Take",
                        "Take QUEUE_EMPTY",
                        "Acknowledge",
                        "Acknowledge LEASE_LOST",
                        "Release",
                        "Release LEASE_LOST",
                        "Extend",
                        "Extend LEASE_LOST",
                        "Reject",
                        "Reject LEASE_LOST",
                        "Move",
                        "Move LIMIT_EXCEEDED",
                        "Transaction",
                        "Transaction LEASE_LOST",
                        "Transaction QUEUE_EMPTY",
                        "Transaction LIMIT_EXCEEDED",
                        "SetOptions");
    }

    /** A command without a rule compiles, and stops every replica that applies it. */
    @Test
    void randomCommandsAreOfEveryKind() {
        RandomCommands commands = new RandomCommands(new Random(1));
        Set<Class<?>> drawn = IntStream.range(0, 10 * COMMANDS)
                .mapToObj(i -> commands.newCommand().getClass())
                .collect(Collectors.toSet());
        assertThat(drawn)
                .containsExactlyInAnyOrderElementsOf(kinds(QueueCommand.class).toList());
    }

    private static Stream<Class<?>> kinds(Class<?> type) {
        return type.isSealed()
                ? Arrays.stream(type.getPermittedSubclasses()).flatMap(QueueModelTest::kinds)
                : Stream.of(type);
    }

    private static void run(long seed, TreeSet<String> seen) throws IOException {
        Random random = new Random(seed);
        RandomCommands commands = new RandomCommands(random);
        QueueModel model = new QueueModel();
        QueueStateMachine machine = new QueueStateMachine(Ignored.CHANGES);
        machine.setLevel(Level.NEWEST);
        long stampNanos = 0;
        for (int i = 1; i <= COMMANDS; i++) {
            Position at = new Position(i, 0);
            stampNanos += random.nextInt(3) == 0 ? random.nextLong(LONGEST_PAUSE_NANOS) : 0;
            machine.timePasses(stampNanos);
            model.timePasses(stampNanos);
            QueueCommand command = commands.newCommand();
            Outcome outcome = machine.apply(at, stampNanos, QueueOps.encode(command));
            assertAgree(seed, at, command, outcome, model.apply(command), seen);
            if (command instanceof QueueCommand.Take && outcome instanceof Outcome.Applied taken) {
                commands.taken(QueueReplies.decodeLeasedItems(taken.reply()));
            }
            Query query = commands.query();
            Reading.Now reading = (Reading.Now) machine.read(at, QueueOps.encode(query));
            assertAgree(seed, at, query, reading.outcome(), model.read(query), seen);
            if (random.nextInt(50) == 0) {
                byte[] snapshot = write(machine.freeze());
                if (random.nextInt(3) == 0) {
                    machine = new QueueStateMachine(Ignored.CHANGES);
                    machine.setLevel(Level.NEWEST);
                    machine.restore(new DataInputStream(new ByteArrayInputStream(snapshot)));
                    assertThat(write(machine.freeze())).as("seed %s", seed).isEqualTo(snapshot);
                }
            }
        }
        byte[] all = QueueOps.encode(new Query.ListQueues("*", 0, Query.MAX_PAGE));
        Reading.Later listing = (Reading.Later) machine.read(new Position(COMMANDS, 0), all);
        byte[] page = ((Outcome.Applied) listing.evaluation().get()).reply();
        assertThat(QueueReplies.decodePage(page).queues()).as("seed %s", seed).isEqualTo(model.listing());
        assertThat(machine.queueCount()).isEqualTo(model.queueCount());
        assertThat(machine.itemCount()).isEqualTo(model.itemCount());
    }

    static byte[] write(StateMachine.Frozen frozen) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        frozen.writeTo(new DataOutputStream(out));
        return out.toByteArray();
    }

    private static void assertAgree(
            long seed, Position at, Object asked, Outcome outcome, Expected expected, TreeSet<String> seen) {
        Supplier<String> what = () -> "seed " + seed + " at " + at + ": " + asked;
        Reason reason = outcome instanceof Outcome.Rejected rejected ? rejected.reason() : null;
        assertThat(reason).as(what).isEqualTo(expected.reason());
        if (outcome instanceof Outcome.Applied applied) {
            assertThat(applied.reply()).as(what).isEqualTo(expected.reply());
            assertThat(applied.position()).as(what).isEqualTo(at);
        } else {
            assertThat(((Outcome.Rejected) outcome).position()).as(what).contains(at);
        }
        seen.add(asked.getClass().getSimpleName() + (reason == null ? "" : " " + reason));
    }
}
