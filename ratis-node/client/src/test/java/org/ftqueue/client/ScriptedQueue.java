package org.ftqueue.client;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand.Checkpoint;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectionDetail;
import org.ftqueue.api.RejectionDetail.Obstacle;
import org.ftqueue.api.RejectionDetail.QueueFull;
import org.ftqueue.internal.queue.ExpiredLeases;
import org.ftqueue.internal.queue.GivenBack;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.queue.CheckpointField;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;

/** A node that answers a worker as an exchange of {@code worker-scenarios.txt} says, and writes down what took place. Thread-safe. */
public final class ScriptedQueue implements AutoCloseable {
    private static final Position AT = new Position(9, 0);
    private static final Lease LEASE = new Lease(1, 1, 1);
    private static final Outcome ONE = new Outcome.Applied(AT, QueueReplies.number(1));
    private static final Outcome NOT_HELD = new Outcome.Applied(AT, new byte[] {0});

    private final List<String> script;
    private final List<String> seen = new ArrayList<>();
    private final Map<Long, Outcome> answered = new HashMap<>();
    private final FakeNode node;
    private final Runnable slowly;

    /** Starts the node. */
    public ScriptedQueue(String exchange) throws IOException {
        this(exchange, () -> {});
    }

    /** Also runs {@code slowly} before the answer 'slow', on the node's thread. */
    public ScriptedQueue(String exchange, Runnable slowly) throws IOException {
        this.slowly = slowly;

        script = List.of(exchange.split(", "));
        node = new FakeNode(Optional.empty(), (count, request) -> Optional.of(once(request)));

        node.override(this::answerOther);
    }

    public NodeAddress address() {
        return node.address();
    }

    /** Returns what took place, which equals the script if the worker followed it. */
    public synchronized String exchange() {
        return String.join(", ", seen);
    }

    private synchronized Optional<NodeFrame> answerOther(ClientFrame frame) {
        if (frame instanceof ClientFrame.Await await) {
            return Optional.of(new NodeFrame.Ready(await.correlation(), 1));
        } else if (frame instanceof ClientFrame.Submit submit
                && submit.envelope().kind() == Envelope.Kind.READ) {
            boolean asksForHold =
                    QueueOps.decodeQuery(submit.envelope().command()) instanceof QueueCommand.Query.HoldOfGroup;
            return Optional.of(new NodeFrame.Answer(submit.correlation(), asksForHold ? NOT_HELD : ONE));
        }
        return Optional.empty();
    }

    private synchronized Outcome once(Envelope request) {
        Outcome outcome =
                answered.computeIfAbsent(request.number(), number -> answer(QueueOps.decodeCommand(request.command())));
        if (outcome instanceof Outcome.Rejected refusal && refusal.position().isEmpty()) {
            answered.remove(request.number());
        }
        return outcome;
    }

    private Outcome answer(QueueCommand command) {
        if (command instanceof QueueCommand.Extend) {
            return ONE;
        }
        if (command instanceof QueueCommand.Transaction all
                && all.operations().get(all.operations().size() - 1) instanceof QueueCommand.TakeItems) {
            // A worker may acknowledge and take in one request, or in two.
            return new Outcome.Applied(
                    AT,
                    QueueReplies.replies(all.operations().stream()
                            .map(each -> ((Outcome.Applied) answer(each)).reply())
                            .toList()));
        }
        String[] step =
                (seen.size() < script.size() ? script.get(seen.size()) : "nothing > MALFORMED").split(" > ", -1);
        seen.add(describe(command, step[0]) + (step.length > 1 ? " > " + step[1] : ""));
        if (step.length == 1) {
            return new Outcome.Applied(AT, success(command));
        }
        String[] words = step[1].split("[ +]", -1);
        return switch (words[0]) {
            case "item" ->
                new Outcome.Applied(
                        AT,
                        item(
                                1,
                                "a",
                                Integer.parseInt(words[1]),
                                Integer.parseInt(words[2]),
                                words.length > 3 ? words[3] : ""));
            case "good" -> new Outcome.Applied(AT, item(2, "good", 1, 0, ""));
            case "slow" -> {
                slowly.run();
                yield new Outcome.Applied(AT, success(command));
            }
            case "cancelled" -> rejected(Reason.LEASE_LOST, "the item was cancelled", new RejectionDetail.Cancelled());
            case "full" -> full("they do not fit", new QueueFull("results", false, 3, 3, 1));
            case "group" -> full("raise --group-max-items", new RejectionDetail.GroupFull("results", "ann", 9, 9, 1));
            case "largest" ->
                new Outcome.Rejected(
                        Optional.empty(),
                        Reason.NO_SPACE,
                        "its largest group is 'ann'",
                        List.of(new RejectionDetail.LargeGroup()));
            case "oversized" -> full("they do not fit", new QueueFull("results", false, 2, 2, 1));
            case "PAUSED", "RATE", "MAX_LEASED", "SEARCHING", "GROUPS", "STALLED" ->
                rejected(Reason.QUEUE_EMPTY, "queue 'jobs' is " + words[0], Obstacle.valueOf(words[0]));
            case "NO_SPACE" -> Outcome.rejected(Reason.NO_SPACE, "as scripted");
            default -> Outcome.rejected(AT, Reason.valueOf(words[0]), "as scripted");
        };
    }

    /** Refuses the first of the three results, so a worker must add them up. */
    private static Outcome full(String hint, RejectionDetail limit) {
        RejectionDetail.RefusedStep step = new RejectionDetail.RefusedStep(2, 4);
        return new Outcome.Rejected(Optional.of(AT), Reason.LIMIT_EXCEEDED, step.prefix() + hint, List.of(limit, step));
    }

    private static Outcome rejected(Reason reason, String hint, RejectionDetail detail) {
        return new Outcome.Rejected(Optional.of(AT), reason, hint, List.of(detail));
    }

    private static String describe(QueueCommand command, String expected) {
        if (command instanceof GiveBack back) {
            return (back.reason().isEmpty() ? "bare " : "")
                    + switch (back.how()) {
                        case RELEASE -> "release " + delay(back.delayMillis(), expected);
                        case UNCOUNTED -> "uncounted " + delay(back.delayMillis(), expected);
                        case REJECT -> "reject";
                    };
        } else if (command instanceof QueueCommand.Acknowledge) {
            return "ack";
        } else if (command instanceof Checkpoint one) {
            return one.isProgress()
                    ? "progress " + one.json().split("[\\[,]", -1)[1]
                    : "save " + one.name() + "=" + one.json();
        } else if (command instanceof QueueCommand.Transaction all) {
            String first = describe(all.operations().get(0), "");
            if (all.operations().size() == 2
                    && describe(all.operations().get(1), "0").equals("bare uncounted 0")) {
                return first.replace("save ftq.stops=", "handover ");
            }
            int pushed = all.operations().stream()
                    .mapToInt(step -> step instanceof QueueCommand.Push push
                            ? push.items().size()
                            : 0)
                    .sum();
            String groups = all.operations().stream()
                    .flatMap(step ->
                            step instanceof QueueCommand.Push push ? push.options().group().stream() : Stream.empty())
                    .distinct()
                    .map(group -> " of " + group)
                    .collect(Collectors.joining());
            String results = pushed == 3 ? "results" : pushed + " results";
            return (first.equals("ack") ? results : first + " +" + pushed) + groups;
        }
        return command instanceof QueueCommand.TakeItems ? "take" : command.toString();
    }

    /** Returns the expected range if the delay is in it. */
    private static String delay(long millis, String expected) {
        String range = expected.replaceAll("[^0-9.]", "");
        String[] seconds = range.split("\\.\\.", -1);
        boolean within = !range.isEmpty()
                && millis >= 1_000 * Long.parseLong(seconds[0])
                && millis <= 1_000 * Long.parseLong(seconds[seconds.length - 1]);
        return within ? range : millis + " ms";
    }

    private static byte[] success(QueueCommand command) {
        if (command instanceof GiveBack back) {
            return ItemCodec.givenBack(new GivenBack(
                    back.how() == GiveBack.How.REJECT ? Optional.of(Label.of("jobs.dead")) : Optional.empty(),
                    back.delayMillis()));
        }
        if (command instanceof QueueCommand.Transaction all) {
            return QueueReplies.replies(all.operations().stream()
                    .map(each -> each instanceof GiveBack ? success(each) : QueueReplies.number(1))
                    .toList());
        }
        return command instanceof Checkpoint ? QueueReplies.number(1) : new byte[0];
    }

    /** Each request comes a second after the one before; an earlier failure was before all of them. */
    private byte[] item(int number, String body, int counted, int uncounted, String detail) {
        boolean expired = detail.equals("expired") || detail.equals("last");
        String checkpoint = expired ? "" : detail;
        Label queue = Label.of("jobs");
        byte[] failure = counted + uncounted == 1
                ? new byte[0]
                : ItemCodec.failure(
                        1_500,
                        queue,
                        counted - 1,
                        Item.of(expired ? QueuedItem.Failure.LEASE_EXPIRED : "earlier"),
                        ItemCodec.holder(1_000, "", "other"));
        WireWriter reply = new WireWriter().u16(1);
        reply.u32(1).u64(number).u32(counted + uncounted); // lease
        byte[] holder = ItemCodec.holder(1_000L * (1 + seen.size()), "", "this");
        String[] pair = checkpoint.replace("stops", "ftq.stops").split("=", -1);
        CheckpointField saved = checkpoint.isEmpty()
                ? CheckpointField.NONE
                : CheckpointField.NONE.with(new Checkpoint(LEASE, pair[0], pair[1]));
        return new ItemCodec.Head(
                        new ItemId(1, number, 0),
                        queue,
                        ItemState.LEASED,
                        counted,
                        0,
                        0,
                        0,
                        holder,
                        failure,
                        Optional.of(Label.of("ann")),
                        0,
                        body.length())
                .writeWith(
                        reply,
                        body.length(),
                        null,
                        ExpiredLeases.of(expired ? counted - 1 : 0, detail.equals("last")),
                        saved)
                .raw(Item.of(body))
                .toByteArray();
    }

    @Override
    public void close() {
        node.close();
    }
}
