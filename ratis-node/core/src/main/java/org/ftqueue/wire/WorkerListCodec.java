package org.ftqueue.wire;

import java.util.List;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.QueueFields;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/** The reply to {@link ClientFrame.AskWorkers}; a golden file has its bytes. */
public final class WorkerListCodec {
    /** With the rest of the answer, this fits a frame. */
    private static final int MOST_BYTES = 1_000_000;

    private WorkerListCodec() {}

    /** Returns the bytes of the reply. If the workers do not fit a frame, it has the first of them, and is marked as incomplete. */
    public static byte[] encode(WorkerList list) {
        WireWriter out = new WireWriter().u32(0);
        int count = 0;
        for (ConnectedWorker worker : list.workers()) {
            int mark = out.length();
            write(out, worker);
            if (out.length() > MOST_BYTES) {
                out.truncate(mark);
                break;
            }
            count++;
        }
        out.patch32(0, count);
        return out.flag(list.complete() && count == list.workers().size()).toByteArray();
    }

    private static void write(WireWriter out, ConnectedWorker worker) {
        out.text8(worker.name()).text8(worker.identity()).text16(worker.address());
        out.u64(worker.heardMillis()).u32(worker.queues().size());
        for (ConnectedWorker.Queue queue : worker.queues()) {
            out.bytes8(queue.label().utf8()).flag(queue.waits()).u32(queue.running());
        }
    }

    /** Reads a whole reply; throws {@link WireException} if it is malformed. */
    public static WorkerList decode(byte[] reply) {
        return new WireReader(reply).whole("workers", in -> {
            List<ConnectedWorker> workers = in.list(in.count32("worker count", MOST_BYTES), WorkerListCodec::worker);
            return new WorkerList(workers, in.flag("complete"));
        });
    }

    private static ConnectedWorker worker(WireReader in) {
        return new ConnectedWorker(
                in.text8("name"),
                in.text8("identity"),
                in.text16("address"),
                in.count64("heard"),
                in.list(in.count32("queue count", MOST_BYTES), WorkerListCodec::queue));
    }

    private static ConnectedWorker.Queue queue(WireReader in) {
        return new ConnectedWorker.Queue(
                QueueFields.label(in), in.flag("waits"), in.count32("running", Integer.MAX_VALUE));
    }
}
