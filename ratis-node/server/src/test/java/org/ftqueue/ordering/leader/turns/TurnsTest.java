package org.ftqueue.ordering.leader.turns;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TurnsTest {
    private static final long LARGE = 1 << 20;

    private record Request(int key, long number, long cost) {}

    private final Turns<Request> turns = new Turns<>(Request::cost);

    private void add(int key, long number, long cost) {
        turns.add(key, new Request(key, number, cost));
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3})
    void eachKeyKeepsItsOrderAndNothingIsLost(long seed) {
        Random random = new Random(seed);
        long[] added = new long[20];
        long[] served = new long[added.length];
        for (int step = 0; step < 20_000 || turns.size() > 0; step++) {
            if (step < 20_000 && random.nextInt(100) < 52) {
                int key = random.nextInt(added.length);
                add(key, added[key]++, 1L << random.nextInt(21));
                continue;
            }
            Request announced = turns.peek();
            Request next = turns.poll();
            assertThat(next).isSameAs(announced);
            if (next != null) {
                assertThat(next.number()).isEqualTo(served[next.key()]++);
            }
        }
        assertThat(served).isEqualTo(added);
    }

    @Test
    void keysThatAlwaysWaitGetEqualCostWhateverTheSizeOfTheirRequests() {
        long[] sizes = {100, 5_000, 70_000, LARGE};
        long[] served = new long[sizes.length];
        for (int key = 0; key < 2 * sizes.length; key++) {
            add(key / 2, 0, sizes[key / 2]);
        }
        while (served[0] < 10 * LARGE) {
            Request next = turns.poll();
            served[next.key()] += next.cost();
            add(next.key(), 0, next.cost());
        }
        assertThat(served).hasSize(sizes.length);
        for (long bytes : served) {
            assertThat(bytes).isBetween(9 * LARGE, 11 * LARGE);
        }
    }

    @Test
    void aCheapNewcomerIsNextAtEveryPointOfARound() {
        for (int request = 0; request < 32; request++) {
            add(request % 16, 0, LARGE);
        }
        for (int turn = 0; turn < 200; turn++) {
            add(turns.poll().key(), 0, LARGE);
            add(-1, turn, 100);
            // At the end of a round, its last expensive request can be due as well.
            Request next = turns.poll();
            if (next.key() != -1) {
                add(next.key(), 0, LARGE);
                assertThat(turns.poll().key()).as("turn %d", turn).isEqualTo(-1);
            }
        }
    }

    @Test
    void anEndlessStreamOfNewcomersDoesNotStarveAnExpensiveRequest() {
        add(0, 0, LARGE);
        long before = 0;
        for (int key = 1; turns.has(0); key++) {
            add(key, 0, 1_000);
            before += turns.poll().cost();
            assertThat(before).isLessThan(4 * LARGE);
        }
    }
}
