package org.ftqueue.lab.causal.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.ftqueue.Tier;
import org.ftqueue.lab.causal.Version;
import org.junit.jupiter.api.Test;

/** Vector clocks say the same as the definitions do, of small histories made by chance, good ones and bad ones. */
class DumbCheckerTest {
    private static final int HISTORIES = 20_000;

    private int good;
    private int bad;
    private int inOrder;
    private int outOfOrder;

    @Test
    void vectorClocksSayWhatTheDefinitionsSay() {
        for (long seed : Tier.seeds(HISTORIES)) {
            compare(seed);
        }
        assertThat(good).as("good histories").isGreaterThan(HISTORIES / 20);
        assertThat(bad).as("bad histories").isGreaterThan(HISTORIES / 20);
        assertThat(inOrder).as("applied in order").isGreaterThan(HISTORIES / 20);
        assertThat(outOfOrder).as("applied out of order").isGreaterThan(HISTORIES / 20);
    }

    private void compare(long seed) {
        Random random = new Random(seed);
        List<Operation> writes = new ArrayList<>();
        History history = history(random, writes);
        Collections.shuffle(writes, random);
        List<Version> applied = new ArrayList<>();
        for (Operation write : writes.subList(0, random.nextInt(writes.size() + 1))) {
            history.apply(1, write.key(), write.version(), true);
            applied.add(write.version());
        }
        DumbChecker dumb = new DumbChecker(history);
        boolean isConsistent = dumb.isCausallyConsistent();
        boolean isInOrder = !dumb.hasCycle() && dumb.isAppliedInOrder(applied);
        assertThat(Guarantee.CAUSAL_CONSISTENCY.violation(history).isEmpty())
                .as("seed %s: %s", seed, history.operations())
                .isEqualTo(isConsistent);
        assertThat(Guarantee.APPLIED_IN_CAUSAL_ORDER.violation(history).isEmpty())
                .as("seed %s: %s applied %s", seed, history.operations(), applied)
                .isEqualTo(isInOrder);
        good += isConsistent ? 1 : 0;
        bad += isConsistent ? 0 : 1;
        inOrder += isInOrder ? 1 : 0;
        outOfOrder += isInOrder ? 0 : 1;
    }

    /** Reads see any write of their key, be it of the past or of the future, or none. */
    private static History history(Random random, List<Operation> writes) {
        int size = 3 + random.nextInt(7);
        List<Operation> operations = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            String session = "s" + random.nextInt(3);
            String key = "k" + random.nextInt(2);
            if (random.nextBoolean()) {
                writes.add(Operation.write(session, key, new Version(i + 1, 1)));
                operations.add(writes.get(writes.size() - 1));
            } else {
                operations.add(Operation.read(session, key, null));
            }
        }
        History history = new History(1);
        for (Operation operation : operations) {
            List<Operation> same = writes.stream()
                    .filter(write -> write.key().equals(operation.key()))
                    .toList();
            boolean sees = operation.version() == null && !same.isEmpty() && random.nextInt(4) > 0;
            history.add(
                    sees
                            ? Operation.read(
                                    operation.session(),
                                    operation.key(),
                                    same.get(random.nextInt(same.size())).version())
                            : operation);
        }
        return history;
    }
}
