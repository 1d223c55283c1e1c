package org.ftqueue.internal.wire.queue;

import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.StringJoiner;
import org.ftqueue.api.QueueCommand.ChangeLimits;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/** The bytes and the text of a change of single limits. Thread-safe. */
final class LimitsCodec {
    private static final int QUEUES = 1;
    private static final int ITEMS = 2;
    private static final int BYTES = 3;

    private LimitsCodec() {}

    static void write(WireWriter out, ChangeLimits change) {
        change.maxQueues()
                .ifPresent(most -> Tags.putNonEmpty(
                        out, QUEUES, new WireWriter(Integer.BYTES).u32(most).toByteArray()));
        change.maxItemsPerQueue().ifPresent(most -> Tags.put(out, ITEMS, most));
        change.maxBytesPerQueue().ifPresent(most -> Tags.put(out, BYTES, most));
        Tags.end(out);
    }

    static ChangeLimits read(WireReader in) {
        Tags tags = Tags.ofCommand(in, BYTES);
        return new ChangeLimits(
                tags.get(QUEUES, "max queues", field -> OptionalInt.of(field.i32("max queues")))
                        .orElse(OptionalInt.empty()),
                tags.number(ITEMS, "max items"),
                tags.number(BYTES, "max bytes"));
    }

    static String text(QueueLimits all) {
        return text(new ChangeLimits(
                OptionalInt.of(all.maxQueues()),
                OptionalLong.of(all.maxItemsPerQueue()),
                OptionalLong.of(all.maxBytesPerQueue())));
    }

    static String text(ChangeLimits change) {
        StringJoiner parts = new StringJoiner("; ");
        change.maxQueues().ifPresent(most -> parts.add("max queues " + most));
        change.maxItemsPerQueue().ifPresent(most -> parts.add("max items " + most));
        change.maxBytesPerQueue().ifPresent(most -> parts.add("max bytes " + most));
        return parts.toString();
    }
}
