package org.ftqueue.it.bench.interfaces;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.ftqueue.it.bench.interfaces.Job.Size;

/**
 * One row of the table.
 *
 * @param subject its name without the size
 */
record Row(String subject, Operation operation, Servers servers, Size size) {
    /** The rows, in the order in which they run. Relays keep polling, so {@code outbox} is the last with a database. */
    static final List<Row> ALL = Stream.of(
                    rows("push", Operation.PUSH, Servers.NODE, Size.values()),
                    rows("push-one", Operation.PUSH_ONE, Servers.NODE, Size.values()),
                    rows("push-unique", Operation.PUSH_UNIQUE, Servers.NODE, Size.SMALL),
                    rows("take", Operation.TAKE, Servers.NODE, Size.values()),
                    rows("worker", Operation.WORK, Servers.NODE, Size.values()),
                    rows("list", Operation.LIST, Servers.NODE, Size.values()),
                    rows("export", Operation.EXPORT, Servers.NODE, Size.values()),
                    rows("steps", Operation.STEPS, Servers.NODE, Size.values()),
                    rows("tenants-push", Operation.PUSH_TENANTS, Servers.NODE, Size.SMALL),
                    rows("tenants-take", Operation.TAKE, Servers.NODE, Size.SMALL),
                    rows("chat-send", Operation.SEND, Servers.NODE, Size.values()),
                    rows("chat-read", Operation.READ, Servers.NODE, Size.values()),
                    rows("once", Operation.ONCE, Servers.NODE_AND_DATABASE, Size.SMALL),
                    rows("outbox", Operation.RELAY, Servers.NODE_AND_DATABASE, Size.values()),
                    rows("sequencer-push", Operation.PUSH, Servers.SEQUENCER, Size.SMALL),
                    rows("sequencer-push-one", Operation.PUSH_ONE, Servers.SEQUENCER, Size.SMALL))
            .flatMap(rows -> rows)
            .toList();

    enum Servers {
        NODE,
        NODE_AND_DATABASE,
        /** A group of three members. */
        SEQUENCER
    }

    private static Stream<Row> rows(String subject, Operation operation, Servers servers, Size... sizes) {
        return Stream.of(sizes).map(size -> new Row(subject, operation, servers, size));
    }

    String name() {
        return subject + "-" + size.name().toLowerCase(Locale.ROOT);
    }

    boolean isFair() {
        return subject.startsWith("tenants");
    }
}
