package org.ftqueue.shell.command.queue;

import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueueSettings;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Reason;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.PartialWork;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Format;
import org.ftqueue.shell.render.Output;
import org.ftqueue.shell.render.Result;
import org.ftqueue.shell.render.RowPages;
import org.ftqueue.shell.render.Table;
import org.ftqueue.view.ListedState;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "items",
        customSynopsis = {"ftq queue items [OPTIONS] [LABEL]", "       ftq queue items [OPTIONS] LABEL ID…"},
        description = {
            "List the jobs of a queue in the order of their arrival, and then its dead letters.",
            "With ids, show everything about these jobs; exit code 1 if one is not found. Without a queue,",
            "list the jobs of all queues. A table ends after 100 jobs; the other formats list all.",
            "Plain output has seven columns, separated by tabs: id, state, queue, deliveries, holder, failure,",
            "item; with --state done, the result is the eighth. Listing changes nothing.",
            "Done and cancelled jobs ('ftq queue set --keep-done') are listed only with their --state."
        },
        footer = {
            "",
            "Examples:",
            "  ftq queue items jobs",
            "  ftq queue items jobs --state dead",
            "  ftq queue items jobs --group acme      exactly one tenant",
            "  ftq queue items jobs --state retrying  what is failing now?",
            "  ftq queue items jobs 3-1042            why did it fail?",
            "  ftq queue items --state leased         leased jobs and their holders, in all queues",
            "  ftq queue items jobs --match order-7 -o json"
        })
final class QueueItems extends ReadingCommand implements DashedWords {
    private static final int TABLE_ITEMS = 100;

    /** The widths of a table depend on all its rows, so a long listing is printed as several tables. */
    private static final int TABLE_ROWS = 1_000;

    /** Unlike bodies, results arrive whole. */
    private static final int TABLE_RESULT_BYTES = 8 << 20;

    @Mixin
    private ItemArguments arguments = new ItemArguments();

    @Option(
            names = "--state",
            paramLabel = "STATE",
            converter = StateWord.class,
            description =
                    "Only jobs that are ready, leased, delayed, retrying (delayed after a failure), dead, done or cancelled.")
    private @Nullable ListedState state;

    @Option(
            names = "--count",
            paramLabel = "N",
            description = "Maximum number of jobs to list (default: 100 in a table, otherwise all).")
    private @Nullable Long count;

    @Option(
            names = "--match",
            paramLabel = "TEXT",
            description =
                    "Only jobs with this text in their body, attributes, group, failure or holder; case-sensitive.")
    private String match = "";

    @Mixin
    private GroupOption group = new GroupOption();

    @Override
    protected ExitCode run(Invocation shell) {
        arguments.findMessageIds(shell);
        if (count != null && count < 1) {
            throw Failure.usage("--count is " + count + "; it must be at least 1");
        }
        if (shell.options().requestId().isPresent()) {
            throw Failure.usage("--request-id goes with commands that change something; this one only reads");
        }
        ItemFilter filter = Invocation.checked(() ->
                group.limit(state == null ? ItemFilter.ALL : state.filter()).matching(match));
        List<ItemId> ids = arguments.ids();
        if (!ids.isEmpty()) {
            if (state != null
                    || count != null
                    || !match.isEmpty()
                    || group.get().isPresent()) {
                throw Failure.usage("ids name the items already; leave out --group, --state, --count and --match");
            }
            show(ids, new Operations(shell), shell.output());
        } else if (shell.output().forPeople()) {
            tabulate(filter, new Operations(shell), shell.output());
        } else {
            stream(filter, new PartialWork(shell), shell.output());
        }
        return ExitCode.APPLIED;
    }

    private void show(List<ItemId> ids, Operations operations, Output output) {
        ItemListing listing = new ItemListing(operations::readNow, Long.MAX_VALUE, Item.MAX_BYTES);
        RowPages rows = new RowPages(output);
        Table<QueuedItem> columns = ItemColumns.of(output.format());
        List<ItemId> found = new ArrayList<>();
        List<ItemId> missing = new ArrayList<>();
        for (ItemId id : ids) {
            int before = found.size();
            listing.list(arguments.queue(), ItemFilter.ALL.withId(id), item -> true, items -> {
                if (output.forPeople()) {
                    output.tell((found.isEmpty() ? "" : "\n")
                            + String.join("\n", ItemSheet.of(items.get(0), Instant.now(), ZoneId.systemDefault())));
                } else {
                    rows.print(columns.of("items", items));
                }
                found.add(id);
            });
            if (found.size() == before) {
                missing.add(id);
            }
        }
        if (!output.forPeople() && !found.isEmpty()) {
            rows.end(last(columns, listing));
        }
        if (!missing.isEmpty()) {
            throw new Failure(ExitCode.REJECTED, arguments.notFound(missing));
        }
    }

    private void stream(ItemFilter filter, PartialWork work, Output output) {
        Operations operations = work.operations();
        ItemListing listing =
                new ItemListing(operations::readNow, count == null ? Long.MAX_VALUE : count, Item.MAX_BYTES);
        RowPages rows = new RowPages(output);
        Table<QueuedItem> columns = ItemColumns.of(output.format());
        if (state == ListedState.DONE && output.format() == Format.PLAIN) {
            columns.column(Column.everywhere("result"), QueuedItem::result);
        }
        new PrintedPages(work)
                .print(
                        pages -> list(listing, filter, operations, output, pages),
                        items -> rows.print(columns.of("items", items)));
        rows.end(last(columns, listing));
    }

    private static Result last(Table<QueuedItem> columns, ItemListing listing) {
        return columns.of("items", List.of(), Field.onlyData("more", listing.more()), listing.position());
    }

    private void tabulate(ItemFilter filter, Operations operations, Output output) {
        long most = count == null ? TABLE_ITEMS : count;
        ItemListing listing = new ItemListing(operations::readNow, most, ItemOverview.BODY_BYTES);
        ItemOverview overview = new ItemOverview(filter.state(), !arguments.namesQueue(), output.columns());
        List<QueuedItem> rows = new ArrayList<>();
        list(listing, filter, operations, output, items -> {
            if (rows.size() + items.size() > TABLE_ROWS || resultBytes(rows) > TABLE_RESULT_BYTES) {
                output.print(overview.of(rows, Instant.now()));
                rows.clear();
            }
            rows.addAll(items);
        });
        if (arguments.namesQueue()) {
            remarkOn(
                    QueueDescriptions.describe(arguments.queue(), operations::readNow)
                            .details()
                            .settings(),
                    output);
        }
        if (rows.isEmpty()) {
            output.remark("no " + (state == null ? "" : state.word() + " ") + "items"
                    + group.display() + (match.isEmpty() ? "" : " with '" + match + "'")
                    + (arguments.namesQueue() ? " in queue " + arguments.display() : " in any queue"));
            return;
        }
        output.print(overview.of(rows, Instant.now()));
        if (listing.more()) {
            output.remark("stopped after " + most + "; for others use --count, --state or --match");
        }
    }

    private static long resultBytes(List<QueuedItem> items) {
        return items.stream()
                .flatMap(item -> item.result().stream())
                .mapToLong(result -> result.length)
                .sum();
    }

    private void remarkOn(QueueSettings settings, Output output) {
        if (settings.paused()) {
            output.remark("queue " + arguments.display() + " is paused, and delivers nothing until it is resumed");
        }
        if (state != null && state.isKept() && settings.keepDoneMillis() == 0) {
            output.remark("queue " + arguments.display()
                    + " keeps no done items, except those with a result; see 'ftq queue set --keep-done'");
        }
    }

    private void list(
            ItemListing listing,
            ItemFilter filter,
            Operations operations,
            Output output,
            Consumer<List<QueuedItem>> pages) {
        if (arguments.namesQueue()) {
            listing.list(arguments.queue(), filter, item -> state == null || state.has(item), pages);
            return;
        }
        // Without a state, a dead letter would come twice: through its queue, and as an item of the dead-letter queue.
        Predicate<QueuedItem> wanted = item -> state != null ? state.has(item) : item.state() != ItemState.DEAD;
        for (QueueDetails queue : QueueDescriptions.allQueues(operations)) {
            try {
                if (hasItems(queue)) {
                    listing.list(QueueRef.of(queue.summary().id()), filter, wanted, pages);
                }
            } catch (Failure failure) {
                if (failure.isRejected(Reason.ACCESS_DENIED)) {
                    output.remark("ftq: queue '" + queue.summary().label() + "' is left out: " + failure.getMessage());
                } else if (!failure.isRejected(Reason.NO_SUCH_QUEUE)) {
                    throw failure;
                }
            }
        }
    }

    private boolean hasItems(QueueDetails queue) {
        if (state == null) {
            return queue.summary().size() + queue.leased() + queue.delayed() > 0;
        }
        return state.mostIn(queue) > 0;
    }
}
