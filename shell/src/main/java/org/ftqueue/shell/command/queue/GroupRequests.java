package org.ftqueue.shell.command.queue;

import org.ftqueue.api.GroupCommand;
import org.ftqueue.api.GroupStep;
import org.ftqueue.internal.wire.queue.GroupCodec;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.PartialWork;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Progress;

/** Sends the steps of a purge or a move of one group, and says how far they came if one fails. Used once; blocks. */
final class GroupRequests {

    /** Makes the request for one step. */
    @FunctionalInterface
    interface Request {
        /** Returns the request for at most {@code count} items; {@code end} is a {@link GroupStep#end}. */
        GroupCommand of(int count, long end);
    }

    private final Invocation shell;
    private final PartialWork work;
    private final String participle;
    private long count;

    /** Prepares the requests; {@code participle} says what is done to the items, and names their number in JSON. */
    GroupRequests(Invocation shell, String participle) {
        if (shell.options().requestId().isPresent()) {
            throw Failure.usage("--group takes many requests, so --request-id does not apply; run it again without");
        }
        this.shell = shell;
        this.work = new PartialWork(shell);
        this.participle = participle;
    }

    /** Sends steps until none is needed, or {@code most} items are done; then prints their number. {@code expected} is for the progress bar. */
    ExitCode run(long most, long expected, Request request) {
        Operations operations = work.operations();
        Operations.Done last = work.run(failure -> position(failure, most), () -> {
            try (Progress progress = shell.progress(participle, expected)) {
                Operations.Done done;
                GroupStep step = new GroupStep(0, GroupStep.FIRST, true);
                do {
                    done = operations.changeAnew(
                            request.of((int) Math.min(most - count, GroupStep.MAX_ITEMS), step.end()));
                    step = GroupCodec.decodeStep(done.applied().reply());
                    count += step.count();
                    progress.reached(Math.min(count, expected));
                } while (step.more() && count < most);
                return done;
            }
        });
        return operations.print(last, Field.everywhere(participle, count));
    }

    /** Returns how many items are done. */
    long count() {
        return count;
    }

    private Failure position(Failure failure, long most) {
        if (most == Long.MAX_VALUE || (count == 0 && failure.isDefinite())) {
            return PartialWork.repeatable(failure, count, "item", participle);
        }
        return failure.withoutRequest()
                .at(PartialWork.counted(count, "item") + " " + participle + " before; "
                        + (count == most ? "nothing is left to do" : "continue with --count " + (most - count))
                        + (failure.request().isPresent() ? ", less what the last request has " + participle : ""));
    }
}
