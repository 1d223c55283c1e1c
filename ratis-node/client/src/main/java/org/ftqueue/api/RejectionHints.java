package org.ftqueue.api;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.api.RejectionDetail.GroupFull;
import org.ftqueue.api.RejectionDetail.LockedOut;
import org.ftqueue.api.RejectionDetail.Obstacle;
import org.ftqueue.api.RejectionDetail.QueueFull;
import org.ftqueue.api.RejectionDetail.UnknownOperation;

/**
 * Writes and reads the hints that stand for a {@link RejectionDetail}; only the workers' {@code MissingRight} parses another. Their words never change:
 * replicas store and compare them, and released clients read them. So a detail needs no stored form of its own, and is also known
 * for the answers of released nodes. Thread-safe.
 */
public final class RejectionHints {
    /** In a hint of {@link Reason#NO_SPACE}, before the name of a group. */
    public static final String LARGEST_GROUP = "; its largest group is ";

    private static final String PAUSED = "' is paused; 'ftq queue resume' lets it deliver again";
    private static final String RATE = "' has reached its rate,";
    private static final String MAX_LEASED = "' has reached its limit on leased items,";
    private static final String SEARCHING =
            "' is still searching for an item that no earlier item of its group holds back";
    private static final String GROUPS = "' waits for an earlier item of its group, which is leased or delayed";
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
    private static final Pattern STEP = Pattern.compile("^operation ([1-9]\\d{0,3}) of \\d+: ");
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

    /** Returns whether space is short because of a large group of a fair queue. Its small groups can still push then. */
    public static boolean blamesAGroup(Outcome.Rejected refusal) {
        return refusal.reason() == Reason.NO_SPACE && refusal.hint().contains(LARGEST_GROUP);
    }

    /** Returns the queue of the refused step as that push names it, which may be by id; empty if the refusal names no push. */
    public static Optional<QueueRef> refusedTarget(Outcome.Rejected refusal, List<QueueCommand> steps) {
        return Optional.of(STEP.matcher(refusal.hint()))
                .filter(Matcher::find)
                .flatMap(step -> steps.stream().skip(number(step, 1) - 1).findFirst())
                .map(step -> step instanceof QueueCommand.Push push ? push.queue() : null);
    }

    /** Returns the refusal of a transaction without the number of its step. */
    public static Outcome.Rejected withoutStep(Outcome.Rejected refusal) {
        return new Outcome.Rejected(
                refusal.position(),
                refusal.reason(),
                STEP.matcher(refusal.hint()).replaceFirst(""));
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

    /** Returns the detail of a rejection; empty if it has none. */
    static Optional<RejectionDetail> read(Reason reason, String hint) {
        return switch (reason) {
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
                                        number(full, 4))));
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

    private static long number(Matcher found, int group) {
        return Long.parseLong(found.group(group));
    }
}
