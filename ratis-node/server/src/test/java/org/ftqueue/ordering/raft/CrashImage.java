package org.ftqueue.ordering.raft;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.ftqueue.ordering.OrderedEntry;
import org.ftqueue.ordering.raft.chunk.SimulatedChunkDisk;
import org.ftqueue.wire.LogEntryCodec;

/**
 * What a {@link PlayedNode} has stored at one moment.
 *
 * @param moment    says when that was
 * @param disk      has its chunk files
 * @param snapshots the files of {@code sm/}, by name
 * @param log       the entries after {@code purged}, all of them committed and durable
 * @param purged    -1 if the log is whole
 */
public record CrashImage(
        String moment, SimulatedChunkDisk disk, Map<String, byte[]> snapshots, List<OrderedEntry> log, long purged) {
    static final long TERM = 1;

    private static final int BUFFER_BYTES = 1 << 18;

    /** Returns the image of a node that has stored nothing. */
    public static CrashImage empty() {
        return new CrashImage("the first start", new SimulatedChunkDisk(), Map.of(), List.of(), -1);
    }

    /** Returns what is left if the power went at that moment. */
    public CrashImage afterPowerCut(Random random) {
        return new CrashImage(moment, disk.afterPowerCut(random), snapshots, log, purged);
    }

    /** Writes the snapshots and the log as Ratis keeps them. */
    void writeTo(Path root) throws IOException {
        Path sm = Files.createDirectories(root.resolve("sm"));
        for (Map.Entry<String, byte[]> file : snapshots.entrySet()) {
            Files.write(sm.resolve(file.getKey()), file.getValue());
        }
        Path current = Files.createDirectories(root.resolve("current"));
        Files.writeString(
                current.resolve("raft-meta"), "#\n#Thu Dec 17 16:21:24 UTC 2026\nvotedFor=n1\nterm=" + TERM + "\n");
        LogEntryProto members = LogEntryProto.newBuilder()
                .setTerm(TERM)
                .setConfigurationEntry(RaftConfigurationProto.newBuilder()
                        .addPeers(RaftPeerProto.newBuilder()
                                .setId(ByteString.copyFromUtf8("n1"))
                                .setAddress("127.0.0.1:7101")))
                .build();
        Files.write(current.resolve("raft-meta.conf"), members.toByteArray());
        try (SegmentedRaftLogOutputStream out = new SegmentedRaftLogOutputStream(
                current.resolve("log_inprogress_" + (purged + 1)).toFile(),
                false,
                1 << 25,
                BUFFER_BYTES / 4,
                ByteBuffer.allocateDirect(BUFFER_BYTES))) {
            if (purged < 0) {
                out.write(members);
            }
            for (OrderedEntry entry : log) {
                out.write(logged(entry));
            }
        }
    }

    private static LogEntryProto logged(OrderedEntry entry) {
        LogEntryCodec.Builder requests = new LogEntryCodec.Builder().start(entry.stampNanos());
        entry.envelopes().forEach(requests::add);
        return LogEntryProto.newBuilder()
                .setTerm(TERM)
                .setIndex(entry.index())
                .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder()
                        .setLogData(ByteString.copyFrom(requests.finish().bytes()))
                        .setClientId(ByteString.copyFrom(new byte[16]))
                        .setCallId(entry.index()))
                .build();
    }
}
