package org.apache.ratis.server.raftlog.segmented;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SegmentedRaftLogOutputStreamTest {
    private static final int RESERVED = 1 << 16;

    @TempDir
    Path directory;

    private final List<LogEntryProto> written = new ArrayList<>();
    private File file;

    @BeforeEach
    void name() {
        file = directory.resolve("log_inprogress_0").toFile();
    }

    @Test
    void ratisReadsWhatIsWrittenInSeveralGoes() throws IOException {
        for (int start = 0; start < 3; start++) {
            try (SegmentedRaftLogOutputStream out = open(start > 0)) {
                for (int bytes : new int[] {1, 4_000, 5_000, 10, 300_000, 70_000, 20}) {
                    write(out, bytes);
                }
            }
        }

        List<LogEntryProto> read = new ArrayList<>();
        LogSegment.readSegmentFile(
                file,
                LogSegmentPath.matchLogSegment(file.toPath()).getStartEnd(),
                SizeInBytes.valueOf("4MB"),
                CorruptionPolicy.EXCEPTION,
                null,
                read::add);
        assertThat(read).isEqualTo(written);
    }

    /** Each time that the file gets longer costs as much as the forced write itself. */
    @Test
    void manySmallEntriesMakeTheFileLongerOnce() throws IOException {
        try (SegmentedRaftLogOutputStream out = open(false)) {
            for (int entry = 0; entry < 100; entry++) {
                write(out, 500);
                out.flush();
                assertThat(file.length()).isEqualTo(RESERVED);
            }
        }
        assertThat(file.length()).isLessThan(RESERVED);
    }

    /** What is reserved is written, too; the last block is whole. */
    @Test
    void nothingIsReservedForLargerOnes() throws IOException {
        try (SegmentedRaftLogOutputStream out = open(false)) {
            for (int entries = 1; entries <= 20; entries++) {
                write(out, 20_000);
                out.flush();
                assertThat(file.length())
                        .isLessThanOrEqualTo(Math.max(RESERVED, entries * 20_030 + BlockAppender.BLOCK_BYTES));
            }
        }
    }

    private SegmentedRaftLogOutputStream open(boolean append) throws IOException {
        return new SegmentedRaftLogOutputStream(file, append, 8 << 20, RESERVED, ByteBuffer.allocateDirect(1 << 20));
    }

    private void write(SegmentedRaftLogOutputStream out, int bytes) throws IOException {
        LogEntryProto entry = LogEntryProto.newBuilder()
                .setTerm(1)
                .setIndex(written.size())
                .setStateMachineLogEntry(
                        StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFrom(new byte[bytes])))
                .build();
        written.add(entry);
        out.write(entry);
    }
}
