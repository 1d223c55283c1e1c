package org.ftqueue.it.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.awaitility.Awaitility;
import org.ftqueue.api.ChatCommand;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.internal.wire.ChatCodec;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.ftqueue.internal.wire.queue.GroupOps;
import org.ftqueue.internal.wire.queue.ItemOps;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.internal.wire.queue.OutboxOps;
import org.ftqueue.internal.wire.queue.PushOps;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.ScheduleOps;
import org.ftqueue.internal.wire.queue.SqsOps;
import org.ftqueue.internal.wire.queue.TransactionOps;
import org.ftqueue.it.fault.FaultChoice;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.ordering.raft.disk.LogReader;
import org.ftqueue.ordering.raft.disk.LogRecord;
import org.ftqueue.ordering.raft.disk.RaftDirectory;
import org.ftqueue.wire.LogEntryCodec;
import org.junit.jupiter.api.Test;

/**
 * Keeps the fault runs level with the product: their clients send each command and query of the queues and the chat, or it has an excuse
 * here. The log of a real node shows what they have sent. The runs have no access control, so they send none of its commands.
 */
class SentCommandsIT {
    private static final List<Excuse> EXCUSES = List.of(
            new Excuse(
                    "It needs a chunk that no node has, and no fault may lose data. LostChunkRecoveryIT sends it.",
                    ManagementOps.SKIP_LOST),
            new Excuse(
                    "No client sends it. A leader that is short of space puts it in the place of an acknowledgement.",
                    JobOps.ACK_UNKEPT,
                    JobOps.ACK_EVICTED),
            new Excuse(
                    "It needs a database. The bookings and imports of the package once send it through kills.",
                    TransactionOps.SEND_ONCE,
                    TransactionOps.SENT),
            new Excuse(
                    "It needs a database. The relays of the package outbox send it through kills and restores.",
                    OutboxOps.OPEN,
                    OutboxOps.CHANGE_CLAIMS,
                    OutboxOps.OUTBOXES),
            new Excuse(
                    "It only words a line of a log or of the shell. HeldGroupReportsTest sends it.",
                    GroupOps.GROUP_HOLD),
            new Excuse(
                    "It only narrows a command that is sent. The model of the queues and the console's tests send it.",
                    ItemOps.IF_UNCHANGED),
            new Excuse(
                    "It is a take that can end early. The model of the queues and Python's workers send it.",
                    DeliveryOps.TAKE_AHEAD),
            new Excuse("It sets a part of what set-limits sets, which is sent.", ManagementOps.CHANGE_LIMITS),
            new Excuse("The checks of work rely on a key that lasts for the whole history.", PushOps.FORGET_KEY),
            new Excuse(
                    "It only lists state that the clients read singly, and that the digests compare.",
                    ManagementOps.LIST,
                    ManagementOps.LIST_DETAILS,
                    ManagementOps.DESCRIBE_ALL,
                    JobOps.LIST_BATCHES,
                    SqsOps.LIST),
            new Excuse(
                    "The check of SQS follows each message within one queue, until its receiver deletes it.",
                    SqsOps.CLEAR,
                    SqsOps.START_MOVE,
                    SqsOps.CANCEL_MOVE,
                    SqsOps.SET_QUEUE_WITH_ARN),
            new Excuse("It is another encoding of a command that is sent.", SqsOps.SEND_LARGE, ManagementOps.DETAILS),
            new Excuse(
                    "It only reads settings or names that no client changes during a run.",
                    ManagementOps.LIMITS,
                    ChatCommand.Query.ListAccounts.class),
            new Excuse(
                    "A user of the chat ends by crashing, and keeps its inbox for the last check.",
                    ChatCommand.LogOut.class,
                    ChatCommand.DeleteAccount.class));

    /** The clients send these only when they drain their queues. */
    private static final Set<Object> AT_THE_END =
            Set.of(ManagementOps.PURGE, ScheduleOps.REMOVE_SCHEDULE, SqsOps.DESCRIBE, ChatCommand.Query.Inbox.class);

    /** @param commands each an {@link Op} of the queues, or the class of a command or query of the chat */
    private record Excuse(String reason, List<Object> commands) {
        Excuse(String reason, Object... commands) {
            this(reason, List.of(commands));
        }
    }

    @Test
    void eachCommandIsSentOrExcused() throws Exception {
        Plan plan = new Plan(
                1,
                1,
                0,
                List.of(FaultChoice.parse("kill-all")),
                2,
                6,
                4,
                true,
                false,
                false,
                0,
                true,
                Transport.FRAMES);
        // A snapshot would shorten the log.
        ClusterSpec spec = new ClusterSpec(1, RaftConfig.DEFAULT, Set.of(ClusterSpec.Own.SQS_PORT), 0, 0)
                .withSnapshotEvery(1_000_000);
        try (TestCluster cluster = TestCluster.start(Distribution.ofSystemProperty(), spec);
                Clients clients = new Clients(plan, cluster, line -> {})) {
            Path data = cluster.dataOf(cluster.awaitLeader());
            clients.start();
            Awaitility.await()
                    .atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofSeconds(1))
                    // The node may be in the middle of an entry.
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .untilAsserted(() -> assertSentOrExcused(sentTo(data), AT_THE_END));
            clients.finish();
            clients.drain(List.of());
            cluster.killAll();

            Set<Object> sent = sentTo(data);
            assertSentOrExcused(sent, Set.of());
            assertThat(EXCUSES)
                    .allSatisfy(excuse -> assertThat(excuse.commands())
                            .as("a command that is sent needs no excuse: %s", excuse.reason())
                            .noneMatch(sent::contains));
        }
    }

    private static void assertSentOrExcused(Set<Object> sent, Set<Object> later) {
        Set<Object> missing = new LinkedHashSet<>(QueueOps.all());
        missing.addAll(List.of(ChatCommand.class.getPermittedSubclasses()));
        missing.addAll(List.of(ChatCommand.Query.class.getPermittedSubclasses()));
        missing.removeAll(sent);
        missing.removeAll(later);
        EXCUSES.forEach(excuse -> missing.removeAll(excuse.commands()));
        assertThat(missing)
                .as("no client of the fault runs sends these; add each to a client, or to EXCUSES with a reason")
                .isEmpty();
    }

    private static Set<Object> sentTo(Path data) throws IOException {
        Set<Object> sent = new HashSet<>();
        try (LogReader log = RaftDirectory.in(data.resolve("raft")).get(0).log()) {
            for (Optional<LogRecord> entry = log.next(); entry.isPresent(); entry = log.next()) {
                if (entry.get().body() instanceof LogRecord.Requests requests) {
                    LogEntryCodec.decode(requests.entry()).envelopes().forEach(request -> add(request, sent));
                }
            }
        }
        return sent;
    }

    private static void add(Envelope request, Set<Object> sent) {
        boolean command = request.kind() == Envelope.Kind.COMMAND;
        // An empty command only acknowledges answers.
        if ((!command && request.kind() != Envelope.Kind.READ) || request.command().length == 0) {
            return;
        }
        byte[] bytes = request.command();
        if (request.machine() == Machine.CHAT) {
            sent.add(
                    command
                            ? ChatCodec.decodeCommand(bytes).getClass()
                            : ChatCodec.decodeQuery(bytes).getClass());
        } else if (request.machine() == Machine.QUEUE) {
            sent.add(QueueOps.find(bytes));
            if (command) {
                QueueOps.steps(QueueOps.decodeCommand(bytes)).forEach(step -> sent.add(QueueOps.of(step)));
            }
        }
    }
}
