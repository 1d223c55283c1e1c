package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Identity;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.ScheduleInfo.Run;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.Golden;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.schedule.Progress;
import org.ftqueue.schedule.Step;
import org.ftqueue.schedule.StoredSchedule;
import org.junit.jupiter.api.Test;

/** What nodes store of schedules is exactly the bytes of the golden files. */
class ScheduleFormatTest {
    private static final long TIME = 1_800_000_000_000L;
    private static final long DAY = 86_400_000;

    private static List<StoredSchedule> read(byte[] bytes) throws IOException {
        List<StoredSchedule> schedules = new ArrayList<>();
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        assertThat(ScheduleFormat.readUpToQueues(in.readInt(), in, schedules::add))
                .isZero();
        return schedules;
    }

    @Test
    void inASnapshot() throws IOException {
        byte[] golden = Golden.bytes("schedules-snapshot");
        List<StoredSchedule> schedules = read(golden);

        StoredSchedule report = schedules.get(0);
        Instant due = Instant.ofEpochMilli(TIME);
        assertThat(report.definition()).hasToString("'report' to 'jobs': 0 9 * * 1-5 (Europe/Berlin)");
        assertThat(report)
                .isEqualTo(new StoredSchedule(
                        report.definition(),
                        Identity.client("ann"),
                        5_000_000_000L,
                        new Progress(
                                TIME,
                                List.of(
                                        new Progress.Span(TIME - 9 * DAY, TIME - 2 * DAY),
                                        new Progress.Span(TIME, TIME))),
                        7,
                        0,
                        Optional.of(new Run(due, Optional.of(ItemId.parse("3-1042")), "")),
                        false,
                        false));
        assertThat(schedules.get(1).last()).contains(new Run(due, Optional.empty(), "full"));
        assertThat(QueueModelTest.write(out -> {
                    ScheduleFormat.write(out, schedules);
                    out.writeInt(0);
                }))
                .isEqualTo(golden);
    }

    @Test
    void theMarkOfAFileBeginsAtLevel7AndIsStored() throws IOException {
        byte[] command = Golden.bytes("command-add-schedule-from-file");
        assertThatThrownBy(() -> QueueOps.decodeCommand(command, Level.SIXTH))
                .hasMessageStartingWith("tag 5 is unknown");
        QueueCommand.AddSchedule add = (QueueCommand.AddSchedule) QueueOps.decodeCommand(command, Level.SEVENTH);
        List<StoredSchedule> marked = List.of(new StoredSchedule(
                add.schedule(), Identity.UNKNOWN, 0, Progress.startingAt(TIME), 0, 0, Optional.empty(), true, false));
        byte[] snapshot = QueueModelTest.write(out -> {
            ScheduleFormat.write(out, marked);
            out.writeInt(0);
        });
        assertThat(snapshot).containsSequence(Arrays.copyOfRange(command, 2, command.length));
        assertThat(read(snapshot)).isEqualTo(marked);

        List<StoredSchedule> paused = List.of(marked.get(0).pause());
        byte[] withPause = QueueModelTest.write(out -> {
            ScheduleFormat.write(out, paused);
            out.writeInt(0);
        });
        int lastResult = snapshot.length - 1 - Integer.BYTES;
        assertThat(withPause)
                .hasSize(snapshot.length + 1)
                .startsWith(Arrays.copyOf(snapshot, lastResult))
                .endsWith(3, 0, 0, 0, 0, 0);
        assertThat(read(withPause)).isEqualTo(paused);
    }

    @Test
    void aSnapshotThatIsCutOffIsRefused() {
        byte[] golden = Golden.bytes("schedules-snapshot");
        for (int length = 0; length < golden.length; length++) {
            byte[] cut = Arrays.copyOf(golden, length);
            assertThatIOException().isThrownBy(() -> read(cut));
        }
    }

    @Test
    void inTheLog() {
        Step step =
                new Step("report", 5_000_000_000L, TIME - DAY, TIME, Optional.of(new Progress.Span(TIME - DAY, TIME)));
        assertThat(step.encode()).isEqualTo(Golden.bytes("schedule-step"));
        assertThat(Step.decode(step.encode()))
                .isEqualTo(step)
                .hasToString("run schedule 'report' for 2027-01-15T08:00:00Z");
    }
}
