package org.ftqueue.shell.invocation;

import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome.Applied;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RequestId;
import org.ftqueue.client.Answer;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.chat.Replies;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Failures;
import org.ftqueue.shell.environment.ShutdownHook;
import org.ftqueue.shell.environment.StandardOutput;
import org.ftqueue.shell.environment.TargetKind;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Output;
import org.ftqueue.shell.render.Result;

/** Sends what commands ask for and waits: an applied answer is returned, every other end is a {@link Failure}. */
public final class Operations {
    private static final Duration TIME_TO_TELL = Duration.ofSeconds(1);

    /** How long an interrupted {@link PartialWork} waits for its request in flight, so that its position is exact. */
    private static final Duration LAST_ANSWER = Duration.ofSeconds(2);

    private static final long MEANWHILE_MILLIS = 500;

    private final Invocation shell;
    private final FtqClient client;
    private final boolean overDatagrams;
    private final Thread onInterrupt = new Thread(this::endBecauseOfInterrupt, "interrupted");
    private final boolean inPartialWork;
    private volatile boolean interrupted;
    private volatile Done unprinted;
    private boolean staleTold;
    private boolean tookItems;

    public Operations(Invocation shell) {
        this(shell, false);
    }

    Operations(Invocation shell, boolean inPartialWork) {
        this.inPartialWork = inPartialWork;
        this.shell = shell;
        ClusterChoice cluster = shell.cluster();
        this.client = shell.client(cluster);
        this.overDatagrams = cluster.kind() == TargetKind.GROUP;
    }

    /** Returns the size in bytes of the longest command in a sequencer group. Empty for a cluster, which carries every valid command. */
    public OptionalInt frameLimit() {
        return overDatagrams ? OptionalInt.of(Envelope.MAX_GROUP_COMMAND_BYTES) : OptionalInt.empty();
    }

    /** An applied operation; {@code request} is empty for reads. */
    public record Done(Applied applied, Optional<RequestId> request) {
        public long number() {
            return Replies.number(applied);
        }

        public List<byte[]> items() {
            return Replies.items(applied);
        }

        /** Where in the order it stands. */
        public Field position() {
            return Field.onlyData("position", applied.position());
        }

        public Field requestId() {
            return Field.onlyData("requestId", request);
        }
    }

    /** A numbered request: a new one, or the one that {@code --request-id} asks about. */
    public Done change(QueueCommand command) {
        tookItems |= command instanceof QueueCommand.Pop || command instanceof QueueCommand.TakeItems;
        Optional<RequestId> asked = shell.options().requestId();
        if (asked.isPresent()) {
            return askAgain(() -> client.ask(asked.get(), command));
        }
        return changeAnew(command);
    }

    /** The same for access control. */
    public Done change(AccessCommand command) {
        Optional<RequestId> asked = shell.options().requestId();
        if (asked.isPresent()) {
            return askAgain(() -> client.ask(asked.get(), command));
        }
        shell.clients().usesSession(client);
        return awaitChange(() -> client.submit(command));
    }

    private Done askAgain(Supplier<CompletableFuture<Answer>> asked) {
        try {
            return awaitChange(asked);
        } catch (Failure failure) {
            throw failure.isRejected(Reason.SESSION_EXPIRED)
                    ? failure.because(failure.getMessage() + "; the outcome of the request can no longer be determined")
                    : failure;
        }
    }

    /** A new numbered request. */
    public Done changeAnew(QueueCommand command) {
        shell.clients().usesSession(client);
        return awaitChange(() -> client.submit(command));
    }

    /** A pop or take that waits until the deadline for an item. */
    public Done takeWaiting(QueueCommand command, Duration wait) {
        tookItems = true;
        shell.clients().usesSession(client);
        if (command instanceof QueueCommand.TakeItems takeItems) {
            return awaitChange(() -> client.takeWaiting(takeItems, wait));
        }
        return awaitChange(() -> client.popWaiting((QueueCommand.Pop) command, wait));
    }

    /**
     * Prints an answer. That of a change exists only once: if it cannot be written, the cluster keeps it, and the failure
     * tells how to have it again. A reader that has gone ({@code ftq queue purge jobs | true}) misses nothing but items.
     */
    public ExitCode print(Done done, Result result) {
        try {
            shell.print(result);
        } catch (Output.ReaderGone gone) {
            PrintStream out = shell.environment().out();
            boolean missed = tookItems || StandardOutput.lost(out).isPresent();
            if (done.request().isEmpty() || !missed) {
                throw gone;
            }
            client.leaveSession().join();
            String line = StandardOutput.notWritten(out) + "; the cluster keeps the answer";
            throw new Failure(ExitCode.CONFIGURATION, line, done.request(), gone);
        }
        shell.report().end();
        ShutdownHook.remove(onInterrupt);
        return ExitCode.APPLIED;
    }

    /** Prints one row: what was done, and where in the order. */
    public ExitCode print(Done done, Field... fields) {
        return print(
                done,
                Result.one(Stream.concat(Stream.of(fields), Stream.of(done.position(), done.requestId()))
                        .toArray(Field[]::new)));
    }

    /** @param stale read what the connected node has, and say of which position that is */
    public Done read(Query query, boolean stale) {
        requireNoRequestId();
        Done done = stale ? glance(query) : readNow(query);
        if (stale && shell.output().forPeople() && !staleTold) {
            staleTold = true;
            shell.output().remark("as of position " + done.applied().position() + " on the connected node");
        }
        return done;
    }

    public Done read(AccessCommand.Query query) {
        requireNoRequestId();
        return await(client.read(query));
    }

    /** Starts a read of the client that may wait for long, and blocks until it ends. Ctrl-C cancels it. */
    public <T> T readWaiting(Function<FtqClient, CompletableFuture<T>> read) {
        return readWaiting(read, () -> {});
    }

    /** The same; {@code meanwhile} runs on this thread twice a second. */
    public <T> T readWaiting(Function<FtqClient, CompletableFuture<T>> read, Runnable meanwhile) {
        requireNoRequestId();
        CompletableFuture<T> answer = Invocation.checked(() -> read.apply(client));
        try {
            while (true) {
                try {
                    return answer.get(MEANWHILE_MILLIS, TimeUnit.MILLISECONDS);
                } catch (TimeoutException pending) {
                    meanwhile.run();
                }
            }
        } catch (InterruptedException | ExecutionException e) {
            throw Failures.of(e);
        } finally {
            answer.cancel(false);
        }
    }

    private void requireNoRequestId() {
        if (shell.options().requestId().isPresent()) {
            throw Failure.usage("--request-id goes with commands that change something; this one only reads");
        }
    }

    /** A strict read on behalf of a command that changes something. */
    public Done readNow(Query query) {
        return await(client.read(query));
    }

    /** The same for access control. */
    Done readNow(AccessCommand.Query query) {
        return await(client.read(query));
    }

    /** Reads what the connected node has, to explain another answer. It adds nothing to the log. */
    public Done glance(Query query) {
        return await(client.staleRead(query));
    }

    /** Every node takes its digests at the position of the answer. */
    public Applied digest() {
        return await(client.digest()).applied();
    }

    /** Ctrl-C before the answer is written must not leave the person without it and without the id to ask with. */
    private Done awaitChange(Supplier<CompletableFuture<Answer>> send) {
        if (inPartialWork) {
            return awaitStep(send);
        }
        unprinted = null;
        ShutdownHook.remove(onInterrupt);
        ShutdownHook.add(onInterrupt);
        CompletableFuture<Answer> future = send.get();
        try {
            unprinted = done(future.get());
            return unprinted;
        } catch (InterruptedException e) {
            throw endOfCancelled(future);
        } catch (ExecutionException e) {
            throw Failures.of(e);
        } catch (Failure failure) {
            throw interrupted ? interruption(failure) : failure;
        } finally {
            if (unprinted == null) {
                ShutdownHook.remove(onInterrupt);
            }
        }
    }

    /** An answer that arrives soon after an interrupt still counts. The interrupt then stops the next request. */
    private Done awaitStep(Supplier<CompletableFuture<Answer>> send) {
        if (Thread.interrupted()) {
            throw Failure.interrupted();
        }
        CompletableFuture<Answer> future = send.get();
        try {
            return done(future.get());
        } catch (ExecutionException e) {
            throw Failures.of(e);
        } catch (InterruptedException stopped) {
            try {
                Answer last = future.get(LAST_ANSWER.toMillis(), TimeUnit.MILLISECONDS);
                Thread.currentThread().interrupt();
                return done(last);
            } catch (InterruptedException | ExecutionException | TimeoutException unanswered) {
                throw endOfCancelled(future);
            }
        }
    }

    /** The shell goes on after Ctrl-C, so the client ends and tells what is known of the request. */
    private Failure endOfCancelled(CompletableFuture<Answer> future) {
        shell.clients().abandon(client);
        try {
            Answer answer = future.get(TIME_TO_TELL.toMillis(), TimeUnit.MILLISECONDS);
            return answer.outcome() instanceof Applied
                    ? new Failure(ExitCode.INTERRUPTED, "interrupted, but it was applied", answer.request(), null)
                    : interruption(Failures.of(answer.request(), answer.outcome()));
        } catch (InterruptedException | ExecutionException | TimeoutException e) {
            return Failures.of(new InterruptedException());
        }
    }

    private static Failure interruption(Failure end) {
        String line = end.request().isPresent() ? "interrupted; it may have happened or not" : "interrupted";
        return new Failure(ExitCode.INTERRUPTED, line, end.request(), end.getCause());
    }

    /** Closing the client ends the operation, so that the waiting thread tells what is known of it. */
    private void endBecauseOfInterrupt() {
        interrupted = true;
        client.abort();
        try {
            Done answered = unprinted;
            if (!shell.report().awaitEnd(TIME_TO_TELL) && answered != null && tookItems) {
                String line = "interrupted before all was written; the cluster keeps the answer";
                shell.report()
                        .ofExecution(
                                new Failure(ExitCode.INTERRUPTED, line, answered.request(), null), shell.options());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Done await(CompletableFuture<Answer> future) {
        try {
            return done(future.get());
        } catch (InterruptedException | ExecutionException e) {
            throw Failures.of(e);
        }
    }

    private Done done(Answer answer) {
        if (answer.outcome() instanceof Applied applied) {
            return new Done(applied, answer.request());
        }
        throw Failures.of(answer.request(), answer.outcome());
    }
}
