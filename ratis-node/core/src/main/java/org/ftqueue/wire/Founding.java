package org.ftqueue.wire;

import java.util.UUID;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.internal.wire.QueueFields;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/**
 * What the first entry of a cluster fixes: its random id and the first limits.
 *
 * @param accessControl whether the cluster begins with access control, and with {@link #ADMIN} as its admin. From level 9 on
 */
public record Founding(UUID clusterId, QueueLimits limits, boolean accessControl) {
    /** The name of the first admin. */
    public static final String ADMIN = "admin";

    private static final int WITH_ACCESS_CONTROL = 1;

    /** Without access control. */
    public Founding(UUID clusterId, QueueLimits limits) {
        this(clusterId, limits, false);
    }

    public byte[] encode() {
        WireWriter out = QueueFields.limits(new WireWriter(37).uuid(clusterId), limits);
        return (accessControl ? out.u8(WITH_ACCESS_CONTROL) : out).toByteArray();
    }

    public static Founding decode(byte[] bytes) {
        return new WireReader(bytes)
                .whole(
                        "founding",
                        in -> new Founding(in.uuid("cluster id"), QueueFields.limits(in), hasAccessControl(in)));
    }

    private static boolean hasAccessControl(WireReader in) {
        if (in.remaining() == 0) {
            return false;
        }
        if (in.u8("access control") != WITH_ACCESS_CONTROL) {
            throw new WireException("a founding ends with its limits, or with the byte " + WITH_ACCESS_CONTROL);
        }
        return true;
    }
}
