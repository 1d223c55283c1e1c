package org.ftqueue.ordering.raft.transfer;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.ftqueue.ordering.ChunkName;

/**
 * The bytes of the messages about chunks; {@code docs/internals/commands.md} has the table. Decoding is bounded and fails with an
 * {@link IOException}.
 */
final class Messages {
    /** In one message. */
    static final int MAX_NAMES = 8_192;

    private static final int MAX_NODES = 255;

    private static final int FETCH = 1;
    private static final int PULL = 2;
    private static final int REPORT = 3;
    private static final int LISTING = 4;

    private Messages() {}

    /** What one node asks of another. */
    sealed interface Request {}

    /**
     * Asks for chunks of at most {@link ChunkName#MAX_BYTES} together. The answer has, for each in turn, a 0, or a 1 and its bytes.
     */
    record Fetch(List<ChunkName> names) implements Request {}

    /**
     * Tells a follower to fetch those of the chunks that it lacks, in this order. The answer is {@link Pulled}.
     *
     * @param names         all chunks of the leader's snapshot whose numbers are in the range; the others in it are dead
     * @param snapshotBytes the length of that snapshot
     */
    record Pull(Stage stage, List<Source> sources, List<ChunkName> names, Range range, long snapshotBytes)
            implements Request {}

    /** The numbers of chunks from the first through the last. */
    record Range(long first, long last) {
        boolean contains(ChunkName name) {
            return first <= name.number() && name.number() <= last;
        }
    }

    /** Tells a member which nodes are being added, and asks for its free space. The answer is a {@link SpaceReport}. */
    record Report(List<RaftPeerId> joining) implements Request {}

    /** Asks which chunks the newest snapshot of a node lists, from this number on. The answer is {@link Listed}. */
    record Listing(long firstNumber) implements Request {}

    /**
     * Says which chunks of a range a snapshot lists.
     *
     * @param range   ends no later than with the last chunk that the state had made; may be empty
     * @param numbers has a bit for each listed chunk; bit 0 stands for the first number of the range
     */
    record Listed(Range range, BitSet numbers) {
        boolean isDead(ChunkName name) {
            return range.contains(name) && !numbers.get((int) (name.number() - range.first()));
        }

        ByteString encode() throws IOException {
            ByteString.Output bytes = ByteString.newOutput();
            DataOutputStream out = new DataOutputStream(bytes);
            byte[] bits = numbers.toByteArray();
            out.writeLong(range.first());
            out.writeLong(range.last());
            out.writeInt(bits.length);
            out.write(bits);
            return bytes.toByteString();
        }

        static Listed decode(ByteString answer) throws IOException {
            DataInputStream in = new DataInputStream(answer.newInput());
            Range range = new Range(readNumber(in), in.readLong());
            if (range.last() >= range.first() && range.last() - range.first() >= ConsumedChunks.MOST_NUMBERS) {
                throw new IOException("an answer covers too many numbers of chunks: " + range);
            }
            byte[] bits = new byte[atMost(in.readInt(), ConsumedChunks.MOST_NUMBERS / Byte.SIZE, "length of a bitmap")];
            in.readFully(bits);
            return new Listed(range, BitSet.valueOf(bits));
        }
    }

    /** Where a {@link Pull} stands in catching up. Its place in this list is its byte. */
    enum Stage {
        /** The chunks may be deleted meanwhile, so it means nothing if no node has one. */
        EARLY_ROUND,
        /** The first message of a last round. */
        LAST_ROUND_BEGINS,
        /** The leader keeps the chunks. The follower notes those that no node has, and answers after an fsync. */
        LAST_ROUND
    }

    /**
     * Says how far a follower got with a {@link Pull}.
     *
     * @param done        number of names, from the first on, that it has dealt with
     * @param lackedBytes of those chunks that it did not have before
     * @param waitsFor    one line if it lacks a chunk that a silent node may have, or that its disk has no space for; otherwise empty
     */
    record Pulled(int done, long lackedBytes, String waitsFor) {
        ByteString encode() throws IOException {
            ByteString.Output bytes = ByteString.newOutput();
            DataOutputStream out = new DataOutputStream(bytes);
            out.writeInt(done);
            out.writeLong(lackedBytes);
            out.writeUTF(waitsFor);
            return bytes.toByteString();
        }

        static Pulled decode(ByteString answer) throws IOException {
            DataInputStream in = new DataInputStream(answer.newInput());
            return new Pulled(in.readInt(), in.readLong(), in.readUTF());
        }
    }

    static ByteString encode(Request request) throws IOException {
        ByteString.Output bytes = ByteString.newOutput();
        DataOutputStream out = new DataOutputStream(bytes);
        if (request instanceof Fetch fetch) {
            out.writeByte(FETCH);
            writeNames(fetch.names(), out);
        } else if (request instanceof Pull pull) {
            out.writeByte(PULL);
            out.writeByte(List.of(Stage.values()).indexOf(pull.stage()));
            out.writeInt(pull.sources().size());
            for (Source source : pull.sources()) {
                out.writeUTF(source.peer().getId().toString());
                out.writeUTF(source.peer().getAddress());
                out.writeBoolean(source.mustAnswer());
            }
            writeNames(pull.names(), out);
            out.writeLong(pull.range().first());
            out.writeLong(pull.range().last());
            out.writeLong(pull.snapshotBytes());
        } else if (request instanceof Report report) {
            out.writeByte(REPORT);
            out.writeInt(report.joining().size());
            for (RaftPeerId node : report.joining()) {
                out.writeUTF(node.toString());
            }
        } else if (request instanceof Listing listing) {
            out.writeByte(LISTING);
            out.writeLong(listing.firstNumber());
        }
        return bytes.toByteString();
    }

    private static void writeNames(List<ChunkName> names, DataOutputStream out) throws IOException {
        out.writeInt(names.size());
        for (ChunkName name : names) {
            name.writeTo(out);
        }
    }

    static Request decode(ByteString message) throws IOException {
        DataInputStream in = new DataInputStream(message.newInput());
        try {
            int type = in.readUnsignedByte();
            return switch (type) {
                case FETCH -> new Fetch(readNames(in));
                case PULL ->
                    new Pull(
                            readStage(in),
                            readSources(in),
                            readNames(in),
                            new Range(in.readLong(), in.readLong()),
                            readLength(in));
                case REPORT -> new Report(readIds(in));
                case LISTING -> new Listing(readNumber(in));
                default -> throw new IOException("a message of type " + type + " is not known here");
            };
        } catch (EOFException e) {
            throw new IOException("a message about chunks ends early", e);
        }
    }

    private static long readLength(DataInputStream in) throws IOException {
        long bytes = in.readLong();
        if (bytes < 0) {
            throw new IOException("the length of a snapshot in a message is " + bytes + "; it must not be negative");
        }
        return bytes;
    }

    private static long readNumber(DataInputStream in) throws IOException {
        long number = in.readLong();
        if (number < 1) {
            throw new IOException("the number of a chunk in a message is " + number + "; it must be positive");
        }
        return number;
    }

    private static Stage readStage(DataInputStream in) throws IOException {
        return Stage.values()[atMost(in.readUnsignedByte(), Stage.values().length - 1, "stage")];
    }

    private static List<Source> readSources(DataInputStream in) throws IOException {
        List<Source> sources = new ArrayList<>();
        for (int left = atMost(in.readInt(), MAX_NODES, "number of nodes"); left > 0; left--) {
            RaftPeer peer = RaftPeer.newBuilder()
                    .setId(readId(in))
                    .setAddress(in.readUTF())
                    .build();
            sources.add(new Source(peer, in.readBoolean()));
        }
        return sources;
    }

    private static List<RaftPeerId> readIds(DataInputStream in) throws IOException {
        List<RaftPeerId> ids = new ArrayList<>();
        for (int left = atMost(in.readInt(), MAX_NODES, "number of nodes"); left > 0; left--) {
            ids.add(readId(in));
        }
        return ids;
    }

    private static RaftPeerId readId(DataInputStream in) throws IOException {
        String id = in.readUTF();
        if (id.isEmpty()) {
            throw new IOException("a message about chunks names a node without an id");
        }
        return RaftPeerId.valueOf(id);
    }

    private static List<ChunkName> readNames(DataInputStream in) throws IOException {
        List<ChunkName> names = new ArrayList<>();
        for (int left = atMost(in.readInt(), MAX_NAMES, "number of chunks"); left > 0; left--) {
            names.add(ChunkName.read(in));
        }
        return names;
    }

    private static int atMost(int value, int max, String what) throws IOException {
        if (value < 0 || value > max) {
            throw new IOException("the " + what + " in a message is " + value + "; it must be from 0 to " + max);
        }
        return value;
    }
}
