package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.ftqueue.Tier;
import org.ftqueue.statemachine.queue.sqs.RecentKeys;
import org.junit.jupiter.api.Test;

class RecentKeysTest {
    private static final int CAPACITY = 1_024;
    private static final long LIFE = 3_000;

    private record Added(RecentKeys.Key key, RecentKeys.Row row, long at) {}

    @Test
    void aTableWithFewRowsIsSmallWhateverItsCapacity() {
        RecentKeys table = new RecentKeys(1 << 21, LIFE);
        for (int i = 0; i < 100_000; i++) {
            table.put(new RecentKeys.Key(0, i), i, -i, i / 1_000);
        }
        table.timePasses(LIFE + 98);

        assertThat(table.heldBytes()).isLessThan(60_000);
        assertThat(table.get(new RecentKeys.Key(0, 98_999))).isNull();
        for (int i = 99_000; i < 100_000; i++) {
            assertThat(table.get(new RecentKeys.Key(0, i))).isEqualTo(new RecentKeys.Row(i, -i));
        }
    }

    @Test
    void itAnswersAsAListDoesAndAFrozenViewNeverChanges() throws IOException {
        Random random = new Random(Tier.seedOr(1));
        RecentKeys table = new RecentKeys(CAPACITY, LIFE);
        ArrayDeque<Added> newestFirst = new ArrayDeque<>();
        Map<RecentKeys.Frozen, byte[]> frozen = new HashMap<>();
        long now = 0;
        for (int i = 0; i < 20_000; i++) {
            now += random.nextLong(random.nextInt(2_000) == 0 ? 2 * LIFE : 3);
            table.timePasses(now);
            while (newestFirst.size() > CAPACITY
                    || (!newestFirst.isEmpty() && newestFirst.getLast().at() + LIFE <= now)) {
                newestFirst.removeLast();
            }
            RecentKeys.Key key = new RecentKeys.Key(random.nextInt(2), random.nextInt(1_000) - 500);
            assertThat(table.isFull(0)).isEqualTo(newestFirst.size() == CAPACITY);
            assertThat(Optional.ofNullable(table.get(key)))
                    .isEqualTo(newestFirst.stream()
                            .filter(each -> each.key().equals(key))
                            .map(Added::row)
                            .findFirst());
            RecentKeys.Row row = new RecentKeys.Row(random.nextLong(), random.nextInt());
            table.put(key, row.value(), row.detail(), now);
            newestFirst.addFirst(new Added(key, row, now));
            if (i % 500 == 0) {
                frozen.put(table.freeze(), QueueModelTest.write(table.freeze()::writeTo));
            } else if (i % 3_001 == 0) {
                byte[] bytes = QueueModelTest.write(table.freeze()::writeTo);
                table.clear();
                table.read(new DataInputStream(new ByteArrayInputStream(bytes)));
            }
        }
        for (var each : frozen.entrySet()) {
            assertThat(QueueModelTest.write(each.getKey()::writeTo)).isEqualTo(each.getValue());
        }
    }
}
