package org.ftqueue.shell.command.queue.repair;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand.Repair;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.SeenJob;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.observe.failure.FailureSource;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.PartialWork;
import org.ftqueue.shell.render.Field;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code ftq queue retry} that give one dead letter a new body. */
public final class NewBody {
    @Option(
            names = "--body",
            paramLabel = "TEXT",
            description = "Retry one dead letter with this body. It stays the same job.")
    private @Nullable String text;

    @Option(
            names = "--body-file",
            paramLabel = "FILE",
            description = "As --body, with all bytes of a file; - is standard input.")
    private @Nullable Path file;

    @Option(
            names = "--edit",
            description = "As --body, after you have changed the body in your editor (VISUAL or EDITOR; default: vi).")
    private boolean edit;

    /** Returns whether one of them is given. Throws a {@link Failure} if several are. */
    public boolean isGiven() {
        int given = Collections.frequency(List.of(text != null, file != null, edit), true);
        if (given > 1) {
            throw Failure.usage("use only one of --body, --body-file and --edit");
        }
        return given == 1;
    }

    /** Reads the dead letter, gets its new body, and retries it unless it has changed meanwhile. Blocks. */
    public ExitCode retry(QueueRef queue, ItemId id, boolean fromStart, Invocation shell)
            throws IOException, InterruptedException {
        if (shell.options().requestId().isPresent()) {
            throw Failure.usage("a repair is safe to repeat, so --request-id does not apply; run it again without");
        }
        QueuedItem job = JobOps.STATUS.decodeReply(new Operations(shell)
                .readNow(new QueueCommand.Query.Status(queue, id))
                .applied()
                .reply());
        if (job.cancelled()
                || !(job.state() == ItemState.DEAD
                        || (job.state() == ItemState.READY && FailureSource.READY.has(job)))) {
            throw new Failure(
                    ExitCode.REJECTED,
                    "item " + id + " is " + job.stateWord() + "; only a dead letter can get a new body");
        }
        Function<byte[], ExitCode> send =
                body -> send(queue, new Repair.Target(SeenJob.of(job), body), fromStart, shell);
        if (file != null) {
            Failure.refuseDirectory(file);
            try (InputStream in = shell.dataInput(file)) {
                byte[] body = in.readNBytes(Item.MAX_BYTES + 1);
                if (body.length == 0) {
                    throw Failure.usage(
                            "the input of --body-file is empty, so nothing was retried; for an empty body, use --body ''");
                }
                return send.apply(body);
            }
        }
        return text != null ? send.apply(Item.of(text)) : new BodyEditor(shell).edit(job.body(), send);
    }

    private static ExitCode send(QueueRef queue, Repair.Target job, boolean fromStart, Invocation shell) {
        if (job.body().length > Item.MAX_BYTES) {
            throw Failure.usage("the new body has more than " + Item.MAX_BYTES
                    + " bytes, which is the limit; no dead letter was changed");
        }
        PartialWork work = new PartialWork(shell);
        RepairSteps steps = new RepairSteps(queue, fromStart, shell, work.operations());
        steps.add(job);
        work.run(steps::position, () -> {
            steps.flush();
            return steps;
        });
        return steps.print(Field.onlyData("id", job.seen().id()));
    }
}
