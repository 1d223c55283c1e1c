package org.ftqueue.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.Golden;
import org.ftqueue.internal.wire.GoldenQueueTest;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.queue.Growth;
import org.ftqueue.internal.wire.queue.Op;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.TransactionOps;
import org.junit.jupiter.api.Test;

/**
 * Nothing of a queue operation can be left out. A row without a handler is found by every test of the state machine, which cannot be
 * constructed then, and one without a line in the protocol page by {@link ProtocolDocumentTest}.
 */
class QueueOpsTest {

    @Test
    void everyRecordHasARow() {
        List<Class<?>> records = Stream.of(QueueCommand.class, QueueCommand.Query.class)
                .flatMap(QueueOpsTest::records)
                .toList();
        assertThat(QueueOps.all().stream().<Class<?>>map(Op::type).toList())
                .as("rows of QueueOps")
                .containsAll(records);
    }

    private static Stream<Class<?>> records(Class<?> type) {
        return type.isSealed()
                ? Arrays.stream(type.getPermittedSubclasses()).flatMap(QueueOpsTest::records)
                : Stream.of(type);
    }

    /** {@code GoldenQueueTest} encodes a record to each golden file, so a row that no record is sent by fails here, too. */
    @Test
    void everyRowHasAGoldenFile() {
        List<byte[]> golden = Stream.concat(GoldenQueueTest.commandNames(), GoldenQueueTest.queryNames())
                .map(Golden::bytes)
                .toList();
        for (Op<?, ?> op : QueueOps.all()) {
            if (!op.equals(TransactionOps.LONG_TRANSACTION)) {
                assertThat(golden).as("a golden file for %s", op).anyMatch(op::begins);
            }
        }
    }

    /** In place of a golden file of 1,001 steps. */
    @Test
    void aLongTransactionDiffersOnlyInItsOpcode() {
        QueueCommand push = GoldenQueueTest.commands().get("command-push");
        WireWriter expected = new WireWriter().u8(0x5a).u16(1_001);
        Collections.nCopies(1_001, Golden.bytes("command-push")).forEach(expected::bytes32);

        assertThat(QueueOps.encode(new QueueCommand.Transaction(Collections.nCopies(1_001, push))))
                .isEqualTo(expected.toByteArray());
        assertThat(QueueOps.encode(new QueueCommand.Transaction(Collections.nCopies(1_000, push))))
                .startsWith(0x0e);
    }

    /** Replicas of a released version stop at an opcode that they do not know. */
    @Test
    void releasedLevelsGetNoNewOpcodes() {
        assertThat(opcodesOf(Level.FIRST)).containsExactly(1, 2, 3, 4, 5, 6, 0x41, 0x42, 0x43, 0x44, 0x45);
        assertThat(opcodesOf(Level.SECOND)).containsExactly(7, 8, 9, 10, 11, 12, 13, 14, 15, 0x46, 0x47);
        assertThat(opcodesOf(Level.SEVENTH)).containsExactly(0x2f, 0x36, 0x37, 0x3e, 0x53);
    }

    private static List<Integer> opcodesOf(Level level) {
        return QueueOps.all().stream()
                .filter(op -> op.level().equals(level))
                .map(Op::opcode)
                .toList();
    }

    @Test
    void everyRowIsInTheTableOfRights() throws IOException {
        List<String> names = Files.readAllLines(Path.of("../docs/operating/access.md")).stream()
                .dropWhile(line -> !line.equals("## Who needs what"))
                .dropWhile(line -> !line.startsWith("|"))
                .takeWhile(line -> line.startsWith("|"))
                .flatMap(line -> Arrays.stream(line.split("[|]")[3].split(",")))
                .map(String::strip)
                .toList();
        assertThat(names)
                .as("operations in docs/operating/access.md")
                .containsAll(QueueOps.all().stream().map(Op::name).toList());
    }

    /** A full cluster rejects these and no others, so that it can be drained. */
    @Test
    void onlyCommandsThatStoreQueuesItemsSchedulesBatchesOrOverridesAdd() {
        assertThat(GoldenQueueTest.commands().values().stream()
                        .filter(command -> QueueOps.steps(command).stream()
                                .anyMatch(step -> QueueOps.growth(step).kind() == Growth.Kind.ADDS))
                        .map(command -> QueueOps.of(command).title()))
                .containsOnly(
                        "'add-schedule'",
                        "'create'",
                        "'open-batch'",
                        "'open-outbox'",
                        "'set-group'",
                        "'repair'",
                        "'pause-group'",
                        "'open-batch' with a group",
                        "'open-batch' without 'always'",
                        "'push'",
                        "'push' with a delay or a key",
                        "'push' with attributes, a time of day or a time to live",
                        "'push' that answers ids",
                        "'push' that its job remembers",
                        "'sqs-set-queue'",
                        "'sqs-send'",
                        "'push-jobs'",
                        "'sqs-send' with more than 16000 bytes of attributes",
                        "'transaction'");
    }
}
