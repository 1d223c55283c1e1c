package org.ftqueue.edge.binary;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.report.LocalView;
import org.ftqueue.waits.ItemAwaits;
import org.junit.jupiter.api.Test;

/** A worker that waits without a take before it still learns of a stalled queue. */
class StalledAwaitTest {
    private static final class Stalled implements LocalView.Waiter {
        @Override
        public void cancel() {}

        @Override
        public boolean isStalled() {
            return true;
        }
    }

    @Test
    void aWaitIsWokenOnceAndNotAgainUnderItsTicket() {
        LocalView view = (LocalView) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {LocalView.class},
                (proxy, method, arguments) -> method.getName().equals("nextTicket") ? (Object) 7L : new Stalled());
        ItemAwaits awaits = new ItemAwaits(view);
        List<Long> tickets = new ArrayList<>();

        awaits.start(new ClientFrame.Await(1, 0, 0, QueueRef.of(1)), tickets::add);
        awaits.check(1);
        assertThat(tickets).containsExactly(7L);

        awaits.check(1);
        awaits.start(new ClientFrame.Await(2, 0, 7, QueueRef.of(1)), tickets::add);
        awaits.check(2);
        assertThat(tickets).hasSize(1);
    }
}
