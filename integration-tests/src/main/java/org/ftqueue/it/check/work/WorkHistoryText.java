package org.ftqueue.it.check.work;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Rate;
import org.ftqueue.api.SeenJob;
import org.ftqueue.it.check.EventLine;
import org.ftqueue.it.check.work.JobOperation.CloseBatch;
import org.ftqueue.it.check.work.JobOperation.KeepDone;
import org.ftqueue.it.check.work.JobOperation.MakeFair;
import org.ftqueue.it.check.work.JobOperation.MakeOrdered;
import org.ftqueue.it.check.work.JobOperation.MoveBack;
import org.ftqueue.it.check.work.JobOperation.MoveTenantBack;
import org.ftqueue.it.check.work.JobOperation.OpenBatch;
import org.ftqueue.it.check.work.JobOperation.PurgeTenant;
import org.ftqueue.it.check.work.JobOperation.RemoveBatch;
import org.ftqueue.it.check.work.JobOperation.SetGroup;
import org.ftqueue.it.check.work.JobOperation.SetTenantPaused;
import org.ftqueue.it.check.work.JobOperation.ShowBatch;
import org.ftqueue.it.check.work.JobOperation.ShowGroup;
import org.ftqueue.it.check.work.JobOperation.ShowItem;
import org.ftqueue.it.check.work.JobOperation.ShowQueue;
import org.ftqueue.it.check.work.JobOperation.UnsetGroup;
import org.ftqueue.it.check.work.WorkOperation.Acknowledge;
import org.ftqueue.it.check.work.WorkOperation.Cancel;
import org.ftqueue.it.check.work.WorkOperation.Checkpoint;
import org.ftqueue.it.check.work.WorkOperation.Delete;
import org.ftqueue.it.check.work.WorkOperation.Extend;
import org.ftqueue.it.check.work.WorkOperation.Form;
import org.ftqueue.it.check.work.WorkOperation.ListItems;
import org.ftqueue.it.check.work.WorkOperation.Purge;
import org.ftqueue.it.check.work.WorkOperation.Push;
import org.ftqueue.it.check.work.WorkOperation.Reject;
import org.ftqueue.it.check.work.WorkOperation.Release;
import org.ftqueue.it.check.work.WorkOperation.Retry;
import org.ftqueue.it.check.work.WorkOperation.RetryFromStart;
import org.ftqueue.it.check.work.WorkOperation.SetPace;
import org.ftqueue.it.check.work.WorkOperation.SetPaused;
import org.ftqueue.it.check.work.WorkOperation.Take;
import org.ftqueue.it.check.work.WorkOperation.Transaction;

/**
 * A history of work as text that a person can read and write, one {@link EventLine} for each event; empty lines and {@code #}
 * comments are skipped.
 *
 * <pre>
 * c1#1   0..10  push 1 5,6 = 2                   @1-0
 * c1#2  12..20  push 1 7 delay 500 key k = 2     @2-0   # half a second later
 * c2#1  21..30  take 1 2 1000 = [1-0-1:5,1-1-1:6] @3-0  # two items for a second: their leases and values
 * c2#2  31..40  release 1-0-1 0 = 0              @4-0
 * c2#3  41..50  all ack 1-1-1 + push 2 8 = 0     @5-0   # a transaction
 * outage 60..90
 * stall 95..99
 * </pre>
 *
 * From level 3 on:
 *
 * <pre>
 * c1#1   0..10  push 1 5,6 ids = 2 ids 1-0,1-1        @1-0
 * c2#1  21..30  take 1 1 1000 ids = [1-0-1:5:1-0]     @2-0   # lease, value and id
 * c2#2  31..40  reject 1-0-1 reason = 0               @3-0
 * c3#1  41..50  list 1 9 = {1-1:6:ready,1-0:5:dead}   @4-0   # id, value and state
 * c3#2  51..60  retry 1 1-0,1-7 = found dead,none     @5-0
 * c3#3  61..70  pause 1 = 1                           @6-0
 * c3#4  71..80  pace 1 20/s 4 = 0                     @7-0   # rate and most leased items
 * c1#2  81..90  push 1 7,8 group ann = 4              @8-0
 * </pre>
 *
 * In a history of jobs:
 *
 * <pre>
 * c1#1   0..10  open b 2 then 9 = 0                         @1-0   # the follow-up is item 9 of queue 2
 * c1#2  11..20  push 1 5 batch b unique k ids = 1 ids 1-0   @2-0
 * c2#1  21..30  take 1 1 1000 ids = [1-0-1:5:1-0:(in=b)]    @3-0
 * c2#2  31..40  ack 1-0-1 result 6 = 1                      @4-0
 * c3#1  41..50  show-item 1 1-0 = (result=6;state=done;value=5) @5-0
 * </pre>
 */
public final class WorkHistoryText {
    private static final Pattern OUTAGE = Pattern.compile("outage (\\d+)\\.\\.(\\d+)");

    private static final Pattern STALL = Pattern.compile("stall (\\d+)\\.\\.(\\d+)");

    private WorkHistoryText() {}

    public static String write(WorkHistory history) {
        return Stream.concat(
                        history.events().stream().map(EventLine::write),
                        Stream.concat(history.outages().stream(), history.stalls().stream())
                                .map(Object::toString))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    /** @throws IllegalArgumentException naming the first line that is no event, outage or stall */
    public static WorkHistory read(String text) {
        List<WorkEvent> events = new ArrayList<>();
        List<Outage> outages = new ArrayList<>();
        List<Stall> stalls = new ArrayList<>();
        text.lines().map(line -> line.replaceFirst("(^|\\s)#\\s.*", "").strip()).forEach(line -> {
            Matcher outage = OUTAGE.matcher(line);
            Matcher stall = STALL.matcher(line);
            if (outage.matches()) {
                outages.add(new Outage(Long.parseLong(outage.group(1)), Long.parseLong(outage.group(2))));
            } else if (stall.matches()) {
                stalls.add(new Stall(Long.parseLong(stall.group(1)), Long.parseLong(stall.group(2))));
            } else if (!line.isEmpty()) {
                events.add(event(EventLine.read(line)));
            }
        });
        return new WorkHistory(events, outages, stalls);
    }

    private static WorkEvent event(EventLine parts) {
        return new WorkEvent(parts.client(), parts.id(), parts.invoked(), operation(parts.operation()), parts.ending());
    }

    private static WorkOperation operation(String text) {
        String[] words = text.split(" ");
        boolean forIds = text.endsWith(" ids");
        Form form = text.endsWith(" uncounted")
                ? Form.UNCOUNTED
                : text.endsWith(" reason")
                        ? Form.WITH_REASON
                        : text.endsWith(" forgetting") ? Form.FORGETTING : Form.PLAIN;
        return switch (words[0]) {
            case "push" ->
                new Push(
                        Integer.parseInt(words[1]),
                        EventLine.numbers(words[2]),
                        option(words, "delay").map(Long::valueOf).orElse(0L),
                        option(words, "key"),
                        option(words, "group"),
                        forIds,
                        new JobOptions(
                                option(words, "batch"),
                                option(words, "unique"),
                                text.contains(" replace"),
                                text.contains(" until-done")));
            case "take" ->
                new Take(EventLine.numbers(words[1]), Integer.parseInt(words[2]), Long.parseLong(words[3]), forIds);
            case "ack" ->
                new Acknowledge(
                        Lease.parse(words[1]), option(words, "result").map(Integer::valueOf), text.endsWith(" keep"));
            case "release" -> new Release(Lease.parse(words[1]), Long.parseLong(words[2]), form);
            case "extend" -> new Extend(Lease.parse(words[1]), Long.parseLong(words[2]));
            case "reject" -> new Reject(Lease.parse(words[1]), form);
            case "purge" -> new Purge(Integer.parseInt(words[1]));
            case "delete" -> new Delete(Integer.parseInt(words[1]), EventLine.ids(words[2]));
            case "retry" -> new Retry(Integer.parseInt(words[1]), EventLine.ids(words[2]));
            case "pause" -> new SetPaused(Integer.parseInt(words[1]), true);
            case "resume" -> new SetPaused(Integer.parseInt(words[1]), false);
            case "pace" -> new SetPace(Integer.parseInt(words[1]), Rate.parse(words[2]), Integer.parseInt(words[3]));
            case "list" ->
                new ListItems(
                        Integer.parseInt(words[1]),
                        Integer.parseInt(words[2]),
                        option(words, "state").map(EventLine::state));
            case "all" ->
                new Transaction(Arrays.stream(text.substring("all ".length()).split(" \\+ "))
                        .map(WorkHistoryText::operation)
                        .toList());
            default -> jobOperation(words);
        };
    }

    private static WorkOperation jobOperation(String[] words) {
        IntUnaryOperator number = index -> Integer.parseInt(words[index]);
        return switch (words[0]) {
            case "open" ->
                new OpenBatch(
                        words[1],
                        number.applyAsInt(2),
                        words[3],
                        number.applyAsInt(4),
                        option(words, "batch"),
                        option(words, "group"),
                        option(words, "if").isEmpty());
            case "checkpoint" -> new Checkpoint(Lease.parse(words[1]), words[2], number.applyAsInt(3));
            case "call" -> new JobOperation.Call(Lease.parse(words[1]), words[2], number.applyAsInt(3));
            case "cancel" -> new Cancel(number.applyAsInt(1), EventLine.ids(words[2]));
            case "restart" -> new RetryFromStart(number.applyAsInt(1), EventLine.ids(words[2]));
            case "repair" ->
                new JobOperation.RepairJob(number.applyAsInt(1), SeenJob.parse(words[2]), number.applyAsInt(3));
            case "close" -> new CloseBatch(words[1]);
            case "close-always" -> new JobOperation.CloseBatchAlways(words[1]);
            case "remove" -> new RemoveBatch(words[1]);
            case "move" -> new MoveBack(number.applyAsInt(1), number.applyAsInt(2), number.applyAsInt(3));
            case "keep-done" -> new KeepDone(number.applyAsInt(1), number.applyAsInt(2));
            case "ordered" -> new MakeOrdered(number.applyAsInt(1));
            case "fair" -> new MakeFair(number.applyAsInt(1), number.applyAsInt(2), number.applyAsInt(3));
            case "set-group" ->
                new SetGroup(
                        number.applyAsInt(1),
                        words[2],
                        number.applyAsInt(3),
                        Rate.parse(words[4]),
                        number.applyAsInt(5));
            case "unset-group" -> new UnsetGroup(number.applyAsInt(1), words[2]);
            case "pause-group", "resume-group" ->
                new SetTenantPaused(number.applyAsInt(1), words[2], words[0].equals("pause-group"));
            case "purge-group" -> new PurgeTenant(number.applyAsInt(1), words[2]);
            case "move-group" ->
                new MoveTenantBack(number.applyAsInt(1), number.applyAsInt(2), words[3], number.applyAsInt(4));
            case "show-batch" -> new ShowBatch(words[1]);
            case "show-item" -> new ShowItem(number.applyAsInt(1), ItemId.parse(words[2]));
            case "show-group" -> new ShowGroup(number.applyAsInt(1), words[2]);
            case "show-queue" -> new ShowQueue(number.applyAsInt(1));
            default -> throw new IllegalArgumentException("no operation '" + words[0] + "'");
        };
    }

    /** The word behind this one. */
    private static Optional<String> option(String[] words, String name) {
        int at = Arrays.asList(words).indexOf(name);
        return at < 0 ? Optional.empty() : Optional.of(words[at + 1]);
    }
}
