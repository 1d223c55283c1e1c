package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.statemachine.queue.state.BacklogCommand;
import org.ftqueue.statemachine.queue.store.HeapItemStore;

/** Plays a leader that spills and loads at random, with chunks of a few items, and orders some commands late and again. */
final class RandomPaging {

    private static final int MOST_LATE = 20;
    private static final int MOST_ROUNDS = 1_100;

    final HeapChunks chunks = new HeapChunks();
    private final long seed;
    private final Random random;
    private final Set<String> seen;
    private final List<byte[]> late = new ArrayList<>();

    RandomPaging(long seed, Set<String> seen) {
        this.seed = seed;
        this.random = new Random(seed);
        this.seen = seen;
    }

    void step(QueueStateMachine machine) {
        Backlog.View view = machine.backlog().view();
        int dice = random.nextInt(12);
        int chunkBytes = 1 << random.nextInt(random.nextInt(8) == 0 ? 21 : 10);
        if (dice < 4) {
            long kept = random.nextBoolean() ? 0 : random.nextInt(2_000);
            order(
                    machine,
                    view.spills(
                            1L << random.nextInt(24), 1L << random.nextInt(24), chunkBytes, id -> kept, id -> false));
        } else if (dice == 4) {
            view.tidy(1 << 20, 4 * chunkBytes, 0, id -> false, true).forEach(load -> load(machine, load));
        } else if (dice == 5) {
            loadWanted(machine);
        } else if (dice == 6 && !late.isEmpty()) {
            apply(machine, late.get(random.nextInt(late.size())));
        } else if (dice == 7) {
            chunks.keepOnly(machine.freeze().chunks());
        }
    }

    /** A leader plans this only for more dead letters than these queues have. */
    void relistSometimes(QueueStateMachine machine, int queueId, long pushed) {
        if (random.nextInt(10) == 0) {
            long first = random.nextLong(pushed + 1);
            order(
                    machine,
                    List.of(new BacklogCommand.Relist(queueId, first, first + random.nextLong(pushed + 1))
                            .encode(new HeapItemStore())));
        }
    }

    /** Sometimes evicts done items or finished batches, as planned or blindly. Returns what it has applied. From level 4 on. */
    List<BacklogCommand.Evict> evictSometimes(QueueStateMachine machine) {
        if (random.nextInt(60) > 0) {
            return List.of();
        }
        Backlog.History history = machine.backlog().view().history(null);
        List<byte[]> commands = switch (random.nextInt(3)) {
            case 0 -> history.shrinkHeap(random.nextLong(history.heapBytes() + 1));
            case 1 -> history.shrinkDisk(random.nextLong(history.diskBytes() + 1));
            default ->
                List.of(new BacklogCommand.Evict(2 - random.nextInt(8), random.nextInt(100))
                        .encode(new HeapItemStore()));
        };
        commands.forEach(command -> apply(machine, command));
        return commands.stream()
                .flatMap(command -> FollowingModel.evictionIn(command).stream())
                .toList();
    }

    /** Asks until the answer needs no load. */
    Outcome answer(QueueStateMachine machine, Object asked, Supplier<Outcome> asking) {
        for (int round = 0; round < MOST_ROUNDS; round++) {
            Outcome outcome = asking.get();
            if (!outcome.equals(Backlog.NOT_LOADED)) {
                return outcome;
            }
            seen.add(asked.getClass().getSimpleName() + " waits for a load");
            loadWanted(machine);
        }
        throw new AssertionError("seed " + seed + ": no load helps " + asked);
    }

    private void loadWanted(QueueStateMachine machine) {
        for (Backlog.Want want : machine.backlog().takeWants()) {
            machine.backlog().view().load(want, random.nextInt(300)).forEach(load -> load(machine, load));
        }
    }

    private void load(QueueStateMachine machine, Backlog.Load load) {
        Backlog.Loaded loaded = load.read().get().join();
        assertThat(loaded.whole()).isTrue();
        order(machine, loaded.commands());
    }

    private void order(QueueStateMachine machine, List<byte[]> commands) {
        for (byte[] command : commands) {
            if (random.nextInt(10) > 0) {
                apply(machine, command);
            }
            late.add(command);
            if (late.size() > MOST_LATE) {
                late.remove(0);
            }
        }
    }

    private void apply(QueueStateMachine machine, byte[] command) {
        assertThat(command.length).isLessThanOrEqualTo(Envelope.MAX_COMMAND_BYTES);
        long items = machine.itemCount();
        assertThat(machine.applyToBacklog(Position.NONE, command)).isInstanceOf(Outcome.Applied.class);
        assertThat(machine.itemCount()).isEqualTo(items);
        seen.add("backlog opcode " + command[Integer.BYTES]);
    }
}
