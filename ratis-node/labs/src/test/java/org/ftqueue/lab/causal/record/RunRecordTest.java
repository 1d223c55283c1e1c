package org.ftqueue.lab.causal.record;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunRecordTest {
    private static final Recorded.Session ALICE = new Recorded.Session("alice", "1-0");

    @TempDir
    private Path directory;

    private final List<String> complaints = new ArrayList<>();

    /** Takes the first bytes and no more. */
    private static final class FullDisk extends FilterOutputStream {
        private int room;

        FullDisk(OutputStream out, int room) {
            super(out);
            this.room = room;
        }

        @Override
        public void write(byte[] bytes, int from, int count) throws IOException {
            int some = Math.min(room, count);
            out.write(bytes, from, some);
            room -= some;
            if (some < count) {
                throw new IOException("No space left on device");
            }
        }
    }

    @Test
    void aFullDiskEndsTheRecordWithOneLineAndTroublesNobody() throws IOException {
        Path file = directory.resolve(RecordForm.FILE);
        RunRecord record = RunRecord.open(directory, () -> 7, complaints::add, out -> new FullDisk(out, 100));
        for (int i = 0; i < 10_000; i++) {
            record.clientConnected(i, ALICE, "here");
            record.flush();
        }
        record.stopped(10_000);
        record.close();
        assertThat(complaints)
                .containsExactly(file + " ends here; later events are not recorded: No space left on device");
        assertThat(file).hasSize(100);

        try (RunRecord next = RunRecord.open(directory, () -> 8, complaints::add)) {
            next.stopped(1);
        }
        assertThat(Files.readAllLines(file))
                .containsExactly(
                        "{\"nanos\":7,\"kind\":\"connect\",\"time\":0,\"client\":\"alice\",\"session\":\"1-0\","
                                + "\"address\":\"here\"}",
                        "{\"nanos\":8,\"kind\":\"stop\",\"time\":1}");
        assertThat(complaints).hasSize(1);
    }

    @Test
    void aRecordThatCannotBeOpenedIsALine() throws IOException {
        Files.createDirectory(directory.resolve(RecordForm.FILE));
        try (RunRecord record = RunRecord.open(directory, () -> 7, complaints::add)) {
            record.stopped(1);
        }
        assertThat(complaints).singleElement().asString().contains("later events are not recorded");
    }
}
