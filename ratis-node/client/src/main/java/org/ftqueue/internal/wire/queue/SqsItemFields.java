package org.ftqueue.internal.wire.queue;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Item;
import org.ftqueue.api.SqsCommands.LargeAttribute;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/** The tagged fields that an item has only in the reply to an SQS receive, from level 4 on. Earlier listeners skip them. Thread-safe. */
public final class SqsItemFields {
    private static final int MOVED = 64;
    private static final int FIRST_PIECE = 65;
    private static final int PIECE_BYTES = 0xFFFF;

    /** Seventeen pieces hold the largest message. */
    static final int LAST_TAG = FIRST_PIECE + 16;

    private SqsItemFields() {}

    /** Writes the field that says that the item was moved to its queue. */
    public static void putMoved(WireWriter out) {
        Tags.putNonEmpty(out, MOVED, new byte[] {1});
    }

    static boolean isMoved(Tags tags) {
        return tags.get(MOVED, "moved", in -> in.flag("moved")).orElse(false);
    }

    /**
     * Returns the bytes that a queue stores before an item's ordinary attributes; none if there are no large ones. They are the last
     * tagged fields and the end of the item's head, so a receive sends the stored bytes without reading them.
     */
    public static byte[] stored(List<LargeAttribute> large, int attributeBytes, int bodyBytes) {
        if (large.isEmpty()) {
            return new byte[0];
        }
        byte[] whole = write(new WireWriter(), large).toByteArray();
        WireWriter out = new WireWriter(whole.length + 64);
        for (int from = 0; from < whole.length; from += PIECE_BYTES) {
            Tags.putNonEmpty(
                    out,
                    FIRST_PIECE + from / PIECE_BYTES,
                    Arrays.copyOfRange(whole, from, Math.min(whole.length, from + PIECE_BYTES)));
        }
        return ItemCodec.endHead(out, attributeBytes, bodyBytes).toByteArray();
    }

    static List<LargeAttribute> large(Tags tags) {
        WireWriter whole = new WireWriter();
        for (int tag = FIRST_PIECE; tag <= LAST_TAG; tag++) {
            Optional<byte[]> piece = tags.get(tag, "large attributes", WireReader::rest);
            if (piece.isEmpty()) {
                break;
            }
            whole.raw(piece.get());
        }
        return whole.length() == 0
                ? List.of()
                : new WireReader(whole.toByteArray()).whole("large attributes", SqsItemFields::read);
    }

    static WireWriter write(WireWriter out, List<LargeAttribute> large) {
        out.u8(large.size());
        large.forEach(each -> out.text16(each.name()).text16(each.type()).bytes32(each.value()));
        return out;
    }

    static List<LargeAttribute> read(WireReader in) {
        return in.list(
                in.u8("count of large attributes"),
                each -> new LargeAttribute(
                        each.text16("name"), each.text16("type"), each.bytes32("value", Item.MAX_BYTES)));
    }
}
