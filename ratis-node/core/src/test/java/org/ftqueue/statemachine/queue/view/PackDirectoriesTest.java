package org.ftqueue.statemachine.queue.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.statemachine.queue.items.PackDirectory;
import org.junit.jupiter.api.Test;

class PackDirectoriesTest {
    @Test
    void theyStayWithinTheirHeapAndFewAreMadeOnceItIsFull() {
        PackDirectories directories = new PackDirectories(10_000);
        AtomicInteger made = new AtomicInteger();
        ChunkName used = new ChunkName(1, 100, 0);
        for (int number = 1; number <= 1_000; number++) {
            directories.offer(new ChunkName(number, 100, 0), () -> {
                made.incrementAndGet();
                return new PackDirectory(List.of());
            });
            assertThat(directories.heldBytes()).isLessThanOrEqualTo(10_000);
            assertThat(directories.get(used)).isNotNull();
        }
        assertThat(directories.get(new ChunkName(2, 100, 0))).isNull();
        assertThat(made.get()).isBetween(150, 250);
    }
}
