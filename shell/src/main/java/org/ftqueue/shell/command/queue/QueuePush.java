package org.ftqueue.shell.command.queue;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.wire.queue.PushTable;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.shell.environment.Encodings;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.PartialWork;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Field;
import org.ftqueue.text.Excerpts;
import org.ftqueue.text.TextException;
import org.ftqueue.text.TextLines;
import org.ftqueue.text.TextReader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "push",
        customSynopsis = {"ftq queue push [OPTIONS] LABEL JOB…", "       ftq queue push [OPTIONS] --id N JOB…"},
        description = {
            "Add jobs at the tail of a queue. Prints nothing unless the output is a terminal.",
            "Up to 10,000 jobs and 1 MiB are pushed atomically; more are pushed in several requests, in order.",
            "In a sequencer group, a request has at most 59,000 bytes.",
            "With --file, each line is a job. A byte-order mark and trailing carriage returns are removed, and",
            "the text is converted to UTF-8. Binary input, empty lines, parts of JSON and exports are refused;",
            "--raw pushes the bytes between line feeds unchanged. Jobs after -- are never examined.",
            "For CSV, or a group or due time for each job, see 'ftq queue import'.",
            "--unique takes one job. A duplicate exits with code 0, and 'ids' has the id of the waiting job."
        },
        footer = {
            "",
            "Examples:",
            "  ftq queue push jobs hello 'two words'",
            "  ftq queue push jobs -- --looks-like-an-option",
            "  ftq queue push jobs --file jobs.txt       one job per line",
            "  seq 1000 | ftq queue push jobs --file -",
            "  ftq queue push jobs --file records.bin --raw",
            "  ftq queue push jobs --file photo.jpg --whole      the file is one job",
            "  ftq queue push jobs later --delay 10m",
            "  ftq queue push events opened paid --group account-7      one at a time, in order",
            "  ftq queue push jobs report --at 2027-01-04T09:00+01:00 --attr tenant=acme --ttl 1h",
            "  ftq queue push jobs 'invoice 7' --key invoice-7 --for 24h      deduplicate for 24 hours",
            "  ftq queue push index page-7 --unique page-7      not if it is waiting already",
            "  ftq queue push sync shop-7 --unique shop-7 --until done      nor while it runs",
            "  ftq queue push index v2 --unique page-7 --replace --delay 30s      debounce",
            "  ftq queue push rows --file rows.txt --batch import-7"
        })
final class QueuePush extends ShellCommand implements DashedWords, Trait.TakesItems {
    @Parameters(
            arity = "0..*",
            paramLabel = "LABEL JOB",
            description = "The queue, and the jobs to push. With --id, all arguments are jobs.")
    private List<String> words = List.of();

    @Option(names = "--id", paramLabel = "N", description = "Id of the queue, instead of its label.")
    private Integer id;

    private static final Path STANDARD_INPUT = Path.of("-");

    /** What a system's shell leaves of JSON that was not in single quotes. */
    private static final Pattern JSON_WITHOUT_QUOTES = Pattern.compile("\\[?\\{[\\w-]++:[^\"']*+");

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "Read jobs from this file, one per line; - is standard input.")
    private Path file;

    @Option(
            names = "--encoding",
            paramLabel = "CHARSET",
            description = "Encoding of a file without a byte-order mark, such as windows-1252 (default: utf-8).")
    private String encoding;

    @Option(names = "--raw", description = "With --file: treat jobs as raw bytes, separated by line feeds.")
    private boolean raw;

    @Option(names = "--whole", description = "With --file: push the whole file as one job, byte for byte.")
    private boolean whole;

    @Option(names = "--skip-empty", description = "With --file: skip lines that are empty or have only white space.")
    private boolean skipEmpty;

    @Option(
            names = "--from-line",
            paramLabel = "N",
            defaultValue = "1",
            description = "Start at this line of the file, to resume an interrupted push (default: 1).")
    private long fromLine;

    @Option(names = "--to-line", paramLabel = "N", description = "Stop after this line of the file.")
    private Long toLine;

    private final RowOptions given = new RowOptions(PushTable.rows());

    @Override
    public void addOptions(CommandSpec command) {
        given.addTo(command);
    }

    @Override
    public Optional<String> likelyMistake(List<String> examined) {
        List<String> items = id != null || words.isEmpty() ? words : words.subList(1, words.size());
        if (items.equals(List.of("-")) && examined.contains("-")) {
            return Optional.of(
                    "the item would be the text '-'; to read standard input, write --file -; to push '-', put -- before it");
        }
        Set<String> beforeDashes = Set.copyOf(examined);
        return items.stream()
                .filter(item -> beforeDashes.contains(item)
                        && JSON_WITHOUT_QUOTES.matcher(item).matches())
                .findFirst()
                .map(item ->
                        "the item " + Excerpts.quote(item) + " is JSON without its quotes, which a shell removes; put"
                                + " JSON in single quotes, '{\"a\": 1}', or put -- before an item that is meant so");
    }

    @Override
    protected ExitCode run(Invocation shell) throws IOException {
        if (id == null && words.isEmpty()) {
            throw Failure.usage("which queue? 'ftq queue push LABEL JOB…', or --id N instead of the label");
        }
        QueueRef queue = id != null ? QueueRef.of(id) : QueueRef.of(Invocation.checked(() -> Label.of(words.get(0))));
        List<String> items = id != null ? words : words.subList(1, words.size());
        if ((file == null) == items.isEmpty()) {
            throw Failure.usage(
                    file == null
                            ? "nothing to push: give items, or --file FILE (- is standard input)"
                            : "items and --file are given; use only one of them");
        }
        if (raw && file == null) {
            throw Failure.usage("--raw goes with --file; items on the command line are what was typed");
        }
        if (skipEmpty && file == null) {
            throw Failure.usage("--skip-empty goes with --file; items on the command line are what was typed");
        }
        if (encoding != null && (file == null || raw || whole)) {
            throw Failure.usage("--encoding goes with --file, and not with --raw or --whole, which convert nothing");
        }
        if (whole && (file == null || skipEmpty || fromLine != 1 || toLine != null)) {
            throw Failure.usage("--whole goes with --file, and with no option about lines");
        }
        return push(queue, whole ? List.of(wholeFile(shell)) : itemBytes(items), shell);
    }

    private byte[] wholeFile(Invocation shell) throws IOException {
        Failure.refuseDirectory(file);
        try (InputStream in = shell.dataInput(file)) {
            byte[] body = in.readNBytes(Item.MAX_BYTES + 1);
            if (body.length > Item.MAX_BYTES) {
                throw Failure.usage(source() + " is longer than " + Item.MAX_BYTES
                        + " bytes, the most that an item may have; nothing was pushed");
            }
            return body;
        }
    }

    private PushOptions options() {
        if (given.has("--key") != given.has("--for")) {
            throw Failure.usage(
                    given.has("--for")
                            ? "--for goes with --key: it says how long a key is remembered"
                            : "how long is the key remembered? Say so with --for, such as --for 24h");
        }
        if (given.has("--delay") && given.has("--at")) {
            throw Failure.usage("--delay and --at are given; use only one of them");
        }
        if (given.has("--replace") && !given.has("--unique")) {
            throw Failure.usage("--replace goes with --unique KEY, which names the item to replace");
        }
        if (given.has("--until") && !given.has("--unique")) {
            throw Failure.usage("--until goes with --unique KEY");
        }
        return given.pushOptions();
    }

    /** @param items empty if they are the lines of the file */
    private ExitCode push(QueueRef queue, List<byte[]> items, Invocation shell) throws IOException {
        PushOptions options = options();
        List<String> typed = new ArrayList<>(given.words());
        if (skipEmpty) {
            typed.add("--skip-empty");
        }
        if (encoding != null) {
            typed.add("--encoding=" + encoding);
        }
        PushSteps steps = new PushSteps(id, words, items.isEmpty() ? file.toString() : null, raw, fromLine, toLine)
                .withOptions(typed);
        try (ItemBatches batches = items.isEmpty() ? open(shell, steps) : ItemBatches.of(items)) {
            PartialWork work = items.size() == 1 ? null : new PartialWork(shell);
            Operations operations = work == null ? new Operations(shell) : work.operations();
            limit(batches, queue, options, operations);
            PushRequests requests =
                    new PushRequests(shell, operations, options.unique().isPresent());

            Function<List<byte[]>, Operations.Done> send = batch -> {
                steps.next(batch.size(), batches.lastLine());
                Operations.Done stored = requests.send(new QueueCommand.Push(queue, batch, options));
                steps.stored();

                return stored;
            };
            Operations.Done done = work == null
                    ? send.apply(next(batches))
                    : work.run(
                            steps::interrupted, () -> sendAll(() -> work.blocking(() -> next(batches)), options, send));
            if (done != null) {
                print(operations, done, steps, requests);
                remarkOn(options, requests, shell);
            }
        }
        return ExitCode.APPLIED;
    }

    private void limit(ItemBatches batches, QueueRef queue, PushOptions options, Operations operations) {
        // Each item stores the attributes, so they count for each.
        int attributeBytes = options.attributes().storedBytes();
        OptionalInt frame = operations.frameLimit();
        if (frame.isPresent()) {
            var longest = new QueueCommand.PushForIds(new QueueCommand.Push(queue, List.of(new byte[0]), options));
            batches.limit(frame.getAsInt() - QueueOps.encode(longest).length, Integer.BYTES + attributeBytes);
        } else {
            batches.limit(QueueCommand.MAX_BATCH_BYTES, attributeBytes);
        }
        if (options.key().isPresent() || options.unique().isPresent()) {
            batches.holdBack();
        }
    }

    /** Returns the last answer; null if there are no items. */
    private static Operations.Done sendAll(
            Supplier<List<byte[]>> batches, PushOptions options, Function<List<byte[]>, Operations.Done> send) {
        List<byte[]> batch = batches.get();
        if (options.unique().isPresent() && (batch.size() > 1 || !batches.get().isEmpty())) {
            throw Failure.usage("--unique takes one item, and these are several; push each with its own key");
        }
        if (options.key().isPresent() && !batches.get().isEmpty()) {
            throw Failure.usage(
                    "--key needs all items to fit in one request, and these are too many; the --key of 'ftq queue import' covers a file of any size");
        }
        Operations.Done done = null;
        for (; !batch.isEmpty(); batch = batches.get()) {
            done = send.apply(batch);
        }
        return done;
    }

    private static void remarkOn(PushOptions options, PushRequests requests, Invocation shell) {
        if (requests.ready() == QueueCommand.STORED_BEFORE) {
            shell.output().remark(whyNotPushed(options, requests.briefIds()));
        } else if (options.dueAt()
                .filter(Instant.now().minusSeconds(60)::isAfter)
                .isPresent()) {
            shell.output().remark("the time of --at has passed, so the items are ready now");
        }
    }

    /** @param waiting the id of the item that has the unique key, if the cluster answered one */
    private static String whyNotPushed(PushOptions options, Optional<String> waiting) {
        if (waiting.isEmpty() && options.key().isPresent()) {
            return "nothing was pushed: the queue remembers an earlier push with this key";
        }
        String waits = waiting.map(item -> "item " + item).orElse("an item")
                + (options.untilDone() ? " holds" : " waits with") + " this unique key";
        return options.replace() ? waits + ", and now has the new body" : "nothing was pushed: " + waits;
    }

    private void print(Operations operations, Operations.Done done, PushSteps steps, PushRequests requests) {
        boolean before = requests.ready() == QueueCommand.STORED_BEFORE;
        List<Field> fields = new ArrayList<>(List.of(
                Field.notPlain("pushed", before ? 0 : steps.items()),
                Field.notPlain("size", before ? Cell.ABSENT : Cell.of(requests.ready()))));
        if (given.has("--key") || given.has("--unique")) {
            fields.add(Field.notPlain("storedBefore", before));
        }
        fields.add(requests.ids());
        try {
            operations.print(done, fields.toArray(Field[]::new));
        } catch (Failure failure) {
            throw steps.unanswered(failure);
        }
    }

    private static List<byte[]> next(ItemBatches batches) throws IOException {
        try {
            return batches.next();
        } catch (TextException e) {
            throw Failure.configuration(e.getMessage() + "; for binary data, use --whole or --raw");
        }
    }

    private ItemBatches open(Invocation shell, PushSteps steps) throws IOException {
        if (fromLine < 1) {
            throw Failure.usage("lines are counted from 1, so --from-line " + fromLine + " is not valid");
        }
        if (toLine != null && toLine < fromLine) {
            throw Failure.usage("--to-line " + toLine + " is before the first line to push, " + fromLine);
        }
        if (!file.equals(STANDARD_INPUT)) {
            check(file, steps);
        }
        ItemBatches batches = lines(shell.dataInput(file));
        if (shell.options().requestId().isPresent()) {
            batches.holdBack();
        }
        return batches;
    }

    private String source() {
        return STANDARD_INPUT.equals(file) ? "standard input" : String.valueOf(file);
    }

    /** Looked through before anything is pushed: half of a file would be in the way when the whole is pushed. */
    private void check(Path path, PushSteps steps) throws IOException {
        Failure.refuseDirectory(path);
        if (Files.isRegularFile(path)) {
            try (InputStream in = Files.newInputStream(path)) {
                ItemBatches all = lines(in);
                while (!next(all).isEmpty()) {
                    // can be pushed
                }
            } catch (Failure failure) {
                throw steps.interrupted(failure);
            }
        }
    }

    /** Returns the lines from {@code --from-line} to {@code --to-line}. */
    private ItemBatches lines(InputStream in) throws IOException {
        Optional<Charset> charset = Optional.ofNullable(encoding).map(Encodings::named);
        ItemBatches batches = raw
                ? ItemBatches.ofBytes(new BufferedInputStream(in, 1 << 16))
                : ItemBatches.ofText(
                        new TextLines(new TextReader(source(), in, charset), TextLines.End.LINE_FEED, Item.MAX_BYTES));
        if (!raw) {
            batches.examine(source());
        }
        if (skipEmpty) {
            batches.skipEmpty();
        }
        batches.skip(fromLine - 1);
        if (toLine != null) {
            batches.end(toLine - fromLine + 1);
        }
        return batches;
    }

    private static List<byte[]> itemBytes(List<String> items) {
        return items.stream().map(Item::of).toList();
    }
}
