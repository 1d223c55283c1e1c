package org.ftqueue.shell.command.queue;

import java.time.Instant;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Fitting;
import org.ftqueue.shell.render.Result;
import org.ftqueue.shell.render.Table;
import org.ftqueue.wire.TaskName;

/**
 * The table of {@code ftq queue items} for a person. A terminal has room for few columns, so they depend on the state that was asked
 * for, and a column without any value is left out.
 *
 * @param state     that all items have; empty if they differ
 * @param allQueues whether the items are of several queues
 * @param width     of the terminal in characters; empty if the output is none
 */
record ItemOverview(Optional<ItemState> state, boolean allQueues, OptionalInt width) {
    /** Most bytes of a body that the table needs. */
    static final int BODY_BYTES = TaskName.SEARCHED_BYTES;

    private static final int LONGEST_TEXT = 100;
    private static final int WIDTH_FOR_ALL_COLUMNS = 100;

    /** Returns the table of these items, with times relative to {@code now}. */
    Result of(List<QueuedItem> items, Instant now) {
        boolean wide = width.orElse(Integer.MAX_VALUE) >= WIDTH_FOR_ALL_COLUMNS;
        Map<Column, Function<QueuedItem, Optional<?>>> columns = new LinkedHashMap<>();
        if (allQueues) {
            columns.put(column("queue"), item -> Optional.of(home(item)));
        }
        // A column with a rank is never cut.
        columns.put(column("id").rank(1), item -> Optional.of(item.id()));
        if (state.isEmpty()) {
            columns.put(column("state"), item -> Optional.of(item.stateWord()));
        }
        ItemState shown = state.orElse(ItemState.READY);
        String heading = items.stream().allMatch(QueuedItem::cancelled) ? "cancelled" : timeHeading(shown);
        columns.put(column(heading).rank(2), item -> time(item, shown, now));
        if (items.stream().anyMatch(item -> item.deliveries() > 0)) {
            columns.put(column("deliveries").rank(3), item -> Optional.of(item.deliveries()));
        }
        columns.put(column("progress").rank(2), item -> item.progress().map(ProgressWords::brief));
        columns.put(column("group"), item -> item.group().flatMap(group -> brief(group.toString())));
        columns.put(column("task"), item -> brief(TaskName.of(item.body())));
        columns.put(column("item"), item -> Optional.of(body(item)));
        if (wide) {
            columns.put(column("batch"), item -> item.batch().flatMap(batch -> brief(batch.toString())));
            columns.put(column("attributes"), ItemOverview::attributes);
        }
        if (state.isEmpty()) {
            columns.put(column("note"), item -> note(item, now));
        } else if (shown == ItemState.DONE) {
            columns.put(column("result"), item -> item.result().flatMap(ItemOverview::result));
        } else if (shown == ItemState.LEASED) {
            columns.put(column("holder"), item -> item.holder().map(ItemWords::holder));
        } else {
            columns.put(column("failure"), ItemOverview::failure);
        }
        Table<QueuedItem> table = new Table<>();
        columns.forEach((column, value) -> {
            if (items.stream().anyMatch(item -> value.apply(item).isPresent())) {
                table.column(column, value);
            }
        });
        return table.of("items", items);
    }

    private static Column column(String heading) {
        return Column.everywhere(heading);
    }

    /** The queue through which a dead letter was listed is the one that it failed in. */
    private static Label home(QueuedItem item) {
        return item.failure()
                .filter(failure -> item.state() == ItemState.DEAD)
                .map(QueuedItem.Failure::queue)
                .orElse(item.queue());
    }

    private static String timeHeading(ItemState state) {
        return switch (state) {
            case READY, UNKNOWN -> "age";
            case LEASED -> "held";
            case DELAYED -> "due in";
            case DEAD -> "failed";
            case DONE -> "done";
        };
    }

    private static Optional<String> time(QueuedItem item, ItemState state, Instant now) {
        return switch (state) {
            case READY, UNKNOWN -> item.pushedAt().map(pushed -> ItemWords.span(pushed, now));
            case LEASED -> item.holder().flatMap(QueuedItem.Holder::since).map(since -> ItemWords.span(since, now));
            case DELAYED -> item.dueAt().map(due -> ItemWords.span(now, due));
            case DONE -> item.doneAt().map(at -> ItemWords.span(at, now) + " ago");
            case DEAD -> item.failure().flatMap(QueuedItem.Failure::at).map(at -> ItemWords.span(at, now) + " ago");
        };
    }

    private static String body(QueuedItem item) {
        String text =
                ItemWords.text(item).orElseGet(() -> "hex " + HexFormat.of().formatHex(item.body()));
        return Fitting.cut(item.body().length < item.length() ? text + "…" : text, LONGEST_TEXT);
    }

    private static Optional<String> result(byte[] result) {
        return brief(ItemWords.text(result, true)
                .orElseGet(() -> "hex " + HexFormat.of().formatHex(result)));
    }

    private static Optional<?> attributes(QueuedItem item) {
        return brief(item.attributes().values().entrySet().stream()
                .map(each -> each.getKey() + "=" + each.getValue())
                .collect(Collectors.joining(" ")));
    }

    private static Optional<String> failure(QueuedItem item) {
        return item.failure().flatMap(failure -> brief(ItemWords.summary(failure.reason())));
    }

    /** Says why the item is not done: who has it, when it is due, how it failed. */
    private static Optional<String> note(QueuedItem item, Instant now) {
        Optional<String> waitsFor = item.state() == ItemState.DELAYED
                ? time(item, ItemState.DELAYED, now).map(span -> "due in " + span)
                : item.holder().map(holder -> "held by " + ItemWords.holder(holder));
        return brief(Stream.concat(waitsFor.stream(), failure(item).stream()).collect(Collectors.joining("; ")));
    }

    private static Optional<String> brief(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(Fitting.cut(text, LONGEST_TEXT));
    }
}
