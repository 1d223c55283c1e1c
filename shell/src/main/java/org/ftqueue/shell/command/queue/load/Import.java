package org.ftqueue.shell.command.queue.load;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.RejectionDetail.MissingQueue;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.records.Job;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Failures;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.PartialWork;
import org.ftqueue.shell.jobfile.JobFile;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Fitting;
import org.ftqueue.shell.render.Output;
import org.ftqueue.shell.render.Progress;
import org.ftqueue.shell.render.Result;
import org.jspecify.annotations.Nullable;

/** One run of {@code ftq queue import}: checks the file, loads it, and says how far it came. Used once. */
final class Import {
    /** The opcode of a transaction, and its number of operations. */
    private static final int TRANSACTION_BYTES = 1 + Short.BYTES;

    private static final int SHOWN_CHARS = 200;

    /**
     * What the user asked for.
     *
     * @param skip how many records at the start are only checked
     * @param asNew whether records may lose their past
     */
    record Plan(
            Label queue,
            Path file,
            FileOptions reading,
            Optional<Label> key,
            Optional<Label> batch,
            long skip,
            boolean asNew,
            boolean dryRun) {}

    private final Plan plan;
    private final Invocation shell;
    private final InputFile input;
    private final JobFile file;
    private final PartialWork work;
    private final Operations operations;
    private final Fingerprint fingerprint = new Fingerprint();
    private long records;

    private @Nullable Load load;

    Import(Plan plan, Invocation shell) {
        this.plan = plan;
        this.shell = shell;
        this.work = new PartialWork(shell);
        this.input = new InputFile(plan.file(), plan.reading(), shell, work);
        this.file = input.format();
        this.operations = work.operations();
    }

    /** Blocks until all is stored, and returns the counts. */
    Result run() {
        Failure.refuseDirectory(plan.file());
        if (plan.key().isPresent()) {
            shell.clusterFor("--key");
        }
        int queueId = idOfQueue(plan, operations);
        return result(work.run(this::position, () -> checkAndLoad(queueId)));
    }

    /** Throws a {@link Failure} if the queue does not exist. Any right on it is enough. Blocks. */
    static int idOfQueue(Plan plan, Operations operations) {
        int queueId = (int)
                operations.readNow(new QueueCommand.Query.Id(plan.queue())).number();
        if (queueId < 0) {
            throw Failures.of(new RejectedException(new Outcome.Rejected(
                    Optional.empty(),
                    Reason.NO_SUCH_QUEUE,
                    "there is no queue with label '" + plan.queue() + "'",
                    List.of(new MissingQueue(QueueRef.of(plan.queue()))))));
        }
        return queueId;
    }

    private Load checkAndLoad(int queueId) throws IOException {
        int maxBytes = operations.frameLimit().orElse(Envelope.MAX_COMMAND_BYTES) - TRANSACTION_BYTES;
        try (Spool spool = new Spool(shell.temporaryDirectory())) {
            check(QueueRef.of(queueId), maxBytes, spool);
            ImportKey key = plan.key().map(name -> checkedKey(name, queueId)).orElse(null);
            Steps steps = new Steps(spool, Math.min(maxBytes, QueueCommand.MAX_BATCH_BYTES));
            Load all =
                    new Load(operations, steps, key, shell.options().requestId().isPresent());
            if (!plan.dryRun()) {
                load = all;
                try (Progress progress = shell.progress("import", spool.size())) {
                    all.run(progress);
                }
            }
            return all;
        }
    }

    private ImportKey checkedKey(Label name, int queueId) {
        ImportKey key = new ImportKey(operations, plan.queue(), queueId, name, fingerprint, plan.skip());
        if (!plan.dryRun()) {
            key.prepare();
        }
        if (key.isOfOtherFile()) {
            throw key.otherFile();
        }
        return key;
    }

    private void check(QueueRef queue, int maxBytes, Spool spool) throws IOException {
        boolean inGroup = operations.frameLimit().isPresent();
        List<String> remarks = new ArrayList<>();
        NotKept notKept = new NotKept(plan.batch());
        input.read(job -> {
            if (records++ < plan.skip()) {
                return;
            }
            byte[] push = QueueOps.encode(new QueueCommand.Push(
                    queue,
                    List.of(job.body()),
                    plan.batch().map(job.options()::inBatch).orElse(job.options())));
            if (inGroup) {
                checkForGroup(job, Integer.BYTES + push.length, maxBytes);
            }
            fingerprint.update(push);
            notKept.add(job);
            if (!plan.dryRun()) {
                spool.add(job.line(), push);
            } else if (records == plan.skip() + 1) {
                remarks.add("the first item"
                        + job.options()
                                .group()
                                .map(group -> ", in group '" + group + "',")
                                .orElse("") + " is " + Fitting.cut(Item.text(job.body()), SHOWN_CHARS));
            }
        });
        remarks.forEach(shell.output()::remark);
        if (records < plan.skip()) {
            throw Failure.usage("--skip is " + plan.skip() + ", but the number of records is " + records);
        }
        if (!plan.asNew()) {
            notKept.refuse(file.source());
        }
        spool.rewind();
    }

    private void checkForGroup(Job job, int bytes, int maxBytes) {
        if (bytes > maxBytes) {
            throw file.mistake(
                    job.line(),
                    "the record takes " + bytes + " bytes, and a sequencer group carries at most " + maxBytes);
        } else if (job.options().dueAt().isPresent()) {
            throw file.mistake(job.line(), "a sequencer group has no time of day; use delay instead of dueAt");
        }
    }

    private Failure position(Failure failure) {
        if (load == null) {
            return failure.withoutRequest().because(failure.getMessage() + "; nothing was pushed");
        }
        long stored = plan.skip() + load.position();
        String done = stored + " of " + records + " records are stored"
                + load.line().map(line -> ", and the next is in line " + line).orElse("");
        if (plan.key().isPresent()) {
            return PartialWork.repeatable(failure, "at least " + done);
        }
        if (shell.options().requestId().isPresent()
                && load.position() == 0
                && failure.request().isEmpty()
                && !failure.isRejected(Reason.LIMIT_EXCEEDED)) {
            return failure.at("at least " + done + "; the outcome of the request with this id is still unknown");
        }
        List<String> again = new ArrayList<>(List.of("queue", "import", "--skip", Long.toString(stored)));
        again.addAll(plan.reading().words());
        plan.batch().ifPresent(name -> again.add("--batch=" + name));
        if (plan.asNew()) {
            again.add("--as-new");
        }
        again.addAll(List.of("--", plan.queue().toString(), plan.file().toString()));
        return failure.at(new Failure.Step(
                failure.request().isPresent()
                        ? "at least " + done + "; continue with the command below"
                        : done + "; continue with --skip " + stored,
                again));
    }

    private Result result(Load done) {
        Output output = shell.output();
        if (plan.dryRun()) {
            output.remark(PartialWork.counted(records, "record") + " checked; nothing was pushed");
        } else if (records == 0) {
            output.remark("ftq: " + file.source() + " has no records");
        }
        if (done.storedBefore() > 0) {
            output.remark(PartialWork.counted(done.storedBefore(), "record") + " stored before with this key");
        }
        if (done.duplicates() > 0) {
            output.remark(PartialWork.counted(done.duplicates(), "record")
                    + " left out, since an item with the same unique key waits");
        }
        return Result.one(
                Field.notPlain("records", records),
                Field.everywhere("imported", done.position() - done.storedBefore() - done.duplicates()),
                Field.onlyData("storedBefore", done.storedBefore()),
                Field.onlyData("duplicates", done.duplicates()));
    }
}
