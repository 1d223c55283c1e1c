package org.ftqueue.ordering.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.statemachine.queue.HeapChunks;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The leader dies at each spill and each load of a backlog's life, after it has ordered it. Its client asks the next leader again. */
@Timeout(Waits.TEST_SECONDS)
class PagingLeaderChangeTest {
    private static final int MEMORY_BYTES = 16 << 10;

    // The opcodes follow the id of the queue.
    private static final byte SPILL = 1;
    private static final byte LOAD = 3;

    /** What becomes of the last entry of the dead leader. */
    private enum Fate {
        LOST,
        COMMITTED,
        /** The new leader has planned without it, so its own first command is out of date. */
        COMMITTED_LATE
    }

    @Test
    void theEntryIsLost() {
        dieAtEachCommand(Fate.LOST);
    }

    @Test
    void theEntryIsCommitted() {
        dieAtEachCommand(Fate.COMMITTED);
    }

    @Test
    void theEntryIsCommittedAfterTheNewLeaderHasPlannedItsOwn() {
        dieAtEachCommand(Fate.COMMITTED_LATE);
    }

    private static void dieAtEachCommand(Fate fate) {
        Set<Byte> opcodes = new HashSet<>();
        for (int survived = 0; ; survived++) {
            Group group = new Group(survived, fate);
            NumberedQueue items = NumberedQueue.found(group::order, Level.THIRD, MEMORY_BYTES);
            items.push(0, 80);
            assertThat(group.leader.replica.backlog().memory().movableBytes()).isLessThanOrEqualTo(MEMORY_BYTES);
            items.pop(0, 30);
            items.push(80, 100);
            items.drain(30, 100);

            assertThat(group.leader.replica.figures().items()).isZero();
            assertThat(group.leader.replica.freeze().chunks().names()).isEmpty();
            if (group.last == null) {
                break;
            }
            opcodes.add(group.last.command()[Integer.BYTES]);
        }
        assertThat(opcodes).contains(SPILL, LOAD);
    }

    private static final class Death extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /** A leader that dies once, and a follower with chunks of its own. */
    private static final class Group {
        private final Fate fate;
        private PagingLeader leader = new PagingLeader(new HeapChunks(), MEMORY_BYTES);

        /** The command at which it died; null while it lives. */
        private Envelope last;

        /** @param survived how many spills and loads it commits */
        Group(int survived, Fate fate) {
            this.fate = fate;
            AtomicInteger left = new AtomicInteger(survived);
            leader.beforeCommit = envelope -> {
                if (envelope.kind() == Envelope.Kind.BACKLOG && left.getAndDecrement() == 0) {
                    last = envelope;
                    throw new Death();
                }
            };
        }

        Outcome order(Envelope request) {
            try {
                return leader.order(request);
            } catch (Death death) {
                elect();
                return leader.order(request);
            }
        }

        private void elect() {
            PagingLeader follower = new PagingLeader(new HeapChunks(), MEMORY_BYTES);
            leader.log.forEach(follower::apply);
            leader = follower;
            if (fate == Fate.COMMITTED) {
                commitLast();
            } else if (fate == Fate.COMMITTED_LATE) {
                follower.beforeCommit = envelope -> {
                    if (envelope.kind() == Envelope.Kind.BACKLOG) {
                        follower.beforeCommit = later -> {};
                        commitLast();
                    }
                };
            }
        }

        private void commitLast() {
            assertThat(leader.apply(leader.next(last))).isInstanceOf(Outcome.Applied.class);
        }
    }
}
