package org.ftqueue.wire;

import java.util.UUID;
import org.ftqueue.api.QueueLimits;

/** What the first entry of a cluster fixes: its random id and the first limits. */
public record Founding(UUID clusterId, QueueLimits limits) {

    public byte[] encode() {
        return QueueFields.limits(new WireWriter(36).uuid(clusterId), limits).toByteArray();
    }

    public static Founding decode(byte[] bytes) {
        return new WireReader(bytes)
                .whole("founding", in -> new Founding(in.uuid("cluster id"), QueueFields.limits(in)));
    }
}
