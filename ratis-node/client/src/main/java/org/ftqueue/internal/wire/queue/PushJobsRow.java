package org.ftqueue.internal.wire.queue;

import java.util.List;
import java.util.stream.Collectors;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.SqsCommands.PushJobs;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.QueueFields;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/** The bytes and the growth of {@link SqsOps#PUSH_JOBS}. Thread-safe. */
final class PushJobsRow {
    private static final int ID_BYTES = 16;

    private PushJobsRow() {}

    static Op<PushJobs, List<ItemId>> op() {
        return new Op<>(
                new Op.Id(0x2f, "push-jobs", Level.SEVENTH),
                PushJobs.class,
                PushJobsRow::write,
                PushJobsRow::read,
                reply -> new WireReader(reply).whole("ids", in -> in.list(in.u16("id count"), ItemCodec::id)),
                PushJobsRow::growth,
                (push, payload) -> push.jobs().stream()
                        .map(job -> PushTable.text(job, payload))
                        .collect(Collectors.joining("; ")));
    }

    private static void write(WireWriter out, PushJobs push) {
        out.bytes8(push.queue().utf8()).text8(push.token()).u16(push.jobs().size());
        push.jobs()
                .forEach(job -> PushTable.writeOptions(out, job.options())
                        .bytes32(job.items().get(0)));
        out.u8(push.halvings());
    }

    private static PushJobs read(WireReader in, Level level) {
        Label queue = QueueFields.label(in);
        String token = in.text8("token");
        List<QueueCommand.Push> jobs = in.list(in.u16("job count"), each -> {
            PushOptions options = PushTable.readOptions(each, level);
            return new QueueCommand.Push(QueueRef.of(queue), List.of(each.bytes32("item", Item.MAX_BYTES)), options);
        });
        PushJobs push = new PushJobs(queue, token, jobs, in.u8("halvings"));
        if (!level.isAtLeast(Level.TENTH)
                && jobs.stream().anyMatch(job -> job.options().batch().isPresent())) {
            throw new IllegalArgumentException(PushJobs.RULE);
        }
        return push;
    }

    private static Growth growth(PushJobs push) {
        long bytes = 0;
        int itemRecords = 0;
        int records = 0;
        int otherBytes = push.mostRuns() * SqsOps.TOKEN_BYTES;
        for (QueueCommand.Push job : push.jobs()) {
            Growth growth = PushTable.growth(job);
            bytes += growth.addedBytes();
            itemRecords += growth.itemRecords();
            records += growth.records();
            otherBytes += growth.otherBytes() + ID_BYTES;
        }
        return Growth.adds(QueueRef.of(push.queue()), bytes, itemRecords, records, otherBytes);
    }
}
