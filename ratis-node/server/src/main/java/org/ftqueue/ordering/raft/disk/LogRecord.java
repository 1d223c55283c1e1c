package org.ftqueue.ordering.raft.disk;

import java.nio.file.Path;
import java.util.List;

/**
 * One entry of the log and where it stands.
 *
 * @param position of its first byte in the file
 * @param length   bytes that it takes there, its own length and checksum included
 */
public record LogRecord(Path file, long position, int length, long term, long index, Body body) {

    /** What an entry is about. */
    public sealed interface Body {}

    /** Requests of clients. @param entry what {@code LogEntryCodec.decode} takes */
    public record Requests(byte[] entry) implements Body {}

    /**
     * Who belongs to the group from here on; also the first entry of every leader.
     *
     * @param before those who also have a say while members change, otherwise empty
     */
    public record Members(List<Member> now, List<Member> before) implements Body {}

    /** How far the log was committed when this was written; FTQueue's own nodes do not write it. */
    public record Committed(long index) implements Body {}

    /** A node as Raft knows it. @param address where its Raft port is reached */
    public record Member(String id, String address) {}
}
