package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.Label;
import org.ftqueue.api.Machine;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.api.SqsCommands.Message;
import org.ftqueue.api.SqsCommands.PushJobs;
import org.ftqueue.api.SqsCommands.SqsCancelMove;
import org.ftqueue.api.SqsCommands.SqsClear;
import org.ftqueue.api.SqsCommands.SqsDescribe;
import org.ftqueue.api.SqsCommands.SqsList;
import org.ftqueue.api.SqsCommands.SqsReceive;
import org.ftqueue.api.SqsCommands.SqsSend;
import org.ftqueue.api.SqsCommands.SqsSetQueue;
import org.ftqueue.api.SqsCommands.SqsStartMove;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.queue.SqsReplies.MoveState;
import org.ftqueue.internal.queue.SqsReplies.MoveTask;
import org.ftqueue.internal.queue.SqsReplies.Receipt;
import org.ftqueue.internal.queue.SqsReplies.Status;
import org.ftqueue.internal.queue.SqsReplies.Stored;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.SqsOps;
import org.ftqueue.wire.MessageIds;
import org.junit.jupiter.api.Test;

/** Requests of the SQS listener and of the JSON API that the random loads do not send. */
class RareSqsRequestsTest {
    private static final Label JOBS = Label.of("jobs");
    private static final Label DEAD = Label.of("jobs.dead");
    private static final Label MISSING = Label.of("missing");

    private final ItemRig cluster = ItemRig.at(Level.NEWEST);

    private static Message plain(String body) {
        return new Message(Item.of(body), Attributes.NONE, body.length(), -1, Optional.empty(), "", false);
    }

    private static Message fifo(String group, String id) {
        return new Message(Item.of(id), Attributes.NONE, id.length(), -1, Optional.of(Label.of(group)), id, false);
    }

    private static SqsSetQueue tagging(Map<String, String> tags, List<String> untagged) {
        return new SqsSetQueue(JOBS, "token", false, Map.of(), Optional.empty(), tags, untagged);
    }

    private static SqsSetQueue creating(Label queue, Map<String, String> attributes) {
        return new SqsSetQueue(queue, "", true, attributes, Optional.empty(), Map.of(), List.of());
    }

    @Test
    void aTagTooManyIsRefusedAndItsTokenStaysUnused() {
        Map<String, String> all =
                IntStream.range(0, SqsCommands.MAX_TAGS).boxed().collect(Collectors.toMap(i -> "t" + i, i -> "v"));
        cluster.apply(new SqsSetQueue(JOBS, "", false, Map.of(), Optional.empty(), all, List.of()));

        cluster.assertRefuses(tagging(Map.of("new", "v"), List.of()), Reason.MALFORMED, "at most 50 tags");
        cluster.apply(tagging(Map.of("new", "v"), List.of("t0")));

        assertThat(cluster.query(SqsOps.DESCRIBE, new SqsDescribe(JOBS))
                        .definition()
                        .tags())
                .hasSize(SqsCommands.MAX_TAGS)
                .containsKey("new");
    }

    @Test
    void queuesAreListedByPrefixPageTargetAndIgnoredAttributes() {
        cluster.apply(creating(DEAD, Map.of()));
        cluster.apply(creating(Label.of("other"), Map.of("KmsMasterKeyId", "alias/a")));

        assertThat(list("jobs", Optional.empty(), Optional.empty(), false)).containsExactly("jobs", "jobs.dead");
        assertThat(list("", Optional.of(JOBS), Optional.empty(), false)).containsExactly("jobs.dead", "other");
        assertThat(list("", Optional.empty(), Optional.of(DEAD), false)).containsExactly("jobs");
        assertThat(list("", Optional.empty(), Optional.empty(), true)).containsExactly("other");
        for (QueueCommand.Query query :
                List.of(new SqsDescribe(MISSING), new SqsList("", Optional.empty(), 9, Optional.of(MISSING), false))) {
            cluster.assertRefuses(
                    Envelope.read(Machine.QUEUE, QueueOps.encode(query)), Reason.NO_SUCH_QUEUE, "missing");
        }
    }

    private Stream<String> list(String prefix, Optional<Label> after, Optional<Label> sourcesOf, boolean ignored) {
        return cluster.query(SqsOps.LIST, new SqsList(prefix, after, 9, sourcesOf, ignored)).stream()
                .map(Label::toString);
    }

    @Test
    void aChosenKeyTakesOneContentUntilItsQueueIsDestroyed() {
        SqsSend first = new SqsSend(JOBS, "key:k/one", List.of(plain("one")));
        SqsSend other = new SqsSend(JOBS, "key:k/two", List.of(plain("two")));
        Stored stored = cluster.call(SqsOps.SEND, first);

        assertThat(cluster.call(SqsOps.SEND, first)).isEqualTo(stored);
        cluster.assertRefuses(other, Reason.REQUEST_ID_REUSED, "with other content");
        assertThat(cluster.states()).containsExactly("one ready");

        cluster.apply(new SqsClear(JOBS, "", true));
        assertThat(isRetry(first)).isFalse();
        cluster.apply(creating(JOBS, Map.of()));
        cluster.apply(other);
        assertThat(cluster.states()).containsExactly("two ready");
    }

    @Test
    void aFullTableOfDeduplicationIdsRefusesNewOnesUntilTheyExpire() {
        int capacity = 8_192;
        for (int i = 0; i < capacity; i += 8) {
            send(IntStream.range(i, i + 8).mapToObj(id -> fifo("g", "id" + id)).toArray(Message[]::new));
        }

        assertThat(send(fifo("g", "id0"), fifo("g", "new"), fifo("g", "id1"), fifo("h", "id2")))
                .as("a duplicate succeeds, unless it would pass a refused message of its group")
                .containsExactly(Status.DONE, Status.TOO_MANY_IDS, Status.TOO_MANY_IDS, Status.DONE);
        assertThat(cluster.query(ManagementOps.SIZE, new QueueCommand.Query.Size(ItemRig.JOBS)))
                .isEqualTo(capacity);
        cluster.after(Duration.ofMinutes(6));
        assertThat(send(fifo("g", "new"))).containsExactly(Status.DONE);
    }

    private List<Status> send(Message... messages) {
        return cluster
                .call(SqsOps.SEND, new SqsSend(JOBS, "", List.of(messages), SqsCommands.MAX_HALVINGS))
                .receipts()
                .stream()
                .map(Receipt::status)
                .toList();
    }

    /** A leader without free space admits such a request, since it adds nothing. */
    @Test
    void aRequestIsARetryOnlyAfterItHasRun() {
        QueueCommand.Push job = new QueueCommand.Push(ItemRig.JOBS, List.of(Item.of("job")));
        for (QueueCommand command : List.of(
                new SqsSend(JOBS, "send", List.of(plain("a"), plain("b"))),
                new PushJobs(JOBS, "push", List.of(job), 0),
                new SqsReceive(JOBS, "receive", 2, 30, "w"),
                creating(DEAD, Map.of()))) {
            assertThat(isRetry(command)).as("%s", command).isFalse();
            cluster.apply(command);
            assertThat(isRetry(command)).as("%s", command).isTrue();
        }
        assertThat(List.of(
                        job,
                        new SqsSend(JOBS, "", List.of(plain("a"))),
                        new SqsReceive(JOBS, "receive", 1, 30, "w"),
                        new SqsReceive(MISSING, "receive", 2, 30, "w"),
                        new PushJobs(
                                MISSING,
                                "push",
                                List.of(new QueueCommand.Push(ItemRig.queue("missing"), job.items())),
                                0),
                        tagging(Map.of(), List.of())))
                .noneMatch(this::isRetry);
    }

    private boolean isRetry(QueueCommand command) {
        return cluster.rig.host.isRetryByToken(Rig.request(ReplicaRig.SESSION, 1, 0, command));
    }

    @Test
    void aReceiveLeasesOnlyTheMessagesThatFitItsReply() {
        Message large = plain("x".repeat(Item.MAX_BYTES * 3 / 4));
        send(large);
        send(large);

        assertThat(cluster.call(SqsOps.RECEIVE, new SqsReceive(JOBS, "t", 2, 30, "w"))
                        .deliveries())
                .hasSize(1);
        assertThat(cluster.query(SqsOps.DESCRIBE, new SqsDescribe(JOBS)).ready())
                .isOne();
    }

    @Test
    void aMessageIsFoundByItsId() {
        Stored stored = cluster.call(SqsOps.SEND, new SqsSend(JOBS, "", List.of(plain("wanted"), plain("other"))));
        String id = MessageIds.of(stored.salt(), stored.receipts().get(0).id().orElseThrow());
        send(plain("about " + id));

        assertThat(bodiesWith(id)).containsExactly("wanted", "about " + id);
        assertThat(bodiesWith(MessageIds.EXACTLY + id)).containsExactly("wanted");
    }

    private Stream<String> bodiesWith(String text) {
        return cluster.list(ItemRig.JOBS, ItemFilter.ALL.matching(text)).stream()
                .map(item -> Item.text(item.body()));
    }

    @Test
    void aMoveTaskFailsAtAMessageWithoutASourceAndKeepsIt() {
        cluster.apply(creating(DEAD, Map.of()));
        cluster.apply(new SqsSend(DEAD, "", List.of(plain("never failed"))));
        long task = cluster.call(SqsOps.START_MOVE, new SqsStartMove(DEAD, "", Optional.empty(), 0));
        assertThat(cluster.call(SqsOps.CANCEL_MOVE, new SqsCancelMove(DEAD, task + 1)))
                .as("another task")
                .isEqualTo(-1);

        cluster.after(Duration.ofSeconds(2)).deliver();

        assertThat(cluster.query(SqsOps.DESCRIBE, new SqsDescribe(DEAD)).tasks())
                .singleElement()
                .extracting(MoveTask::state, MoveTask::failure)
                .containsExactly(MoveState.FAILED, "CouldNotDetermineMessageSource");
        assertThat(cluster.list(ItemRig.DEAD, ItemFilter.ALL)).hasSize(1);
    }
}
