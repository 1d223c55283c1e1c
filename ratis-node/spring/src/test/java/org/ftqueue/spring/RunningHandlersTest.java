package org.ftqueue.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class RunningHandlersTest {
    /** Each call starts the next one, as a restarted worker does beside the calls that are stuck. */
    @Test
    void restartsEndAtThreeStuckCallsForEachSlotAndGoOnWhenTheseReturn() {
        AtomicInteger calls = new AtomicInteger();
        AtomicReference<RunningHandlers> method = new AtomicReference<>();
        method.set(new RunningHandlers(
                item -> {
                    calls.incrementAndGet();
                    method.get().requireFewStuck();
                    method.get().handle(item);
                },
                2));
        assertThatThrownBy(() -> method.get().handle(null)).hasMessageContaining("restart the application");
        assertThat(calls).hasValue(6);
        method.get().requireFewStuck();
    }
}
