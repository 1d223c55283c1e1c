package org.ftqueue.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.Golden;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.TransactionOps;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LaterOptionsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {"command-push-unique", "command-keep-done", "command-schedule-options", "query-items-retrying"})
    void aLeaderNamesTheLevelThatAnOptionNeeds(String golden) {
        assertThat(refusal(golden, Level.THIRD)).isInstanceOfSatisfying(Outcome.Rejected.class, refusal -> {
            assertThat(refusal.reason()).isEqualTo(Reason.NOT_YET);
            assertThat(refusal.hint()).contains("needs level 4", "ftq cluster upgrade");
        });
        assertThat(refusal(golden, Level.FOURTH)).isNull();
        assertThat(refusal("command-add-schedule", Level.THIRD)).isNull();
    }

    /** Sessions remember the text, also on replicas of 0.3.0. */
    @Test
    void aStepThatNoTransactionTakesIsRejectedInTheReleasedWords() {
        byte[] transaction = new WireWriter()
                .u8(TransactionOps.TRANSACTION.opcode())
                .u16(1)
                .bytes32(QueueOps.encode(new QueueCommand.Purge(QueueRef.of(1))))
                .toByteArray();

        assertThatThrownBy(() -> QueueOps.decodeCommand(transaction, Level.THIRD))
                .hasMessage("a transaction is made of pushes, pops, takes, acks, releases, extensions and rejections");
    }

    private static Outcome refusal(String golden, Level level) {
        byte[] bytes = Golden.bytes(golden);
        return new LevelCheck(() -> Optional.of(level))
                .refusal(
                        golden.startsWith("query")
                                ? Envelope.read(Machine.QUEUE, bytes)
                                : Envelope.command(
                                        Machine.QUEUE, new RequestId(new SessionId(new Position(1, 0)), 1), 0, bytes));
    }
}
