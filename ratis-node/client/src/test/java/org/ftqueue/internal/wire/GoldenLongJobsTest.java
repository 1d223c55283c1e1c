package org.ftqueue.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.ftqueue.api.CallDigest;
import org.ftqueue.api.Checkpoints;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand;
import org.ftqueue.api.JobCommand.Cancel;
import org.ftqueue.api.JobCommand.Checkpoint;
import org.ftqueue.api.JobCommand.Repair;
import org.ftqueue.api.JobCommand.RetryFromStart;
import org.ftqueue.api.JobCommand.SendOnce;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Progress;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Seen;
import org.ftqueue.api.SeenJob;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The golden bytes of long jobs, and the bytes that a node refuses. {@link GoldenQueueTest} checks the requests. */
class GoldenLongJobsTest {

    private static final Lease LEASE = new Lease(3, 1042, 1);

    static Map<String, QueueCommand> commands() {
        QueueRef queue = QueueRef.of(Label.of("jobs"));
        List<ItemId> ids = List.of(ItemId.parse("3-1042"), ItemId.parse("1-7.9f3a1c2e"));
        return Map.ofEntries(
                Map.entry("command-checkpoint", Checkpoint.of(LEASE, "row", "7")),
                Map.entry(
                        "command-push-jobs",
                        new SqsCommands.PushJobs(
                                Label.of("jobs"),
                                "t",
                                List.of(new QueueCommand.Push(QueueRef.of(Label.of("jobs")), List.of(Item.of(42)))),
                                0)),
                Map.entry("command-send-once", new SendOnce(1042, 2, true)),
                Map.entry(
                        "command-ack-and-keep", new QueueCommand.AcknowledgeAndKeep(LEASE, Optional.of(Item.of("ok")))),
                Map.entry("command-ack-evicted", new QueueCommand.AcknowledgeUnkept(LEASE, true)),
                Map.entry(
                        "command-push-remembered",
                        new JobCommand.RememberedPush(
                                LEASE,
                                CallDigest.of(Item.of("mail"), 2),
                                new QueueCommand.Push(QueueRef.of(1), List.of(Item.of(42))))),
                Map.entry(
                        "command-give-back-forgetting",
                        new QueueCommand.GiveBack(LEASE, QueueCommand.GiveBack.How.RELEASE, 5_000, "boom", true)),
                Map.entry(
                        "command-take-ahead",
                        new QueueCommand.TakeItems(
                                new QueueCommand.Take(List.of(QueueRef.of(1)), 10, 30_000), "h:7", 8)),
                Map.entry("command-cancel", new Cancel(queue, ids)),
                Map.entry("command-retry-from-start", new RetryFromStart(queue, ids)),
                Map.entry(
                        "command-if-unchanged",
                        new JobCommand.IfUnchanged(
                                new Seen.Jobs(List.of(new Seen.Job(new SeenJob(ids.get(0), 5, 6), ItemState.DEAD))),
                                new QueueCommand.DeleteItems(queue, ids.subList(0, 1)))),
                Map.entry(
                        "command-repair",
                        new Repair(
                                queue,
                                Repair.Action.RETRY,
                                List.of(new Repair.Target(new SeenJob(ids.get(0), 5, 6), Item.of(42))))));
    }

    @Test
    void items() {
        QueuedItem saved = item("reply-item-checkpoints");

        assertThat(saved.checkpoints()).isEqualTo(Map.of("row", "7"));
        assertThat(saved.progress()).contains(new Progress(7, OptionalLong.of(9), ""));
        assertThat(item("reply-item-cancelled").stateWord()).isEqualTo("cancelled");
    }

    private static QueuedItem item(String golden) {
        QueuedItem item = ItemCodec.decodeStatus(Golden.bytes(golden));
        assertThat(ItemReplies.page(new ItemPage(List.of(item), Optional.empty())))
                .endsWith(Golden.bytes(golden));
        return item;
    }

    private static QueueCommand decoded(String name, String value) {
        return QueueOps.decodeCommand(QueueFields.lease(new WireWriter().u8(JobOps.CHECKPOINT.opcode()), LEASE)
                .text8(name)
                .text16(value)
                .toByteArray());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "secret", "NaN", "01", "1 2", "[1,]", "{\"a\"}", "'a'", "\"\n\"", "\"\\ud800\""})
    void aValueMustBeJson(String value) {
        assertThatThrownBy(() -> decoded("a", value))
                .isInstanceOf(WireException.class)
                .hasMessageContaining("must be JSON")
                .hasMessageNotContaining("secret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"7", "[1,2]", "[-1,2,\"\"]", "[1.5,2,\"\"]", "[9223372036854775808,2,\"\"]"})
    void aProgressHasOneShape(String value) {
        assertThatThrownBy(() -> decoded(Checkpoints.PROGRESS, value))
                .isInstanceOf(WireException.class)
                .hasMessageContaining("a progress must be");
    }

    @Test
    void namesNestingAndSizesAreBounded() {
        decoded("n".repeat(255), "[".repeat(100) + "]".repeat(100));

        assertThatThrownBy(() -> decoded("a", "[".repeat(101) + "]".repeat(101)))
                .hasMessageContaining("100 levels");
        assertThatThrownBy(() -> decoded("", "1")).hasMessageContaining("1 to 255 bytes");
        assertThatThrownBy(() -> Checkpoint.of(LEASE, "ftq.mine", "1")).hasMessageContaining("reserved");
        assertThatThrownBy(() -> Checkpoint.of(LEASE, "a", "1".repeat(Checkpoints.MAX_BYTES)))
                .isInstanceOf(Checkpoints.TooLargeException.class);
    }

    @ParameterizedTest
    @ValueSource(chars = {0, '"', '\\', '€', Character.MIN_SURROGATE})
    void anyTextOfAProgressIsCutAndAccepted(char repeated) {
        Progress progress = new Progress(
                Long.MAX_VALUE, OptionalLong.empty(), String.valueOf(repeated).repeat(999));

        assertThat(Checkpoints.NONE
                        .with(
                                Checkpoints.PROGRESS,
                                Checkpoint.of(LEASE, progress).json())
                        .progress())
                .contains(progress);
    }

    @Test
    void theTextOfTheLogHasNeitherNameNorValue() {
        assertThat(QueueOps.describe(Checkpoint.of(LEASE, "secret", "\"secret\""), false))
                .isEqualTo("checkpoint 3-1042-1");
    }
}
