package org.ftqueue.wire.demand;

import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.internal.wire.QueueFields;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.ftqueue.internal.wire.queue.Growth;
import org.ftqueue.internal.wire.queue.PushOps;
import org.ftqueue.internal.wire.queue.QueueOps;

/** Counts the items that a request may touch, judged by its bytes alone. A few bytes can take 10,000 items. */
public final class TouchedItems {
    /** A shorter push has too few items to matter. */
    private static final int SHORT_PUSH_BYTES = 1 << 10;

    /** A longer command is heavy by its length alone, and is not worth another copy. */
    private static final int MOST_DECODED_BYTES = 256 << 10;

    private TouchedItems() {}

    /** Returns their number; 1 if it is unknown or does not matter. */
    public static int of(Envelope request) {
        byte[] bytes = request.command();
        if (request.kind() != Envelope.Kind.COMMAND || request.machine() != Machine.QUEUE) {
            return 1;
        }
        try {
            if (PushOps.PUSH.begins(bytes)) {
                return bytes.length < SHORT_PUSH_BYTES ? 1 : ofPush(new WireReader(bytes, 1, bytes.length - 1));
            } else if (DeliveryOps.ACK.begins(bytes)
                    || bytes.length > MOST_DECODED_BYTES
                    || QueueOps.find(bytes) == null) {
                return 1;
            }
            int items = 0;
            for (QueueCommand step : QueueOps.steps(QueueOps.decodeCommand(bytes))) {
                Growth growth = QueueOps.growth(step);
                items += Math.max(
                        Math.max(1, growth.ids().size()), Math.max(growth.answerItems(), growth.itemRecords()));
            }
            return items;
        } catch (WireException malformed) {
            return 1;
        }
    }

    private static int ofPush(WireReader in) {
        QueueFields.ref(in);
        return Math.max(1, in.u16("item count"));
    }
}
