package org.ftqueue.report;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectionDetail;
import org.ftqueue.api.RejectionDetail.GroupFull;
import org.ftqueue.api.RejectionDetail.LockedOut;
import org.ftqueue.api.RejectionDetail.MissingRight;
import org.ftqueue.api.RejectionDetail.Obstacle;
import org.ftqueue.api.RejectionDetail.QueueFull;
import org.ftqueue.api.RejectionDetail.RefusedStep;
import org.ftqueue.api.RejectionDetail.UnknownOperation;
import org.ftqueue.internal.cluster.CopyProgress;

/**
 * Writes the hints that stand for a {@link RejectionDetail}, and derives the details from them. Replicas store and compare only the hint,
 * so its words never change, and a detail needs no stored form. This is the only parser of hints: clients get the details. Thread-safe.
 */
public final class RejectionHints {
    /** In a hint of {@link Reason#NO_SPACE}, before the name of a group. */
    public static final String LARGEST_GROUP = "; its largest group is ";

    /** Begins the hint of {@link RejectionDetail.DueTooLate}, before the cluster's time. */
    public static final String DUE_TOO_LATE = "an item is due in at most 366 days, and the cluster's time is ";

    private static final String PAUSED = "' is paused; 'ftq queue resume' lets it deliver again";
    private static final String RATE = "' has reached its rate,";
    private static final String MAX_LEASED = "' has reached its limit on leased items,";
    private static final String SEARCHING =
            "' is still searching for an item that no earlier item of its group holds back";
    private static final String GROUPS = "' waits for an earlier item of its group, which is leased or delayed";
    private static final String HELD_GROUP =
            "' waits for an earlier item of its group, which is leased, delayed or a dead letter; 'ftq queue show' names the dead letter";
    private static final String PAUSED_GROUP = "' is in a paused group; 'ftq group resume' ends a pause";
    private static final String STALLED =
            ", which holds its next items; if no copy is left anywhere, 'ftq queue skip-lost' deletes them";
    private static final String CANCELLED = " is over: the item was cancelled";
    private static final String MOVED = " was moved to another queue; ask for its status there";
    private static final String OTHER_BATCH = "' exists with another follow-up,";
    private static final String LOCKED_OUT = "' would be locked out; make it admin first: ftq access grant ";

    private static final Pattern FULL = Pattern.compile(
            "(?s)queue '(.*)' holds (\\d{1,18}) (item|byte)s? of at most (\\d{1,18}); (\\d{1,18}) more do not fit$");
    private static final Pattern GROUP_FULL = Pattern.compile(
            "(?s)(?:the unnamed group|group '(.*)') of queue '(.*)' has (\\d{1,18}) items?, and (\\d{1,18}) more would exceed"
                    + " its limit of (\\d{1,18}); push again when workers have finished some, or raise --group-max-items$");
    private static final Pattern COPIED =
            Pattern.compile("^the new node has (\\d{1,18}) of (\\d{1,18}) bytes of the backlog; ask again$");
    private static final Pattern GRANT = Pattern.compile("(?s)^'(.+)" + LOCKED_OUT + "'\\1' admin$");
    private static final Pattern MOVED_ITEM = Pattern.compile("^item \\S+" + MOVED + "$");
    private static final Pattern STEP = Pattern.compile("^operation ([1-9]\\d{0,4}) of (\\d{1,5}): ");
    private static final Pattern NEEDS_RIGHT = Pattern.compile(
            "(?s)^'(.{1,255}?)'(?: with key \\S{1,64})? needs (?:a right|the right '(\\w{1,32})') on queue (?:'(.{1,255})'|id (\\d{1,9}))(?:, since [a-z ]{1,80})?$");
    private static final Pattern NO_QUEUE =
            Pattern.compile("(?s)there is no queue with (?:label '(.{1,255})'|id (-?\\d{1,9}+)(?!\\d))");
    private static final Pattern HIDDEN_QUEUE =
            Pattern.compile("' on the (?:follow-up's )?queue of (schedule|batch) '");
    private static final Pattern OPCODE = Pattern.compile("^opcode (\\d{1,3}) is no ");

    private RejectionHints() {}

    /**
     * Returns the hint of a queue that delivers nothing.
     *
     * @param value the rate, the limit on leased items, or the missing chunk; empty for the other obstacles
     */
    public static String of(Obstacle obstacle, Label label, String value) {
        String queue = "queue '" + label;
        return switch (obstacle) {
            case PAUSED -> queue + PAUSED;
            case RATE -> queue + RATE + " " + value;
            case MAX_LEASED -> queue + MAX_LEASED + " " + value;
            case SEARCHING -> queue + SEARCHING;
            case GROUPS -> "each ready item of " + queue + GROUPS;
            case HELD_GROUP -> "each ready item of " + queue + HELD_GROUP;
            case PAUSED_GROUP -> "each ready item of " + queue + PAUSED_GROUP;
            case STALLED -> queue + "' is stalled: no node that answers has a valid copy of chunk " + value + STALLED;
        };
    }

    /** Returns the hint of items that do not fit. */
    public static String of(QueueFull full) {
        String unit = full.inBytes() ? " bytes" : full.held() == 1 ? " item" : " items";
        return "queue '" + full.label() + "' holds " + full.held() + unit + " of at most " + full.limit() + "; "
                + full.added() + " more do not fit";
    }

    /** Returns the hint of a node that is still being added. */
    public static String of(CopyProgress copy) {
        return "the new node has " + copy.doneBytes() + " of " + copy.totalBytes() + " bytes of the backlog; ask again";
    }

    /** Returns the hint of a lock-out. It does not quote the name for a shell, since the characters to escape differ between JDKs. */
    public static String of(LockedOut caller) {
        return of(caller, "'" + caller.name() + "' admin");
    }

    /** Returns the same with other operands in its command, for display. */
    public static String of(LockedOut caller, String operands) {
        return "'" + caller.name() + LOCKED_OUT + operands;
    }

    /** Returns the hint of {@link RejectionDetail.Moved}. */
    public static String moved(ItemId id) {
        return "item " + id + MOVED;
    }

    /** Returns the hint of {@link RejectionDetail.Cancelled}. */
    public static String cancelled(Lease lease) {
        return "lease " + lease + CANCELLED;
    }

    /** Returns {@code schedule} or {@code batch} if the rejection is about one that exists and may be another client's; otherwise empty. */
    public static Optional<String> contestedName(Outcome.Rejected refusal) {
        return switch (refusal.reason()) {
            case SCHEDULE_EXISTS -> Optional.of("schedule");
            case BATCH_CONFLICT -> refusal.hint().contains(OTHER_BATCH) ? Optional.of("batch") : Optional.empty();
            case ACCESS_DENIED ->
                HIDDEN_QUEUE.matcher(refusal.hint()).results().findFirst().map(found -> found.group(1));
            default -> Optional.empty();
        };
    }

    /** Returns the outcome for a client that wants details: a rejection gets those of its hint, and any other outcome is unchanged. */
    public static Outcome withDetails(Outcome outcome) {
        return outcome instanceof Outcome.Rejected refusal ? withDetails(refusal) : outcome;
    }

    /** Returns the rejection with the details of its hint. */
    public static Outcome.Rejected withDetails(Outcome.Rejected refusal) {
        Optional<RefusedStep> step = Optional.of(STEP.matcher(refusal.hint()))
                .filter(Matcher::lookingAt)
                .map(found -> new RefusedStep((int) number(found, 1), (int) number(found, 2)));
        String own = refusal.hint()
                .substring(step.map(found -> found.prefix().length()).orElse(0));
        List<RejectionDetail> details = new ArrayList<>(2);
        cause(refusal.reason(), own).ifPresent(details::add);
        step.ifPresent(details::add);
        if (refusal.reason() == Reason.NO_SUCH_QUEUE) {
            Optional.of(NO_QUEUE.matcher(own))
                    .filter(Matcher::find)
                    .flatMap(found -> queue(found, 1))
                    .ifPresent(queue -> details.add(new RejectionDetail.MissingQueue(queue)));
        }
        return details.isEmpty()
                ? refusal
                : new Outcome.Rejected(refusal.position(), refusal.reason(), refusal.hint(), details);
    }

    /** Returns the detail whose kind is below that of a refused step; empty if there is none. */
    private static Optional<RejectionDetail> cause(Reason reason, String hint) {
        return switch (reason) {
            case ACCESS_DENIED ->
                Optional.of(NEEDS_RIGHT.matcher(hint))
                        .filter(Matcher::matches)
                        .flatMap(found -> queue(found, 3)
                                .map(queue -> new MissingRight(
                                        found.group(1), Objects.requireNonNullElse(found.group(2), "read"), queue)));
            case NO_SPACE ->
                hint.contains(LARGEST_GROUP) ? Optional.of(new RejectionDetail.LargeGroup()) : Optional.empty();
            case QUEUE_EMPTY -> obstacle(hint);
            case LIMIT_EXCEEDED ->
                find(
                                FULL,
                                hint,
                                full -> new QueueFull(
                                        full.group(1),
                                        full.group(3).equals("byte"),
                                        number(full, 2),
                                        number(full, 4),
                                        number(full, 5)))
                        .or(() -> find(
                                GROUP_FULL,
                                hint,
                                full -> new GroupFull(
                                        full.group(2),
                                        Objects.toString(full.group(1), ""),
                                        number(full, 3),
                                        number(full, 5),
                                        number(full, 4))))
                        .or(() -> hint.startsWith(DUE_TOO_LATE)
                                ? Optional.of(new RejectionDetail.DueTooLate())
                                : Optional.empty());
            case BUSY -> find(COPIED, hint, copy -> new CopyProgress(number(copy, 1), number(copy, 2)));
            case ITEM_GONE, NO_SUCH_QUEUE -> find(MOVED_ITEM, hint, moved -> new RejectionDetail.Moved());
            case LEASE_LOST ->
                hint.endsWith(CANCELLED) ? Optional.of(new RejectionDetail.Cancelled()) : Optional.empty();
            case NO_ADMIN -> find(GRANT, hint, grant -> new LockedOut(grant.group(1)));
            case MALFORMED -> find(OPCODE, hint, unknown -> new UnknownOperation((int) number(unknown, 1)));
            default -> Optional.empty();
        };
    }

    /** Goes by the end, which no label can imitate: at least two words follow the label in every hint of an empty queue. */
    private static Optional<RejectionDetail> obstacle(String hint) {
        String withoutValue = hint.substring(0, Math.max(0, hint.lastIndexOf(' ')));
        for (Obstacle obstacle : Obstacle.values()) {
            boolean found = switch (obstacle) {
                case PAUSED -> hint.endsWith(PAUSED);
                case RATE -> withoutValue.endsWith(RATE);
                case MAX_LEASED -> withoutValue.endsWith(MAX_LEASED);
                case SEARCHING -> hint.endsWith(SEARCHING);
                case GROUPS -> hint.endsWith(GROUPS);
                case HELD_GROUP -> hint.endsWith(HELD_GROUP);
                case PAUSED_GROUP -> hint.endsWith(PAUSED_GROUP);
                case STALLED -> hint.endsWith(STALLED);
            };
            if (found) {
                return Optional.of(obstacle);
            }
        }
        return Optional.empty();
    }

    private static Optional<RejectionDetail> find(
            Pattern pattern, String hint, Function<Matcher, RejectionDetail> detail) {
        return Optional.of(pattern.matcher(hint)).filter(Matcher::find).map(detail);
    }

    /** Reads a label from this group, or else an id from the next. Returns empty if other words make the label too long. */
    private static Optional<QueueRef> queue(Matcher found, int group) {
        String label = found.group(group);
        if (label == null) {
            return Optional.of(QueueRef.of((int) number(found, group + 1)));
        }
        return label.getBytes(StandardCharsets.UTF_8).length > Label.MAX_BYTES
                ? Optional.empty()
                : Optional.of(QueueRef.of(Label.of(label)));
    }

    private static long number(Matcher found, int group) {
        return Long.parseLong(found.group(group));
    }
}
