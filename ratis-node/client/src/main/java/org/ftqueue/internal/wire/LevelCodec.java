package org.ftqueue.internal.wire;

import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.cluster.NodeLevels;

/** A {@link Level} as bytes. Alike in all versions, so that each can tell which one is needed. */
public final class LevelCodec {
    private LevelCodec() {}

    /** The command that raises the level of a cluster, and the answer of who did. */
    public static byte[] encode(Level level) {
        return write(new WireWriter(16), level).toByteArray();
    }

    /** @throws WireException if it is none */
    public static Level decode(byte[] bytes) {
        return new WireReader(bytes).whole("level", LevelCodec::read);
    }

    static void write(WireWriter out, NodeLevels levels) {
        write(write(out, levels.cluster()), levels.node());
    }

    static NodeLevels readNodeLevels(WireReader in) {
        return new NodeLevels(read(in), read(in));
    }

    private static WireWriter write(WireWriter out, Level level) {
        return out.u16(level.number()).text8(level.since());
    }

    private static Level read(WireReader in) {
        return new Level(in.u16("level"), in.text8("version"));
    }
}
