package org.ftqueue.internal.wire.datagram;

import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;

/**
 * What stands in front of every packet.
 *
 * @param group         {@link #groupOf} its name; {@link #ANY_GROUP} from a client that does not know it yet
 * @param epoch         tells one life of the group from the next; 0 before all members were heard
 * @param sender        member id, or {@link #CLIENT}
 * @param nextDelivered the sender has delivered everything below; 0 from clients
 */
public record Header(int group, long epoch, int sender, long nextDelivered) {
    /** The sender is not a member. */
    public static final int CLIENT = 0xFFFF;

    /** Stands for every group, in questions of clients and as what a receiver expects. */
    public static final int ANY_GROUP = 0;

    /** Ids are below. */
    public static final int MAX_MEMBERS = 64;

    public Header {
        if (sender != CLIENT && (sender < 0 || sender >= MAX_MEMBERS)) {
            throw new IllegalArgumentException(sender + " is neither a member's id nor the mark of a client");
        }
        if (nextDelivered < 0) {
            throw new IllegalArgumentException("next delivered is negative: " + nextDelivered);
        }
    }

    /** CRC32C of the name, and 1 in the place of {@link #ANY_GROUP}. */
    public static int groupOf(String name) {
        CRC32C crc = new CRC32C();
        crc.update(name.getBytes(StandardCharsets.UTF_8));
        int value = (int) crc.getValue();
        return value == ANY_GROUP ? 1 : value;
    }
}
