package org.ftqueue.shell.command.queue;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.PartialWork;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.jobfile.ExportLines;
import org.ftqueue.shell.render.Format;
import org.ftqueue.shell.render.Output;
import org.ftqueue.shell.render.Progress;
import org.ftqueue.view.ListedState;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "export",
        description = {
            "Print the jobs of a queue as JSON Lines, for 'ftq queue import'. Changes nothing.",
            "Each line has a body with its group, attributes and due time, in the order of arrival.",
            "Without --state, it prints the ready, leased and delayed jobs, but no dead letters."
        },
        footer = {
            "",
            "Examples:",
            "  ftq queue export jobs > backlog.jsonl",
            "  ftq queue export jobs --state dead --match 'timed out'",
            "  ftq queue export jobs --group acme"
        })
final class QueueExport extends ReadingCommand implements DashedWords {
    private static final String OMITTED_ATTRIBUTES = "FTQueue.OmittedAttributes";

    @Mixin
    private QueueArgument argument = new QueueArgument();

    @Option(
            names = "--state",
            paramLabel = "STATE",
            converter = StateWord.class,
            description =
                    "Only jobs that are ready, leased, delayed, retrying (delayed after a failure), dead, done or cancelled.")
    private @Nullable ListedState state;

    @Mixin
    private GroupOption group = new GroupOption();

    @Option(
            names = "--match",
            paramLabel = "TEXT",
            description =
                    "Only jobs with this text in their body, attributes, group, failure or holder; case-sensitive.")
    private String match = "";

    @Override
    protected ExitCode run(Invocation shell) {
        Output output = shell.output();
        if (output.format() == Format.CSV) {
            throw Failure.usage("an export is JSON Lines; for a table to read, use 'ftq queue items -o csv'");
        }
        QueueRef queue = argument.queue();
        ItemFilter filter = Invocation.checked(() ->
                group.limit(state == null ? ItemFilter.ALL : state.filter()).matching(match));
        PartialWork work = new PartialWork(shell);
        Operations operations = work.operations();
        QueueDetails details = QueueDescriptions.describe(queue, query -> operations.read(query, false))
                .details();
        long most = state == null
                ? group.get()
                        .flatMap(only -> ItemCounts.ofGroup(queue, only, operations))
                        .map(ItemCounts::total)
                        .orElse(details.summary().size() + details.leased() + details.delayed())
                : state.mostIn(details);
        AtomicLong leased = new AtomicLong();
        AtomicLong dead = new AtomicLong();
        AtomicLong resumable = new AtomicLong();
        ItemListing listing = new ItemListing(operations::readNow, Long.MAX_VALUE, Item.MAX_BYTES);
        long exported;
        try (Progress progress =
                shell.environment().terminal().output() ? Progress.silent() : shell.progress("export", most)) {
            AtomicLong seen = new AtomicLong();
            Predicate<QueuedItem> wanted = item -> {
                progress.reached(Math.min(most, seen.incrementAndGet()));
                leased.addAndGet(item.state() == ItemState.LEASED ? 1 : 0);
                dead.addAndGet(item.state() == ItemState.DEAD ? 1 : 0);
                boolean chosen = state != null ? state.has(item) : item.state() != ItemState.DEAD;
                resumable.addAndGet(chosen && !item.checkpoints().isEmpty() ? 1 : 0);
                return chosen;
            };
            exported = new PrintedPages(work)
                    .print(pages -> listing.list(queue, filter, wanted, pages), items -> write(items, output));
        }
        if (shell.environment().terminal().error()) {
            output.remark(PartialWork.counted(exported, "item") + " exported");
        }
        if (state == null && leased.get() > 0) {
            output.remark("ftq: " + PartialWork.counted(leased.get(), "item")
                    + " leased; a job that its worker finishes runs again after an import");
        }
        if (resumable.get() > 0) {
            output.remark(
                    "ftq: " + PartialWork.counted(resumable.get(), "item")
                            + " exported with checkpoints, which an import drops without --retry; 'ftq queue move' and backups keep them");
        }
        // A listing hides dead letters from a caller who may not read their queue.
        long deadLetters = group.get().isPresent() ? dead.get() : details.dead();
        if (state == null && deadLetters > 0) {
            output.remark("ftq: " + PartialWork.counted(deadLetters, "dead letter") + " left out; see --state dead");
        }
        return ExitCode.APPLIED;
    }

    private static void write(List<QueuedItem> items, Output output) {
        for (QueuedItem item : items) {
            String omitted = item.attributes().values().get(OMITTED_ATTRIBUTES);
            if (omitted != null) {
                output.remark(
                        "ftq: item " + item.id() + " lacks attributes that only SQS programs can read: " + omitted);
            }
            if (item.body().length < item.length()) {
                throw new Failure(
                        ExitCode.REJECTED,
                        "done item " + item.id()
                                + " exceeds 1 MiB with its result, so its body cannot be read whole; select others with --match or --group");
            }
        }
        output.writeJson(ExportLines.of(items));
    }
}
