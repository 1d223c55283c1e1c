package org.ftqueue.internal.worker;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.client.Answer;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.internal.connection.Answers;
import org.ftqueue.internal.connection.PersistentRequest;
import org.ftqueue.internal.connection.Requests;
import org.ftqueue.internal.wire.StatusCodec;

/**
 * Keeps a worker from taking jobs while the cluster is below the newest level, since a job could not finish there. It asks a node for
 * its status, which needs no right. Confined to the client's thread.
 */
final class LevelWait {
    private static final long PAUSE_MILLIS = 1_000;

    private final Requests client;
    private final WorkLoop loop;
    private final Consumer<Optional<String>> trouble;
    private final Runnable askAgain;
    private boolean asking;
    private boolean told;

    /**
     * Creates the wait of one worker.
     *
     * @param trouble as for {@link PersistentRequest}
     * @param askAgain called when {@link #isOver} may have another answer
     */
    LevelWait(Requests client, WorkLoop loop, Consumer<Optional<String>> trouble, Runnable askAgain) {
        this.client = client;
        this.loop = loop;
        this.trouble = trouble;
        this.askAgain = askAgain;
    }

    /** Returns whether the cluster is known to have the level. If not, it begins to find that out. */
    boolean isOver() {
        if (client.dispatcher().route().hasNewestLevel()) {
            return true;
        }
        if (!asking) {
            asking = true;
            ask(client.status(), applied -> note(StatusCodec.decodeStatus(applied.reply())));
        }
        return false;
    }

    private void ask(CompletableFuture<Answer> request, Consumer<Outcome.Applied> then) {
        loop.whenAnswered(
                request.thenApplyAsync(answer -> answer, client.dispatcher().thread()),
                answer -> answered(answer, then));
    }

    private void answered(Answer answer, Consumer<Outcome.Applied> then) {
        if (loop.isStopped()) {
            return;
        }
        Outcome outcome = answer.outcome();
        if (outcome instanceof Outcome.Applied applied) {
            then.accept(applied);
        } else if (client.dispatcher().isClosed()
                || (outcome instanceof Outcome.Rejected refusal
                        && !refusal.reason().passing())) {
            loop.fail(Answers.failure(answer));
        } else {
            trouble.accept(Optional.of(
                    outcome instanceof Outcome.Rejected refusal
                            ? refusal.hint()
                            : ((Outcome.Unknown) outcome).cause()));
            pause(PersistentRequest.PAUSE_MILLIS);
        }
    }

    private void note(NodeStatus status) {
        Level level = status.levels().cluster();
        client.dispatcher().route().heardOf(level);
        if (level.isAtLeast(Level.NEWEST)) {
            trouble.accept(Optional.empty());
            resume();
        } else if (status.clusterId().isEmpty()
                || status.leader().isEmpty()
                || !status.state().equals("running")) {
            // Such a node may never learn the level. A read makes the client move to one that serves, or reports the
            // outage.
            ask(client.read(new QueueCommand.Query.Limits()), applied -> pause(PersistentRequest.PAUSE_MILLIS));
        } else {
            trouble.accept(Optional.empty());
            if (!told) {
                told = true;
                loop.tell(listener -> listener.leftInQueue("this worker needs level " + Level.NEWEST.number()
                        + ", and the cluster is at level " + level.number()
                        + "; it takes no job until 'ftq cluster upgrade' raises the level"));
            }
            pause(PAUSE_MILLIS);
        }
    }

    private void pause(long millis) {
        client.dispatcher().thread().schedule(millis, this::resume);
    }

    private void resume() {
        asking = false;
        if (!loop.isStopped()) {
            askAgain.run();
        }
    }
}
