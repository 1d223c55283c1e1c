package org.ftqueue.ordering.raft.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.MD5FileUtil;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.wire.LogEntryCodec;

/** A Raft directory as Ratis leaves it, its log written by Ratis' own writer. */
final class WrittenDirectory {
    /** Smaller than Ratis', so that thousands of damaged copies are quick. */
    private static final int ALLOCATED_BYTES = 4096;

    private final Random random;
    final RaftDirectory directory;
    private long next;
    private boolean zeros;

    WrittenDirectory(Path root, long seed) throws IOException {
        this.random = new Random(seed);
        this.directory = new RaftDirectory(root);
        Files.createDirectories(directory.current());
        Files.createDirectories(root.resolve("sm"));
        Files.writeString(
                directory.current().resolve("raft-meta"), "#\n#Thu Dec 17 16:21:24 UTC 2026\nvotedFor=n1\nterm=3\n");
    }

    /** Starts the log somewhere else than at 0. */
    WrittenDirectory from(long index) {
        next = index;
        return this;
    }

    /** Whether the middle half of each further command is zeros, which look like missing sectors. */
    void commandsWithZeros(boolean zeros) {
        this.zeros = zeros;
    }

    /** A closed segment with a configuration entry and requests of so many bytes. */
    Path closed(int... commandBytes) throws IOException {
        long first = next;
        Path open = write(commandBytes);
        return Files.move(open, open.resolveSibling("log_" + first + "-" + (next - 1)));
    }

    /** The segment that a node wrote to when it stopped in order: it ends with its last entry. */
    Path open(int... commandBytes) throws IOException {
        return write(commandBytes);
    }

    /** The segment that a node wrote to when it was killed: zeros follow. */
    Path killed(int... commandBytes) throws IOException {
        Path open = write(commandBytes);
        byte[] bytes = Files.readAllBytes(open);
        Files.write(
                open,
                ByteBuffer.allocate(bytes.length + ALLOCATED_BYTES).put(bytes).array());
        return open;
    }

    /** A snapshot of the state after this entry; nobody loads it here. */
    Path snapshot(long index) throws IOException {
        return snapshot(index, 1000);
    }

    Path snapshot(long index, int stateBytes) throws IOException {
        Path file = directory.snapshots().resolve("snapshot." + term(index) + "_" + index);
        byte[] state = new byte[stateBytes];
        random.nextBytes(state);
        try (OutputStream out = Files.newOutputStream(file)) {
            SnapshotFile.write(target -> target.write(state), out);
        }
        MD5FileUtil.computeAndSaveMd5ForFile(file.toFile());
        return file;
    }

    /** The file of members, as of an entry with this index. */
    void members(long index) throws IOException {
        LogEntryProto entry = LogEntryProto.newBuilder()
                .setTerm(term(index))
                .setIndex(index)
                .setConfigurationEntry(members())
                .build();
        Files.write(directory.configuration(), entry.toByteArray());
    }

    /** All of the log, which must end with this tail. */
    List<LogRecord> read(Optional<TornTail> tornTail) throws IOException {
        List<LogRecord> records = new ArrayList<>();
        try (LogReader log = directory.log()) {
            for (Optional<LogRecord> next = log.next(); next.isPresent(); next = log.next()) {
                records.add(next.get());
            }
            assertThat(log.tornTail()).isEqualTo(tornTail);
        }
        return records;
    }

    List<LogRecord> read() throws IOException {
        return read(Optional.empty());
    }

    private static long term(long index) {
        return 1 + index / 10;
    }

    private Path write(int... commandBytes) throws IOException {
        Path file = directory.current().resolve("log_inprogress_" + next);
        try (SegmentedRaftLogOutputStream out = new SegmentedRaftLogOutputStream(
                file.toFile(), false, 1 << 25, ALLOCATED_BYTES, ByteBuffer.allocateDirect(1 << 22))) {
            out.write(entry().setConfigurationEntry(members()).build());
            for (int bytes : commandBytes) {
                out.write(entry().setStateMachineLogEntry(requests(bytes)).build());
            }
        }
        return file;
    }

    private LogEntryProto.Builder entry() {
        return LogEntryProto.newBuilder().setTerm(term(next)).setIndex(next++);
    }

    private static RaftConfigurationProto members() {
        return RaftConfigurationProto.newBuilder()
                .addAllPeers(List.of(peer("n1"), peer("n2"), peer("n3")))
                .build();
    }

    private static RaftPeerProto peer(String id) {
        return RaftPeerProto.newBuilder()
                .setId(ByteString.copyFrom(id, StandardCharsets.UTF_8))
                .setAddress(id + ".example:7101")
                .build();
    }

    private StateMachineLogEntryProto requests(int bytes) {
        byte[] command = new byte[bytes];
        random.nextBytes(command);
        if (zeros) {
            Arrays.fill(command, bytes / 4, bytes - bytes / 4, (byte) 0);
        }
        LogEntryCodec.Builder entry = new LogEntryCodec.Builder().start(next);
        entry.add(Envelope.read(Machine.QUEUE, command));
        return StateMachineLogEntryProto.newBuilder()
                .setLogData(UnsafeByteOperations.unsafeWrap(entry.finish().bytes()))
                .setClientId(ByteString.copyFrom(new byte[16]))
                .setCallId(next)
                .build();
    }
}
