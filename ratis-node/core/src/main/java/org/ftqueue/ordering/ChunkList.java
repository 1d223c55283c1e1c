package org.ftqueue.ordering;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The chunks that one state needs. A chunk that is not in the list and whose number is at most {@code lastNumber} is dead: no later
 * state names it again.
 *
 * @param lastNumber of the last chunk that the state has ever made; 0 if there was none
 * @param names      in ascending order, each once
 */
public record ChunkList(long lastNumber, List<ChunkName> names) {

    /** Of a state that has never made a chunk. */
    public static final ChunkList EMPTY = new ChunkList(0, List.of());

    /** In snapshots of this format, the list follows the magic number, the format and the level. */
    public static final int SNAPSHOT_FORMAT = 4;

    /** Returns whether the state needs this chunk. Takes logarithmic time. */
    public boolean contains(ChunkName name) {
        return Collections.binarySearch(names, name) >= 0;
    }

    /** Returns the sum of the lengths of the chunks. */
    public long bytes() {
        return names.stream().mapToLong(ChunkName::length).sum();
    }

    /** Writes what {@link #read} reads. */
    public void writeTo(DataOutputStream out) throws IOException {
        out.writeLong(lastNumber);
        out.writeInt(names.size());
        for (ChunkName name : names) {
            name.writeTo(out);
        }
    }

    /**
     * Reads a list.
     *
     * @throws IOException also if it is damaged
     */
    public static ChunkList read(DataInputStream in) throws IOException {
        long lastNumber = in.readLong();
        List<ChunkName> names = new ArrayList<>();
        long previous = 0;
        for (int left = in.readInt(); left > 0; left--) {
            ChunkName name = ChunkName.read(in);
            if (name.number() <= previous || name.number() > lastNumber) {
                throw new IOException("the list of chunks is damaged: " + name + " follows number " + previous);
            }
            previous = name.number();
            names.add(name);
        }
        return new ChunkList(lastNumber, Collections.unmodifiableList(names));
    }

    /**
     * Reads the list from the start of what {@link ReplicatedStateMachine.Frozen#writeTo} wrote, and leaves the rest unread. The caller
     * must have checked the bytes. Earlier formats have no chunks, and later ones are refused when the state is loaded.
     */
    public static ChunkList ofSnapshot(InputStream state) throws IOException {
        DataInputStream in = new DataInputStream(state);
        in.skipNBytes(Integer.BYTES);
        if (in.readInt() != SNAPSHOT_FORMAT) {
            return EMPTY;
        }
        in.skipNBytes(in.readInt());
        return read(in);
    }
}
